package io.vedette.node.subsystem.replication.master;

import io.vedette.node.subsystem.replication.common.ReplicationSettings;
import java.util.Collection;
import java.util.function.Predicate;

/** Counts the replicas that have reached an offset. Confined to the shard's thread. */
public final class ReplicaOffsets {
  private final Collection<ConnectedReplica> members;
  private final ReplicationSettings settings;

  /**
   * Creates the view.
   *
   * @param members a live view of the connected replicas
   */
  ReplicaOffsets(Collection<ConnectedReplica> members, ReplicationSettings settings) {
    this.members = members;
    this.settings = settings;
  }

  /** Whether every replica that follows the stream has acknowledged an offset. */
  public boolean haveAllAcknowledged(long offset) {
    return members.stream()
        .map(member -> member.progress)
        .allMatch(p -> !p.isReplicaOnline() || p.appliedOffset() >= offset);
  }

  /** Whether all online replicas can acknowledge each batch without being asked. */
  boolean allAckEachBatch() {
    for (ConnectedReplica member : members) {
      if (member.progress.isReplicaOnline() && !member.progress.acksEachBatch()) {
        return false;
      }
    }
    return true;
  }

  /** How many replicas acknowledged an offset. */
  public int acknowledged(long offset) {
    int count = 0;
    for (ConnectedReplica member : members) {
      ReplicaProgress progress = member.progress;
      if (progress.isReplicaOnline() && progress.heldOffset(false) >= offset) {
        count++;
      }
    }
    return count;
  }

  /** Returns the offset that at least one replica has applied; -1 if none follows. */
  public long highestOffset() {
    return offsetHeldBy(1, false, _ -> true);
  }

  /**
   * Returns the highest offset that this many of the selected replicas hold; -1 if fewer follow.
   *
   * @param onDisk whether the offset must be fsynced there
   */
  public long offsetHeldBy(int replicas, boolean onDisk, Predicate<ReplicaProgress> isSelected) {
    long highest = -1;
    for (ConnectedReplica member : members) {
      long offset = member.progress.heldOffset(onDisk);
      if (offset > highest) {
        int holders = 0;
        for (ConnectedReplica other : members) {
          if (other.progress.heldOffset(onDisk) >= offset && isSelected.test(other.progress)) {
            holders++;
          }
        }
        highest = holders >= replicas ? offset : highest;
      }
    }
    return highest;
  }

  /** How many replicas have fsynced everything up to an offset. */
  public int fsynced(long offset) {
    int count = 0;
    for (ConnectedReplica member : members) {
      ReplicaProgress progress = member.progress;
      if (progress.isReplicaOnline() && progress.heldOffset(true) >= offset) {
        count++;
      }
    }
    return count;
  }

  /** Returns the number of online replicas that have acknowledged recently. */
  public int goodReplicaCount(long nowMs) {
    return countGood(_ -> true, settings.minReplicasMaxLagMs, nowMs);
  }

  int countGood(Predicate<ReplicaProgress> isSelected, long maxLagMs, long nowMs) {
    int count = 0;
    for (ConnectedReplica member : members) {
      if (member.progress.isGood(maxLagMs, nowMs) && isSelected.test(member.progress)) {
        count++;
      }
    }
    return count;
  }

  boolean hasIncompleteAof() {
    return hasAny(ReplicaProgress::hasIncompleteAof);
  }

  boolean hasJointAofCreation() {
    return hasAny(ReplicaProgress::isInJointAofCreation);
  }

  private boolean hasAny(Predicate<ReplicaProgress> test) {
    for (ConnectedReplica member : members) {
      if (test.test(member.progress)) {
        return true;
      }
    }
    return false;
  }
}
