package io.vedette.node.subsystem.control.role;

import io.vedette.control.message.ReplicationProgress;
import io.vedette.protocol.topology.Voters;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Tracks whether a shard copy's data is intact, which means that it has every write that this
 * process has acknowledged. Elections depend on it. Confined to the shard's thread.
 */
final class DataCompleteness {
  private record Trust(boolean isIntact, long predecessor) {
    static final Trust NONE = new Trust(false, ReplicationProgress.NO_PREDECESSOR);
  }

  private final long incarnation;
  private boolean isIntact;
  private Trust beforeRelease = Trust.NONE;
  private Trust beforeCatchUp = Trust.NONE;
  private long syncedEpoch;
  private long predecessor = ReplicationProgress.NO_PREDECESSOR;

  /** The processes, this one first, whose acknowledged writes are all in this copy's files. */
  private List<Long> holders = List.of();

  /** The incarnation that the topology records for this copy. */
  private long recorded = Voters.NO_PROCESS;

  /** The offset that the files need before they can prove that this process was intact. */
  private long syncedOffset;

  DataCompleteness(long incarnation) {
    this.incarnation = incarnation;
  }

  boolean isIntact() {
    return isIntact;
  }

  /** Called when the copy becomes the master of an epoch, or has caught up with that master. */
  void onSynced(long epoch, long offset) {
    if (!holders.contains(recorded)) {
      holders = List.of();
      syncedOffset = offset;
    }
    isIntact = true;
    syncedEpoch = epoch;
  }

  /**
   * Called after loading files that have everything that these earlier processes acknowledged,
   * newest first.
   */
  void onRecovered(List<Long> predecessors) {
    if (!predecessors.isEmpty()) {
      predecessor = predecessors.getFirst();
      holders = Stream.concat(Stream.of(incarnation), predecessors.stream()).toList();
    }
  }

  /** Called with the incarnation that a new topology records for this copy. */
  void onRecorded(long recordedIncarnation) {
    recorded = recordedIncarnation;
    if (recorded != incarnation && holders.contains(recorded)) {
      predecessor = recorded;
      // A crash record keeps only the first few.
      holders =
          Stream.concat(Stream.of(incarnation, recorded), holders.stream()).distinct().toList();
    }
  }

  /** Whether the topology records this process, and its files have what it had when it synced. */
  boolean isVerified() {
    return recorded == incarnation && !holders.isEmpty();
  }

  /** Whether this process has the data of earlier ones, and the topology does not record it yet. */
  boolean awaitsRecording() {
    return recorded != incarnation && holders.size() > 1;
  }

  /** Returns the processes whose acknowledged writes are all in files that reach this offset. */
  List<Long> holders(long storedOffset) {
    if (holders.isEmpty()
        && isIntact
        && storedOffset >= syncedOffset
        && storedOffset != Long.MAX_VALUE) {
      holders = List.of(incarnation);
    }
    return holders;
  }

  void onReleased() {
    beforeRelease = new Trust(isIntact, predecessor);
    holders = List.of();
    predecessor = ReplicationProgress.NO_PREDECESSOR;
    isIntact = false;
  }

  void onReloaded() {
    restore(beforeRelease);
  }

  /** Called before the copy replicates from a fenced one, which has more data than it has now. */
  void onCatchUpStarted() {
    beforeCatchUp = new Trust(isIntact, predecessor);
  }

  void onCaughtUp() {
    restore(beforeCatchUp);
  }

  private void restore(Trust earlier) {
    isIntact = earlier.isIntact;
    if (predecessor == ReplicationProgress.NO_PREDECESSOR) {
      predecessor = earlier.predecessor;
    }
  }

  void onDiscarded() {
    onReleased();
    beforeRelease = Trust.NONE;
    beforeCatchUp = Trust.NONE;
  }

  /** Returns the incarnation of the last process whose data this copy has in full, if any. */
  OptionalLong holder() {
    if (isIntact) {
      return OptionalLong.of(incarnation);
    }
    return predecessor == ReplicationProgress.NO_PREDECESSOR
        ? OptionalLong.empty()
        : OptionalLong.of(predecessor);
  }

  ReplicationProgress progressOf(CopyReplication replication) {
    return progressOf(replication, isIntact);
  }

  /**
   * A learner counts as syncing until its AOF is complete, so that no new voter confirms from
   * memory.
   */
  ReplicationProgress learnerProgressOf(CopyReplication replication) {
    return progressOf(replication, isIntact && !replication.isCreatingAof());
  }

  private ReplicationProgress progressOf(CopyReplication replication, boolean isSynced) {
    return new ReplicationProgress(
        replication.replicationId(),
        replication.dataEpoch(),
        replication.appliedOffset(),
        replication.fsyncedOffset(),
        isSynced,
        isSynced ? syncedEpoch : 0,
        predecessor,
        replication.hasFsyncPromise());
  }
}
