package io.vedette.node.part.transaction;

import io.vedette.node.engine.Copy;
import io.vedette.node.engine.Durability;
import io.vedette.node.part.replication.CopyWait;
import io.vedette.node.part.replication.ReplicaProgress;
import io.vedette.node.part.replication.Replication;
import io.vedette.protocol.confirm.ConfirmPolicy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Runs actions once the replication stream, as far as it was written, is durable enough.
 *
 * <p>A record of two-phase commit must survive whatever the other shards' records survive,
 * regardless of the client's policy. It waits for a majority of the shard's copies, and for their
 * disks if they keep an append-only file. All waits of one turn share one request to the replicas
 * and one fsync. Confined to the shard's thread.
 */
final class DurabilityWaits {
  private static final long ASK_TIMEOUT_MS = 100;

  /** Only makes the replicas and the disk report; the offsets are compared here. */
  private static final CopyWait QUESTION =
      new CopyWait() {
        @Override
        public void resolved(int local, int replicas) {}

        @Override
        public void failed(String error) {}

        @Override
        public long sessionId() {
          return -1;
        }
      };

  private record Wait(long offset, Runnable action) {}

  /** The waits with the same requirements, in the order of their offsets. */
  private static final class Level {
    private final ConfirmPolicy policy;
    private final boolean needsMajority;
    private final ArrayDeque<Wait> waits = new ArrayDeque<>();
    private boolean mustAsk;

    Level(ConfirmPolicy policy, boolean needsMajority) {
      this.policy = policy;
      this.needsMajority = needsMajority;
    }
  }

  private final Copy copy;
  private final Replication replication;
  private final Durability disk;
  private final List<Level> levels = new ArrayList<>();
  private int copies = 1;
  private int size;

  DurabilityWaits(Copy copy) {
    this.copy = copy;
    this.replication = copy.the(Replication.class);
    this.disk = copy.disk();
  }

  /** Sets the number of the shard's copies, the master included. */
  void copies(int now) {
    copies = now;
  }

  boolean isEmpty() {
    return size == 0;
  }

  /** Waits for what the client's policy and {@code appendfsync} require. */
  void awaitPolicy(ConfirmPolicy policy, Runnable action) {
    add(policy, false, action).mustAsk = true;
  }

  /** Waits for that, and for a majority. */
  void awaitMajority(ConfirmPolicy policy, Runnable action) {
    add(policy, true, action).mustAsk = true;
  }

  /** Waits for a majority without asking before the next tick, since no client waits. */
  void awaitMajorityLazily(Runnable action) {
    add(ConfirmPolicy.NO, true, action);
  }

  private Level add(ConfirmPolicy policy, boolean needsMajority, Runnable action) {
    Level level = level(policy, needsMajority);
    level.waits.add(new Wait(replication.writtenOffset(), action));
    size++;
    return level;
  }

  private Level level(ConfirmPolicy policy, boolean needsMajority) {
    for (Level level : levels) {
      if (level.policy == policy && level.needsMajority == needsMajority) {
        return level;
      }
    }
    levels.add(new Level(policy, needsMajority));
    return levels.getLast();
  }

  /** Whether an action is ready to run. */
  boolean hasReady() {
    return size > 0 && readyLevel() != null;
  }

  /** Runs the actions of one level that are ready; returns whether there were any. */
  boolean release() {
    Level level = size == 0 ? null : readyLevel();
    if (level == null) {
      return false;
    }
    long durable = durableOffset(level);
    while (!level.waits.isEmpty() && level.waits.element().offset <= durable) {
      size--;
      level.waits.remove().action.run();
    }
    return true;
  }

  private Level readyLevel() {
    for (Level level : levels) {
      Wait first = level.waits.peek();
      // Counting acknowledgements allocates nothing, and this runs after every message.
      if (first != null
          && replication.replicas().acknowledged(first.offset) >= replicas(level)
          && first.offset <= durableOffset(level)) {
        return level;
      }
    }
    return null;
  }

