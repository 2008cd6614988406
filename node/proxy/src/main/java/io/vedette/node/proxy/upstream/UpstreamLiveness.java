package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.upstream.link.UpstreamHeartbeat;
import io.vedette.node.proxy.upstream.link.UpstreamState;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;

/** Tracks how long the master of an {@link UpstreamConnection} has been silent, and probes it. */
final class UpstreamLiveness {
  private final UpstreamContext core;
  private final UpstreamPipeline pipeline;
  private long lastProgressMs;

  UpstreamLiveness(UpstreamContext core, UpstreamPipeline pipeline) {
    this.core = core;
    this.pipeline = pipeline;
  }

  void onProgress() {
    lastProgressMs = core.nowMs();
  }

  /** Returns whether the master answers in time. The wait restarts if nothing is in flight. */
  boolean admitBatch() {
    if (pipeline.sentCount() == 0) {
      onProgress();
    }
    return isResponsive();
  }

  boolean isResponsive() {
    return silentMs() <= UpstreamConnection.STALL_MS;
  }

  long silentMs() {
    return core.nowMs() - lastProgressMs;
  }

  /** Sends an {@link UpstreamHeartbeat} if one is due, and returns the heartbeat interval. */
  long probe(UpstreamState state, boolean hasSlowReports) {
    long pauseMs = UpstreamHeartbeat.pauseMs(pipeline.unusedMs());
    // The heartbeat starts the handshake after which tracked prefixes are registered again, and
    // the reports of a script that has made the master busy are sent.
    boolean needsHandshake =
        state == UpstreamState.REFUSED && (pipeline.hasTrackedKeys() || hasSlowReports);
    if ((state.hasValidHandshake() || needsHandshake) && silentMs() >= pauseMs) {
      pingIfIdle();
    }
    return pauseMs;
  }

  void pingIfIdle() {
    if (pipeline.isEmpty()) {
      pipeline.addInternal(Kind.PROBE, UpstreamHeartbeat.PING);
    }
  }
}
