package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.upstream.link.UpstreamHeartbeat;
import java.nio.charset.StandardCharsets;

/**
 * Finds out whether a proxy can reach a shard's master. Silence on a shared connection proves
 * nothing, because the master holds replies until the replicas confirm them. The probe therefore
 * sends a PING on a connection of its own. Confined to its event loop.
 */
final class MasterProbe {
  /** The silence after which the master is probed, and the shortest time between two probes. */
  static final long INTERVAL_MS = 500;

  private static final long UNREACHABLE_MS = 700;
  private static final long ANSWERED = Long.MAX_VALUE;

  private final UpstreamContext core;
  private final ShardState shard;
  private long unansweredSinceMs = ANSWERED;
  private long nextProbeMs = Long.MIN_VALUE;

  MasterProbe(UpstreamContext core, ShardState shard) {
    this.core = core;
    this.shard = shard;
  }

  /**
   * @param isSilent whether commands have waited for {@link #INTERVAL_MS} without any reply
   */
  void tick(boolean isSilent) {
    if ((isSilent || unansweredSinceMs != ANSWERED) && core.nowMs() >= nextProbeMs) {
      unansweredSinceMs = Math.min(unansweredSinceMs, core.nowMs());
      nextProbeMs = Long.MAX_VALUE;
      shard.ask(shard.target().endpoint(), 2, UpstreamHeartbeat.PING, this::onReply);
    }
  }

  private void onReply(byte[] reply) {
    nextProbeMs = core.nowMs() + INTERVAL_MS;
    if (!new String(reply, StandardCharsets.US_ASCII).startsWith(ShardState.UNREACHED)) {
      unansweredSinceMs = ANSWERED;
    }
  }

  boolean isUnreachable() {
    return unansweredSinceMs <= core.nowMs() - UNREACHABLE_MS;
  }
}
