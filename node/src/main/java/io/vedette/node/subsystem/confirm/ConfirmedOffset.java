package io.vedette.node.subsystem.confirm;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.reply.Durability;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.ReplicationMessage;
import io.vedette.node.subsystem.replication.WaitRequest;
import io.vedette.protocol.confirm.ConfirmPolicy;

/**
 * Tracks the replication offset up to which one confirmation policy is satisfied. One
 * acknowledgment request to the replicas covers all waiting replies; writes that arrive while it is
 * in flight are covered by the next. Confined to the shard's thread.
 */
final class ConfirmedOffset {
  /**
   * Under {@code in-sync}, a connected replica counts as missing after this silence. Replicas
   * acknowledge once a second, even without writes.
   */
  private static final long MAX_SILENCE_MS = 2_000;

  final ConfirmPolicy policy;
  private final ShardCopyContext copy;
  private final Replication replication;
  private final Durability disk;
  private final Runnable answered;
  private long confirmedOffset = Durability.NOTHING;

  /** The acknowledgment request in flight, or null. */
  private Question question;

  /** How long there have been too few replicas. */
  private long lackingForMs;

  /**
   * @param answered runs when an acknowledgment request completes
   */
  ConfirmedOffset(
      ConfirmPolicy policy,
      ShardCopyContext copy,
      Replication replication,
      Durability disk,
      Runnable answered) {
    this.policy = policy;
    this.copy = copy;
    this.replication = replication;
    this.disk = disk;
    this.answered = answered;
  }

  /** Clears the confirmed offset and cancels the pending request. */
  void reset() {
    cancelAckRequest();
    confirmedOffset = Durability.NOTHING;
    lackingForMs = 0;
  }

  void cancelAckRequest() {
    if (question != null) {
      Question former = question;
      question = null;
      replication.stopWaiting(waiting -> waiting == former);
    }
  }

  /** Requests acknowledgments, unless a request is in flight. */
  void ask() {
    if (question == null) {
      question = new Question();
      question.ask(replication.quorum().minReplicas(policy));
    }
  }

  private boolean needsOwnDisk() {
    return replication.quorum().needsOwnDisk(policy, disk);
  }

  private final class Question implements WaitRequest {
    void ask(int replicas) {
      long offset = replication.writtenOffset();
      long nowMs = copy.clock().monotonicMs();
      replication.on(
          needsOwnDisk()
              ? new ReplicationMessage.AwaitFsync(this, offset, 1, replicas, 0)
              : new ReplicationMessage.AwaitReplicas(this, offset, replicas, 0),
          nowMs);
    }

    @Override
    public boolean isHeld(long offset) {
      return replication.quorum().heldOffset(policy) >= offset;
    }

    @Override
    public void resolved(int local, int replicas) {
      if (question == this) {
        question = null;
        answered.run();
      }
    }

    /** Fails the waiting replies after a demotion or when the AOF is disabled. */
    @Override
    public void failed(String error) {
      if (question == this) {
        question = null;
      }
    }

    @Override
    public long sessionId() {
      return -1;
    }
  }

  /** Returns the confirmed offset as of the last {@link #advance}. */
  long confirmedOffset() {
    return confirmedOffset;
  }

  /** Recomputes the offset from the replicas and the disk; returns whether it advanced. */
  boolean advance() {
    long local = needsOwnDisk() ? disk.durableOffset() : replication.log().offset();
    long reached = Math.min(local, replication.quorum().heldOffset(policy));
    boolean more = reached > confirmedOffset;
    confirmedOffset = Math.max(confirmedOffset, reached);
    return more;
  }

  /** Accounts for elapsed time. */
  void trackMissingReplicas(long passedMs) {
    lackingForMs = hasTooFewReplicas() ? lackingForMs + passedMs : 0;
  }

  /**
   * Whether there have been too few replicas for at least {@code ms}. This ends when the replicas
   * return, not with the next tick.
   */
  boolean isLacking(long ms) {
    return lackingForMs >= ms && hasTooFewReplicas();
  }

  /** Counts the replicas that follow and have acknowledged recently. */
  private boolean hasTooFewReplicas() {
    long nowMs = copy.clock().monotonicMs();
    long maxLagMs =
        policy == ConfirmPolicy.IN_SYNC
            ? MAX_SILENCE_MS
            : replication.settings().minReplicasMaxLagMs;
    return !replication.isReplica()
        && !replication.quorum().isMet(policy, replica -> replica.isGood(maxLagMs, nowMs));
  }
}
