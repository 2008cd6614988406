package io.vedette.node.subsystem.transaction;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.reply.Durability;
import io.vedette.node.subsystem.replication.ReplicaProgress;
import io.vedette.node.subsystem.replication.ReplicaQuorum;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.ReplicationMessage.AwaitFsync;
import io.vedette.node.subsystem.replication.ReplicationMessage.AwaitReplicas;
import io.vedette.node.subsystem.replication.WaitRequest;
import io.vedette.protocol.confirm.ConfirmPolicy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs actions once the replication stream is durable enough. All waits of one turn share one
 * request to the replicas and one fsync. Confined to the shard's thread.
 *
 * <p>A record of two-phase commit must survive whatever the other shards' records survive,
 * regardless of the client's policy. It waits without a time limit for a majority of the shard's
 * voters, and for their disks if the master keeps an append-only file. A reply waits for the
 * client's policy, and only for as long as the client does.
 */
final class DurabilityWaits {
  private static final long ASK_TIMEOUT_MS = 100;

  /**
   * A wait request that only triggers acknowledgments and fsyncs. The outer class checks the
   * offsets.
   */
  private record Question(ReplicaQuorum quorum, ConfirmPolicy policy) implements WaitRequest {
    @Override
    public boolean isHeld(long offset) {
      return quorum.heldOffset(policy) >= offset;
    }

    @Override
    public void resolved(int local, int replicas) {}

    @Override
    public void failed(String error) {}

    @Override
    public long sessionId() {
      return -1;
    }
  }

  private record RecordWait(long offset, Runnable action) {}

  private record ReplyWait(
      long offset, ConfirmPolicy policy, boolean fsyncsAlways, long deadlineMs, Runnable action) {}

  private final ShardCopyContext copy;
  private final Replication replication;
  private final ReplicaQuorum quorum;
  private final Durability disk;

  /** The waits of two-phase commit records, in offset order. */
  private final ArrayDeque<RecordWait> records = new ArrayDeque<>();

  private final List<ReplyWait> replies = new ArrayList<>();
  private boolean mustAsk;

  DurabilityWaits(ShardCopyContext copy, Replication replication, Durability disk) {
    this.copy = copy;
    this.replication = replication;
    this.quorum = replication.quorum();
    this.disk = disk;
  }

  boolean isEmpty() {
    return records.isEmpty() && replies.isEmpty();
  }

  /** Whether a record is not known to be durable yet. */
  boolean hasRecords() {
    return !records.isEmpty();
  }

  // ---- waiting

  /** Waits until a majority has everything that was written so far. */
  void awaitMajority(Runnable action) {
    awaitMajorityLazily(action);
    mustAsk = true;
  }

  /**
   * Like {@link #awaitMajority}, but requests no acknowledgment before the next tick, because no
   * client is waiting.
   */
  void awaitMajorityLazily(Runnable action) {
    records.add(new RecordWait(replication.writtenOffset(), action));
  }

  /**
   * Returns a task that runs the action once everything written so far meets a policy. It does so
   * at once if it can, and never after the deadline.
   *
   * @param wrote whether {@code appendfsync always} applies too
   */
  Runnable afterPolicy(ConfirmPolicy policy, boolean wrote, long deadlineMs, Runnable action) {
    boolean fsyncsAlways = wrote && copy.state().holdsReplies();
    ReplyWait wait =
        new ReplyWait(replication.writtenOffset(), policy, fsyncsAlways, deadlineMs, action);
    return () -> {
      if (isMet(wait)) {
        action.run();
      } else {
        replies.add(wait);
        mustAsk = true;
      }
    };
  }

  // ---- releasing

  /** Whether an action is ready to run. This is asked after every message. */
  boolean hasReady() {
    return isFirstRecordDurable() || !replies.isEmpty() && replies.stream().anyMatch(this::isMet);
  }