  private int replicas(Level level) {
    return Math.max(level.policy.replicas(copies), level.needsMajority ? copies / 2 : 0);
  }

  private boolean needsDisk(Level level) {
    return level.policy.wantsDisk()
        || copy.state().holdsReplies()
        || level.needsMajority && disk.isEnabled() && disk.durableOffset() >= 0;
  }

  private long durableOffset(Level level) {
    long offset = needsDisk(level) ? disk.durableOffset() : Long.MAX_VALUE;
    int confirming = level.policy.replicas(copies);
    if (confirming > 0) {
      offset =
          Math.min(offset, replication.replicas().heldBy(confirming, level.policy.wantsDisk()));
    }
    return level.needsMajority ? Math.min(offset, majorityOffset(needsDisk(level))) : offset;
  }

  /** Returns the highest offset that enough members hold; -1 if too few are connected. */
  private long majorityOffset(boolean onDisk) {
    int needed = copies / 2;
    if (needed == 0) {
      return Long.MAX_VALUE;
    }
    List<ReplicaProgress> members = members();
    if (members.size() < needed) {
      return -1;
    }
    // A replica without an append-only file counts by its memory, but only if it has to.
    List<ReplicaProgress> withFile = onDisk ? withFile(members) : List.of();
    long applied = highestHeld(members, needed, false);
    return withFile.isEmpty()
        ? applied
        : Math.min(applied, highestHeld(withFile, Math.min(needed, withFile.size()), true));
  }

  private static List<ReplicaProgress> withFile(List<ReplicaProgress> replicas) {
    return replicas.stream()
        .filter(each -> each.fsyncedOffset() >= 0 || !each.hasAcknowledged())
        .toList();
  }

  private static long highestHeld(List<ReplicaProgress> replicas, int count, boolean onDisk) {
    long[] offsets = new long[replicas.size()];
    Arrays.setAll(
        offsets, i -> onDisk ? replicas.get(i).fsyncedOffset() : replicas.get(i).appliedOffset());
    Arrays.sort(offsets);
    return offsets[offsets.length - count];
  }

  /** Returns the connected replicas that sentinels could promote. Only those know an epoch. */
  private List<ReplicaProgress> members() {
    List<ReplicaProgress> members = new ArrayList<>();
    for (ReplicaProgress replica : replication.replicas().attached()) {
      if (replica.knownEpoch() > 0 && replica.state() == ReplicaProgress.State.ONLINE) {
        members.add(replica);
      }
    }
    return members;
  }

  /** Returns why a record written now might not survive a failover; null if it can. */
  String whyUnsafe() {
    List<ReplicaProgress> members = members();
    for (ReplicaProgress member : members) {
      if (!member.keepsTransactions()) {
        return "has a replica of an earlier release";
      }
    }
    return members.size() < copies / 2 ? "has too few connected replicas for a majority" : null;
  }

  /** Whether enough replicas are connected for a majority. */
  boolean hasMajority() {
    return members().size() >= copies / 2;
  }

  /** Asks the replicas and the disk on behalf of all new waits. */
  void ask() {
    for (Level level : levels) {
      if (level.mustAsk && !level.waits.isEmpty()) {
        ask(level, level.waits.getLast().offset);
      }
      level.mustAsk = false;
    }
  }

  private void ask(Level level, long offset) {
    long nowMs = copy.clock().monotonicMs();
    int needed = replicas(level);
    // Other replicas, such as an import, must not answer in place of the members.
    int others = needed == 0 ? 0 : replication.replicas().attached().size() - members().size();
    replication.await(QUESTION, offset, needed + others, ASK_TIMEOUT_MS, nowMs);
    if (needsDisk(level)) {
      replication.durableWaits().await(QUESTION, offset, 1, needed + others, ASK_TIMEOUT_MS, nowMs);
    }
  }

  /** Has the next {@link #ask} repeat every question. */
  void tick() {
    levels.forEach(level -> level.mustAsk = true);
  }

  /** Drops all waits without running their actions. */
  void clear() {
    levels.clear();
    size = 0;
  }
}
