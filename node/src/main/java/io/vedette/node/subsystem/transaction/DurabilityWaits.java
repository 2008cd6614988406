package io.vedette.node.subsystem.transaction;

import io.vedette.node.engine.Durability;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.subsystem.replication.ReplicaProgress;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.ReplicationMessage.AwaitFsync;
import io.vedette.node.subsystem.replication.ReplicationMessage.AwaitReplicas;
import io.vedette.node.subsystem.replication.WaitRequest;
import io.vedette.protocol.confirm.ConfirmPolicy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Runs actions once the replication stream is durable enough. All waits of one turn share one
 * request to the replicas and one fsync. Confined to the shard's thread.
 *
 * <p>A record of two-phase commit must survive whatever the other shards' records survive,
 * regardless of the client's policy. It waits without a time limit for a majority of the shard's
 * copies, and for their disks if the master keeps an append-only file. A reply waits for the
 * client's policy, and only for as long as the client does.
 */
final class DurabilityWaits {
  private static final long ASK_TIMEOUT_MS = 100;

  /** Only makes the replicas and the disk report; the offsets are compared here. */
  private static final WaitRequest QUESTION =
      new WaitRequest() {
        @Override
        public void resolved(int local, int replicas) {}

        @Override
        public void failed(String error) {}

        @Override
        public long sessionId() {
          return -1;
        }
      };

  private record RecordWait(long offset, Runnable action) {}

  private record ReplyWait(
      long offset, ConfirmPolicy policy, boolean needsDisk, long deadlineMs, Runnable action) {}

  private final ShardCopyContext copy;
  private final Replication replication;
  private final Durability disk;

  /** In the order of their offsets. */
  private final ArrayDeque<RecordWait> records = new ArrayDeque<>();

  private final List<ReplyWait> replies = new ArrayList<>();
  private boolean mustAsk;
  private int copies = 1;

  DurabilityWaits(ShardCopyContext copy, Replication replication, Durability disk) {
    this.copy = copy;
    this.replication = replication;
    this.disk = disk;
  }

  /** Sets the number of the shard's copies, the master included. */
  void copies(int now) {
    copies = now;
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

  /** Waits for a majority without asking before the next tick, since no client waits. */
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
    boolean needsDisk = policy.wantsDisk() || wrote && copy.state().holdsReplies();
    ReplyWait wait =
        new ReplyWait(replication.writtenOffset(), policy, needsDisk, deadlineMs, action);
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
    // The count of acknowledgements rules most calls out, and allocates nothing.
    return first != null
        && replication.replicas().acknowledged(first.offset) >= copies / 2
        && first.offset <= majorityOffset();
  }

  private boolean isMet(ReplyWait wait) {
    int needed = wait.policy.replicas(copies);
    return (!wait.needsDisk || disk.durableOffset() >= wait.offset)
        && (needed == 0
            || replication.replicas().offsetHeldBy(needed, wait.policy.wantsDisk()) >= wait.offset);
  }

  /** Returns the highest offset that a majority holds; -1 if too few replicas are connected. */
  private long majorityOffset() {
    boolean onDisk = disk.isEnabled();
    long local = onDisk ? disk.durableOffset() : Long.MAX_VALUE;
    int needed = copies / 2;
    if (needed == 0) {
      return local;
    }
    List<ReplicaProgress> members = members();
    long[] offsets = new long[members.size()];
    Arrays.setAll(offsets, i -> heldOffset(members.get(i), onDisk));
    Arrays.sort(offsets);
    return offsets.length < needed ? -1 : Math.min(local, offsets[offsets.length - needed]);
  }

  private static long heldOffset(ReplicaProgress replica, boolean onDisk) {
    if (replica.state() != ReplicaProgress.State.ONLINE) {
      return -1;
    }
    return onDisk ? replica.fsyncedOffset() : replica.appliedOffset();
  }

  /** Returns the connected replicas that sentinels could promote. Only those know an epoch. */
  private List<ReplicaProgress> members() {
    List<ReplicaProgress> members = new ArrayList<>();
    for (ReplicaProgress replica : replication.replicas().attached()) {
      if (replica.knownEpoch() > 0) {
        members.add(replica);
      }
    }
    return members;
  }

  // ---- admission

  /** Returns why a record written now might not survive a failover; null if it would. */
  String whyUnsafe() {
    List<ReplicaProgress> members = members();
    for (ReplicaProgress member : members) {
      if (!member.keepsTransactions()) {
        return "has a replica that runs an earlier release";
      }
    }
    return whyNoMajority(members);
  }

  /** Whether a record written now can be expected to become durable. */
  boolean hasMajority() {
    return whyNoMajority(members()) == null;
  }

  private String whyNoMajority(List<ReplicaProgress> members) {
    int online = 0;
    int withFile = 0;
    for (ReplicaProgress member : members) {
      if (member.state() == ReplicaProgress.State.ONLINE) {
        online++;
        withFile += member.fsyncedOffset() >= 0 || !member.hasAcknowledged() ? 1 : 0;
      }
    }
    if (online < copies / 2) {
      return "has too few connected replicas for a majority";
    }
    boolean lacksFiles = disk.isEnabled() && (disk.durableOffset() < 0 || withFile < copies / 2);
    return lacksFiles ? "has no complete append-only file on a majority of its copies" : null;
  }

  // ---- asking

  /** Asks the replicas and the disk on behalf of all new waits. */
  void ask() {
    if (!mustAsk || isEmpty()) {
      mustAsk = false;
      return;
    }
    mustAsk = false;
    int needed = records.isEmpty() ? 0 : copies / 2;
    boolean needsDisk = !records.isEmpty() && disk.isEnabled();
    for (ReplyWait wait : replies) {
      needed = Math.max(needed, wait.policy.replicas(copies));
      needsDisk |= wait.needsDisk;
    }
    // Other replicas, such as an import, must not answer in place of the members.
    needed += needed == 0 ? 0 : replication.replicas().attached().size() - members().size();
    long offset = replication.writtenOffset();
    long nowMs = copy.clock().monotonicMs();
    replication.on(new AwaitReplicas(QUESTION, offset, needed, ASK_TIMEOUT_MS), nowMs);
    if (needsDisk) {
      replication.on(new AwaitFsync(QUESTION, offset, 1, needed, ASK_TIMEOUT_MS), nowMs);
    }
  }

  /** Drops overdue replies, and has the next {@link #ask} repeat the question. */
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