  /** Runs the actions that are ready; returns whether there were any. */
  boolean release() {
    if (isFirstRecordDurable()) {
      long durable = majorityOffset();
      while (!records.isEmpty() && records.element().offset <= durable) {
        records.remove().action.run();
      }
      return true;
    }
    if (replies.isEmpty()) {
      return false;
    }
    List<ReplyWait> met = new ArrayList<>();
    replies.removeIf(wait -> isMet(wait) && met.add(wait));
    met.forEach(wait -> wait.action.run());
    return !met.isEmpty();
  }

  private boolean isFirstRecordDurable() {
    RecordWait first = records.peek();
    return first != null && first.offset <= majorityOffset();
  }

  private boolean needsDisk(ReplyWait wait) {
    return wait.fsyncsAlways || quorum.needsOwnDisk(wait.policy, disk);
  }

  private boolean isMet(ReplyWait wait) {
    return (!needsDisk(wait) || disk.durableOffset() >= wait.offset)
        && quorum.heldOffset(wait.policy) >= wait.offset;
  }

  /** Returns the highest offset that a majority holds; -1 if too few replicas are connected. */
  private long majorityOffset() {
    return disk.isEnabled()
        ? quorum.fsyncedByMajority(disk.durableOffset())
        : quorum.heldOffset(ConfirmPolicy.IN_SYNC);
  }

  // ---- admission

  /** Whether a record written now can be expected to become durable. */
  boolean hasMajority() {
    return whyNoMajority() == null;
  }

  /** Returns why a record written now might not become durable; null if it would. */
  String whyNoMajority() {
    if (!quorum.isMajority(DurabilityWaits::isOnline)) {
      return "has too few connected replicas for a majority";
    }
    boolean lacksFiles =
        disk.isEnabled()
            && (disk.durableOffset() < 0 || !quorum.isMajority(DurabilityWaits::hasFile));
    return lacksFiles ? "has no complete append-only file on a majority of its copies" : null;
  }

  private static boolean isOnline(ReplicaProgress replica) {
    return replica.state() == ReplicaProgress.State.ONLINE;
  }

  private static boolean hasFile(ReplicaProgress replica) {
    return isOnline(replica) && (replica.fsyncedOffset() >= 0 || !replica.hasAcknowledged());
  }

  // ---- acknowledgment requests

  /** Requests acknowledgments and an fsync for all new waits. */
  void ask() {
    if (!mustAsk || isEmpty()) {
      mustAsk = false;
      return;
    }
    mustAsk = false;
    int needed = records.isEmpty() ? 0 : quorum.minReplicas(ConfirmPolicy.IN_SYNC);
    boolean needsDisk = !records.isEmpty() && disk.isEnabled();
    for (ReplyWait wait : replies) {
      needed = Math.max(needed, quorum.minReplicas(wait.policy));
      needsDisk |= needsDisk(wait);
    }
    Question applied =
        new Question(quorum, needed == 0 ? ConfirmPolicy.NO : ConfirmPolicy.MAJORITY);
    long offset = replication.writtenOffset();
    long nowMs = copy.clock().monotonicMs();
    replication.on(new AwaitReplicas(applied, offset, needed, ASK_TIMEOUT_MS), nowMs);
    if (needsDisk) {
      Question fsynced =
          new Question(quorum, needed == 0 ? ConfirmPolicy.DISK : ConfirmPolicy.MAJORITY_DISK);
      replication.on(new AwaitFsync(fsynced, offset, 1, needed, ASK_TIMEOUT_MS), nowMs);
    }
  }

  /** Drops overdue replies, and makes the next {@link #ask} repeat its request. */
  void tick() {
    long nowMs = copy.clock().monotonicMs();
    replies.removeIf(wait -> nowMs > wait.deadlineMs);
    mustAsk = true;
  }

  /** Drops all waits without running their actions. */
  void clear() {
    records.clear();
    replies.clear();
  }
}
