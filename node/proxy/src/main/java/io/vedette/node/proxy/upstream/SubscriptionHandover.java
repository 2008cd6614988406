package io.vedette.node.proxy.upstream;

import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Preserves the messages of a {@link SubscriptionConnection} across a change of master. The old
 * socket is read up to the master's {@link ProxyCommands#HANDOVER_PUSH}, and the new master replays
 * what it has published since its promotion. In any other case, messages may have been lost.
 */
final class SubscriptionHandover {
  private static final byte[] SUBSCRIBE =
      CommandText.of(ProxyCommands.VEDETTE, ProxyCommands.HANDOVER);
  private static final byte[] BEGIN =
      CommandText.of(ProxyCommands.VEDETTE, ProxyCommands.REPLAY, "BEGIN");
  static final byte[] END = CommandText.of(ProxyCommands.VEDETTE, ProxyCommands.REPLAY, "END");

  /** How long the old socket may be silent. It allows for two TCP retransmissions. */
  static final long DRAIN_TIMEOUT_MS = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger("Proxy");
  private static final long LOG_INTERVAL_MS = 1_000;

  private final UpstreamContext core;
  private final String shardName;
  private long nextLogMs = Long.MIN_VALUE;

  /** Whether the connected master reports handovers, which release 0.4 does not. */
  private boolean isSupported;

  /** Whether the connected master has sent its last message. */
  private boolean isComplete;

  private boolean needsReplay;

  /** The socket to the previous master while messages may be in transit; otherwise null. */
  private UpstreamSocket draining;

  private long lastProgressMs;

  SubscriptionHandover(UpstreamContext core, String shardName) {
    this.core = core;
    this.shardName = shardName;
  }

  int writeSetup(ReplyBuffer out) {
    out.raw(SUBSCRIBE);
    if (needsReplay) {
      out.raw(BEGIN);
    }
    return needsReplay ? 2 : 1;
  }

  void onSetupReply(boolean isAccepted) {
    isSupported = isAccepted;
  }

  boolean needsReplay() {
    return needsReplay;
  }

  void onReplayed(boolean hasAllMessages) {
    needsReplay = false;
    if (!hasAllMessages) {
      reportGap("the new master no longer has its first messages");
    }
  }

  void onShardAdded() {
    needsReplay = true;
  }

  /**
   * Reads the socket of a removed shard to its end, because messages may be in transit.
   *
   * @param old the socket that delivered messages, which this object now closes
   */
  void onShardRemoved(UpstreamSocket old) {
    draining = old;
    lastProgressMs = core.nowMs();
    isComplete = true;
  }

  /** Handles the master's report that it publishes nothing more. */
  void onReport() {
    isComplete = true;
    endDrain();
  }

  /** Called when the same master is reappointed in a new epoch. */
  void onReappointed(boolean isConnected) {
    boolean hasGap = isComplete && !isConnected;
    isComplete = false;
    if (hasGap) {
      reportGap("the connection was closed while the master was handing over");
    }
  }

  /** Handles the loss of a socket that has delivered messages. */
  void onSocketLost() {
    needsReplay = false;
    if (!isComplete) {
      reportGap("the connection to the master was lost");
    }
  }

  /**
   * Handles a change of master while there are subscriptions.
   *
   * @param old the socket that delivered messages, which this object now closes; null if none did
   */
  void onMasterChanged(UpstreamSocket old) {
    boolean hasSkippedMaster = needsReplay && old == null;
    needsReplay = true;
    if (old == null) {
      isComplete = false;
      if (hasSkippedMaster) {
        reportGap("a master was replaced before the proxy had subscribed on it");
      }
      return;
    }
    draining = old;
    lastProgressMs = core.nowMs();
    if (isComplete || !isSupported) {
      endDrain();
    }
  }

  boolean isDraining() {
    return draining != null;
  }

  boolean isDraining(UpstreamSocket which) {
    return draining != null && which == draining;
  }

  /**
   * Whether publishers should stop waiting for the old socket, whose master may have failed. The
   * new master keeps their messages for the replay.
   */
  boolean isDrainSlow() {
    return isDraining() && core.nowMs() - lastProgressMs >= UpstreamConnection.DRAIN_TIMEOUT_MS;
  }

  void onProgress() {
    lastProgressMs = core.nowMs();
  }

  void tick() {
    if (core.nowMs() - lastProgressMs >= DRAIN_TIMEOUT_MS) {
      endDrain();
    }
  }

  void endDrain() {
    UpstreamSocket old = draining;
    if (old == null) {
      return;
    }
    boolean hasGap = !isComplete;
    draining = null;
    isComplete = false;
    old.close();
    core.flushSubscriptions();
    if (hasGap) {
      reportGap("the previous master did not report its last message");
    }
  }

  private void reportGap(String reason) {
    if (core.nowMs() >= nextLogMs) {
      nextLogMs = core.nowMs() + LOG_INTERVAL_MS;
      LOG.warn("Subscribers may have missed messages of {}: {}", shardName, reason);
    }
    core.onMessagesMissed();
  }

  /** Called when no subscriptions are left, so no messages can be missed. */
  void reset() {
    isComplete = true;
    endDrain();
    isComplete = false;
    needsReplay = false;
  }
}
