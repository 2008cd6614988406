package io.vedette.node.subsystem.confirm;

import io.vedette.node.engine.Durability;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.subsystem.replication.ReplicaProgress;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.ReplicationMessage;
import io.vedette.node.subsystem.replication.WaitRequest;
import io.vedette.protocol.confirm.ConfirmPolicy;
import java.util.function.Predicate;

/**
 * Tracks the replication offset up to which one confirmation policy is satisfied. One
 * acknowledgment request to the replicas covers all waiting replies; writes that arrive while it is
 * in flight are covered by the next. Confined to the shard's thread.
 */
final class ConfirmedOffset {
  final ConfirmPolicy policy;
  private final ShardCopyContext copy;
  private final Replication replication;
  private final Durability disk;
  private final Runnable answered;
  private long confirmedOffset = Durability.NOTHING;

  /** The question that is under way; null: none is. */
  private Question question;

  /** For how long too few replicas have followed. */
  private long lackingForMs;

  /**
   * @param answered run when a question was answered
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

  /** Nothing is known to be confirmed, and nobody asks. */
  void reset() {
    cancelQuestion();
    confirmedOffset = Durability.NOTHING;
    lackingForMs = 0;
  }

  void cancelQuestion() {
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

    /** The copy is no master any more, or has no append-only file: those who wait are told. */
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

  /** Up to where the stream is confirmed, as far as was looked. */
  long confirmedOffset() {
    return confirmedOffset;
  }

  /** Looks at what replicas and disk have said; answers whether more is confirmed than before. */
  boolean advance() {
    long local = needsOwnDisk() ? disk.durableOffset() : replication.log().offset();
    long reached = Math.min(local, replication.quorum().heldOffset(policy));
    boolean more = reached > confirmedOffset;
    confirmedOffset = Math.max(confirmedOffset, reached);
    return more;
  }

  /**
   * Accounts for elapsed time.
   *
   * @param isGood selects the replicas that follow and have acknowledged recently
   */
  void trackMissingReplicas(Predicate<ReplicaProgress> isGood, long passedMs) {
    boolean lacks = replication.isMaster() && !replication.quorum().isMet(policy, isGood);
    lackingForMs = lacks ? lackingForMs + passedMs : 0;
  }

  /** Whether too few replicas have followed for so long. */
  boolean isLacking(long ms) {
    return lackingForMs >= ms;
  }
}
