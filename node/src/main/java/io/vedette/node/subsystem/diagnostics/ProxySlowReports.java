package io.vedette.node.subsystem.diagnostics;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.client.SlowReport;
import io.vedette.store.client.WaitCause;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ProxySocket;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Adds the commands that proxies report as slow to SLOWLOG and LATENCY. Only the proxy knows a
 * command's client and its whole duration, and only the master knows why it held replies. Confined
 * to the shard's thread.
 */
final class ProxySlowReports {
  /** A report's time in transit makes its command seem to have ended later by up to this much. */
  private static final long USUAL_TRANSIT_MS = 100;

  private final ShardCopyContext copy;
  private final DiagnosticsSettings settings;
  private final SlowLog log;
  private final IncidentRecorder incidents;
  private final LatencyMonitor latency;

  ProxySlowReports(ShardCopyContext copy, CommandRecorder recorder, IncidentRecorder incidents) {
    this.incidents = incidents;
    this.copy = copy;
    this.settings = recorder.settings();
    this.log = recorder.slowLog();
    this.latency = recorder.latency();
  }

  void register() {
    copy.commands()
        .register("vedette|slowlog", this::subscribe)
        .register("vedette|slow", this::onReport);
  }

  private void subscribe(Execution x) {
    x.requireProxy().subscribeToSlowLogRules();
    x.reply().bulk(settings.rules().toText());
  }

  void pushRules() {
    ReplyBuffer frame = new ReplyBuffer();
    frame.pushFrame(2);
    frame.bulk(ProxyCommands.SLOW_LOG_PUSH);
    frame.bulk(settings.rules().toText());
    copy.clients().sendToProxies(ProxySocket::wantsSlowLogRules, frame);
  }

  private void onReport(Execution x) {
    x.requireProxy();
    long nowMs = copy.clock().wallMs();
    SlowReport report = SlowReport.read(x);
    if (report.isFlush()) {
      incidents.onFlushAnnounced(report, SlowReport.readAgeMs(x));
    } else {
      record(report, nowMs - SlowReport.readAgeMs(x), nowMs);
    }
    x.reply().ok();
  }

  private void record(SlowReport report, long endMs, long nowMs) {
    long startMs = endMs - report.tookMicros() / 1000;
    long earliestEndMs = Math.max(startMs, endMs - USUAL_TRANSIT_MS);
    long executedMicros = 0;
    SlowLog.Entry last = null;
    for (byte[][] command : report.commands()) {
      last = log.findUnreported(command, startMs, endMs, report.tookMicros()).orElse(null);
      if (last != null) {
        executedMicros += last.tookMicros();
        last.complete(report, last.tookMicros(), null);
      }
    }
    incidents.onReport(report, startMs, endMs, executedMicros);
    long waitedMicros = report.tookMicros() - executedMicros;
    WaitCause cause = mainCause(report, waitedMicros, startMs, endMs);
    if (last != null) {
      last.complete(report, report.tookMicros(), waitedMicros > executedMicros ? cause : null);
    } else if (settings.isSlow(waitedMicros) && !log.wasClearedBetween(earliestEndMs, nowMs)) {
      log.add(report, endMs, cause, settings.slowLogEntries);
    }
    if (!latency.wasResetBetween(cause.event(), earliestEndMs, nowMs)) {
      latency.add(cause.event(), nowMs, waitedMicros * 1000);
    }
  }

  private WaitCause mainCause(SlowReport report, long waitedMicros, long startMs, long endMs) {
    Map<WaitCause, Long> micros = new EnumMap<>(WaitCause.class);
    micros.put(WaitCause.LOCK, report.lockMicros());
    micros.put(WaitCause.MEMORY, report.memoryMicros());
    long restMicros = waitedMicros - report.lockMicros() - report.memoryMicros();
    for (WaitCause cause : List.of(WaitCause.DISK, WaitCause.REPLICAS)) {
      long heldMicros =
          Math.min(restMicros, copy.held().delays().waitedMs(cause, startMs, endMs) * 1000);
      micros.put(cause, heldMicros);
      restMicros -= heldMicros;
    }
    micros.merge(report.defaultCause(), restMicros, Long::sum);
    return Collections.max(micros.keySet(), Comparator.comparing(micros::get));
  }
}
