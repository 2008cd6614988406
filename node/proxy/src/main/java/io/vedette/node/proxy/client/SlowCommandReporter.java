package io.vedette.node.proxy.client;

import io.vedette.node.proxy.client.latency.RequestExcerpts;
import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.queue.CommandTiming;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.store.client.SlowLogRules;
import io.vedette.store.client.SlowReport;
import io.vedette.store.client.WaitCause;
import java.util.List;
import java.util.Optional;

/**
 * Reports the commands that were slow for an event loop's clients to their shards' masters, which
 * keep the slow log. Confined to the event loop.
 */
final class SlowCommandReporter {
  /** Under overload every command is slow, and reporting all of them would add to the load. */
  private static final int MAX_REPORTS_PER_SECOND = 128;

  private final ProxyCore core;
  private SlowLogRules rules = SlowLogRules.OFF;

  // The reports of the current second.
  private long second;
  private int reportCount;
  private long worstMicros;

  SlowCommandReporter(ProxyCore core) {
    this.core = core;
  }

  void setRules(SlowLogRules rules) {
    this.rules = rules;
  }

  void onEnded(PendingCommand command, ProxyClientInfo client, long tookMicros) {
    if (tookMicros >= rules.thresholdMicros()
        && isReportable(command)
        && isWithinLimit(tookMicros)) {
      report(command, client, tookMicros);
    }
  }

  /** Names the client of a flush to all masters, which see only the proxy's shared connection. */
  void announceFlush(ProxyClientInfo client) {
    SlowReport report = SlowReport.ofFlush(client.remoteAddress(), client.name(), userOf(client));
    core.shards().all().forEach(shard -> shard.slowReports().add(report, core.nowMs()));
  }

  private static String userOf(ProxyClientInfo client) {
    return client.account() == null ? "" : client.account().user().name();
  }

  private boolean isReportable(PendingCommand command) {
    // With a threshold of 0, the master logs a blocked command itself when it ends.
    return (command.request().isStored() || command.timing().requests() != null)
        && command.kind() != PendingCommand.Kind.WAIT
        && !(command.hasBlocked() && rules.thresholdMicros() == 0);
  }

  /** Applies the rate limit, which hides neither a much slower command nor the cause of a stall. */
  private boolean isWithinLimit(long tookMicros) {
    return second != core.nowMs() / 1000
        || reportCount < MAX_REPORTS_PER_SECOND
        || tookMicros > (tookMicros < SlowReport.STALL_MICROS ? 2 : 1) * worstMicros;
  }

  private void countReport(long tookMicros) {
    if (second != core.nowMs() / 1000) {
      second = core.nowMs() / 1000;
      reportCount = 0;
      worstMicros = 0;
    }
    reportCount++;
    worstMicros = Math.max(worstMicros, tookMicros);
  }

  private void report(PendingCommand command, ProxyClientInfo client, long tookMicros) {
    CommandTiming timing = command.timing();
    List<byte[][]> commands =
        timing.requests() == null
            ? RequestExcerpts.of(command.request(), rules)
            : RequestExcerpts.of(timing.requests(), timing.isTransaction(), rules);
    if (commands.isEmpty()) {
      return;
    }
    countReport(tookMicros);
    long startMs = core.nowMs() - tookMicros / 1000;
    WaitCause cause =
        core.shards().all().anyMatch(shard -> shard.hasNewMasterSince(startMs))
            ? WaitCause.MASTER
            : timing.defaultCause();
    SlowReport report =
        new SlowReport(
            tookMicros,
            timing.lockMicros(),
            timing.memoryMicros(),
            cause,
            client.remoteAddress(),
            client.name(),
            tookMicros < SlowReport.STALL_MICROS ? "" : userOf(client),
            commands);
    shardOf(command).ifPresent(shard -> shard.slowReports().add(report, core.nowMs()));
  }

  private Optional<ShardState> shardOf(PendingCommand command) {
    if (command.timing().requests() == null) {
      return core.shards().named(command.route().carrier().shard().name());
    }
    if (command.timing().replicaShard() != null) {
      return core.shards().named(command.timing().replicaShard());
    }
    byte[] key = command.timing().firstKey();
    return Optional.of(core.shard(core.routing().shardOf(key, 0, key.length)));
  }
}
