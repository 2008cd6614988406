package io.vedette.node.proxy.upstream.subscription;

import io.vedette.node.proxy.upstream.link.KnownMaster;
import io.vedette.node.proxy.upstream.link.ShardConnection;
import io.vedette.node.proxy.upstream.link.UpstreamSocket;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;

/**
 * Preserves the messages of a {@link SubscriptionConnection} when its socket is replaced. The old
 * socket is read to its end, and the next master replays what it has published since its promotion.
 * No message is missing if the old socket ended with a fence for the epoch of that promotion. Every
 * other case is reported as a gap.
 */
final class SubscriptionHandover {
  /**
   * How long the old socket may be silent after a failover. It allows for two TCP retransmissions.
   */
  static final long DRAIN_TIMEOUT_MS = 1_000;

  /** The drain timeout after a planned change of master. It leaves time to fetch the replay. */
  static final long PLANNED_DRAIN_TIMEOUT_MS = ProxyCommands.REPLAY_TIMEOUT_MS - 1_000;

  private static final EpochMarker NO_FENCE = new EpochMarker(0, 0, "");

  private enum Replay {
    /** The socket delivers messages as they are published, or no client is subscribed. */
    NONE,
    PENDING,
    /** The replay is still pending, but a gap has already been reported. */
    AFTER_GAP
  }

  private final SubscriptionContext core;
  private final KnownMaster shard;
  private final LoopStopwatch silence = new LoopStopwatch();
  private final LoopStopwatch replayWait = new LoopStopwatch();

  /** Null until the shard has a master. */
  private MessageOrder.ShardQueue queue;

  private Replay replay = Replay.NONE;

  private long handshakeEpoch;

  /** An epoch of the last master that has delivered messages, and so must not replay them. */
  private long deliveredEpoch;

  /** The fence after which that master has published nothing, or {@link #NO_FENCE}. */
  private EpochMarker fence = NO_FENCE;

  /** The socket to the previous master while messages may be in transit; otherwise null. */
  private UpstreamSocket draining;

  private long drainTimeoutMs;
  private boolean isRemoved;

  SubscriptionHandover(SubscriptionContext core, KnownMaster shard) {
    this.core = core;
    this.shard = shard;
  }

  void onMasterKnown() {
    if (queue == null) {
      queue = core.messageOrder().open(shard.name(), shard.target().epoch());
    }
  }

  void writeBegin(ReplyBuffer out) {
    write(
        out,
        "BEGIN",
        needsReplay() ? deliveredEpoch : Long.MAX_VALUE,
        core.messageOrder().loopId());
  }

  void writeEnd(ReplyBuffer out) {
    if (fence.isRemoval()) {
      // The proxy has missed the topology without this shard, and a new shard has its name.
      queue.close();
      queue = core.messageOrder().open(shard.name(), shard.target().epoch());
      fence = NO_FENCE;
    }
    write(out, "END", fence.isFence() ? fence.epoch() : queue.firstEpoch(), fence.senderEpoch());
  }

  private static void write(ReplyBuffer out, String step, long first, long second) {
    out.raw(
        CommandText.of(
            ProxyCommands.VEDETTE,
            ProxyCommands.REPLAY,
            step,
            Long.toString(first),
            Long.toString(second)));
  }

  boolean needsReplay() {
    return replay != Replay.NONE;
  }

  /** Makes the next socket start with a replay. */
  void requestReplay() {
    if (replay == Replay.NONE) {
      replay = Replay.PENDING;
      replayWait.restart(core.nowMs());
    }
  }

  void onHandshakeAccepted() {
    handshakeEpoch = shard.target().epoch();
    if (!needsReplay()) {
      deliveredEpoch = handshakeEpoch;
      fence = fence.epoch() > handshakeEpoch ? fence : NO_FENCE;
      skipToHandshake();
    }
  }

  void onReplayed(boolean hasAllMessages) {
    if (!hasAllMessages) {
      reportGap("the master cannot replay all messages since the previous connection");
      skipToHandshake();
    }
    replay = Replay.NONE;
    fence = NO_FENCE;
    deliveredEpoch = handshakeEpoch;
  }

  /** Advances to the handshake's epoch. The proxy may have connected after that epoch's marker. */
  private void skipToHandshake() {
    onMarker(new EpochMarker(handshakeEpoch, handshakeEpoch, ""));
  }

  void onMessage(PushFrame header, byte[] bytes, int from, int to) {
    fence = NO_FENCE;
    queue.onMessage(header, bytes, from, to);
  }

  void onMarker(EpochMarker marker) {
    queue.onMarker(marker);
    if (marker.isFence() && !needsReplay()) {
      fence = marker;
      endDrainIfComplete();
    }
  }

  /** Handles the end of a socket on which clients had subscriptions. */
  void onSocketEnded() {
    boolean hasGap = replay == Replay.NONE && !fence.isFence();
    requestReplay();
    if (hasGap) {
      reportGap("the connection to the master ended without a handover");
    }
  }

  /** Reads the socket of a replaced master to its end, and closes it. */
  void drain(UpstreamSocket old, boolean isPlanned) {
    drainTimeoutMs = isPlanned ? PLANNED_DRAIN_TIMEOUT_MS : DRAIN_TIMEOUT_MS;
    draining = old;
    silence.restart(core.nowMs());
    core.scheduleTick();
    endDrainIfComplete();
  }

  /**
   * Stops reporting gaps. {@link MessageOrder} notices if the last messages of a removed shard do
   * not arrive.
   *
   * @param old the socket to read to its end; null if there is none
   */
  void onShardRemoved(UpstreamSocket old) {
    isRemoved = true;
    if (old != null) {
      drain(old, true);
    } else if (!isDraining()) {
      queue.close();
    }
  }

  private void endDrainIfComplete() {
    if (!isRemoved && !needsReplay() && fence.epoch() >= shard.target().epoch()) {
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
    return isDraining() && silence.elapsedMs() >= ShardConnection.DRAIN_TIMEOUT_MS;
  }

  void onProgress() {
    silence.restart(core.nowMs());
  }

  /** Does periodic work; returns whether it needs another tick. */
  boolean tick() {
    if (isDraining() && silence.advance(core.nowMs()) >= drainTimeoutMs) {
      endDrain();
    }
    boolean awaitsReplay = replay == Replay.PENDING && !isRemoved;
    if (awaitsReplay && replayWait.advance(core.nowMs()) >= ProxyCommands.REPLAY_TIMEOUT_MS) {
      reportGap("the proxy cannot reach the new master");
    }
    return isDraining() || awaitsReplay;
  }

  void endDrain() {
    if (isDraining()) {
      closeDraining();
      onSocketEnded();
      core.flushSubscriptions();
    }
  }

  private void closeDraining() {
    UpstreamSocket old = draining;
    draining = null;
    old.close();
    if (isRemoved) {
      queue.close();
    }
  }

  private void reportGap(String reason) {
    replay = Replay.AFTER_GAP;
    if (!isRemoved) {
      core.onMessagesMissed(shard.name(), reason);
    }
  }

  /** Called when no subscriptions are left, so no messages can be missed. */
  void reset() {
    if (isDraining()) {
      closeDraining();
    }
    replay = Replay.NONE;
    fence = NO_FENCE;
  }
}
