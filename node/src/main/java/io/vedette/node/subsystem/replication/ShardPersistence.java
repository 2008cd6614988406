package io.vedette.node.subsystem.replication;

import io.vedette.node.engine.reply.Durability;
import io.vedette.node.subsystem.replication.PersistenceReport.Mode;
import io.vedette.node.subsystem.snapshot.SnapshotSaver;
import io.vedette.protocol.resp.CommandText;
import java.util.Optional;

/**
 * Lets a master write its stream to disk on all copies of the shard, and tracks which copies have
 * done so. A copy with an append-only file fsyncs it; any other copy saves a snapshot. Shard's
 * thread only.
 */
public final class ShardPersistence {
  /** Starts the argument of GETACK that requests a snapshot; the offset to cover follows. */
  static final String SAVE_PREFIX = "SAVE:";

  private static final byte[] FSYNC = CommandText.of("REPLCONF", "GETACK", "FSYNC");

  private final Replication replication;
  private Optional<SnapshotSaver> saver = Optional.empty();
  private SourcePersistence announced = SourcePersistence.UNKNOWN;

  ShardPersistence(Replication replication) {
    this.replication = replication;
  }

  /** Connects this copy's snapshots. From now on, a replica reports to its master. */
  public void attach(SnapshotSaver snapshots) {
    saver = Optional.of(snapshots);
  }

  /** Whether this master or one of its replicas keeps data on disk, or is configured to. */
  public boolean isInUse() {
    return mode() != Mode.OFF
        || replication.replicas().attached().stream()
            .flatMap(replica -> replica.persistence().stream())
            .anyMatch(report -> report.mode() != Mode.OFF);
  }

  /** Announces in the stream whether this shard keeps data on disk. */
  void announce() {
    announced = asSource();
    appendAside(announced.command());
  }

  /** Repeats the announcement if it is outdated, for example after the first SAVE. */
  public void announceIfChanged() {
    if (mayAppend() && asSource() != announced) {
      announce();
    }
  }

  private SourcePersistence asSource() {
    return isInUse() ? SourcePersistence.ON_DISK : SourcePersistence.MEMORY_ONLY;
  }

  /** Requests a snapshot up to an offset on all copies without an append-only file. Idempotent. */
  public void requestSnapshot(long offset) {
    saveUpTo(offset);
    appendAside(CommandText.of("REPLCONF", "GETACK", SAVE_PREFIX + offset));
  }

  /** Requests an fsync of all append-only files, and an acknowledgement from every replica. */
  public void requestFsync(long offset) {
    if (disk().isEnabled()) {
      disk().requestSync(offset);
    }
    appendAside(FSYNC);
  }

  /**
   * Whether this copy may append to the stream. A restarted copy without a role may not: it still
   * has its former master's replication ID, and other copies may hold different bytes at the
   * following offsets.
   */
  private boolean mayAppend() {
    return !replication.isReplica() && !replication.awaitsRole();
  }

  private void appendAside(byte[] command) {
    if (mayAppend()) {
      replication.log().appendControl(command);
      replication.replicas().notifyLinks();
    }
  }

  /** Saves a snapshot that covers the offset, unless this copy has an append-only file. */
  void saveUpTo(long offset) {
    if (mode() != Mode.AOF) {
      saver.ifPresent(snapshots -> snapshots.saveUpTo(replication.history().id(), offset));
    }
  }

  /**
   * Returns whether this master has persisted the stream.
   *
   * @param offset must be applied, and fsynced on a copy with an append-only file
   * @param snapshotOffset must be saved on any other copy; -1 if no snapshot is needed
   */
  boolean isPersisted(long offset, long snapshotOffset) {
    return covers(local(), replication.waitAofTracker().durableOffset(), offset, snapshotOffset);
  }

  /** Like {@link #isPersisted}, for a replica. */
  static boolean hasPersisted(ReplicaProgress replica, long offset, long snapshotOffset) {
    // A replica without a run id is not a copy of the shard, so sentinels cannot promote it.
    if (replica.runId().isEmpty()
        || !replica.hasAcknowledged()
        || replica.appliedOffset() < offset) {
      return false;
    }
    long fsynced = replica.fsyncedOffset();
    // Older releases send no report and cannot be asked to save. Waiting for them could block a
    // rolling upgrade.
    return replica
        .persistence()
        .map(report -> covers(report, fsynced, offset, snapshotOffset))
        .orElse(fsynced < 0 || fsynced >= offset);
  }

  private static boolean covers(
      PersistenceReport report, long fsyncedOffset, long offset, long snapshotOffset) {
    return switch (report.mode()) {
      case OFF, SNAPSHOT -> report.savedOffset() >= snapshotOffset;
      case AOF -> fsyncedOffset >= offset;
    };
  }

  /** Describes a failing disk of this master or one of its replicas; empty if there is none. */
  public Optional<String> failure() {
    if (local().isFailing()) {
      return Optional.of(
          mode() == Mode.AOF
              ? "the master cannot write its append-only file: " + disk().writeRefusal()
              : "the master cannot save a snapshot: " + saver.orElseThrow().lastFailure());
    }
    return replication.replicas().attached().stream()
        .filter(replica -> replica.persistence().filter(PersistenceReport::isFailing).isPresent())
        .findFirst()
        .map(replica -> replica.host() + ":" + replica.listeningPort())
        .map(address -> "replica " + address + " cannot write to its disk; see its log");
  }

  /** The report that this copy sends as a replica; empty outside a cluster. */
  Optional<PersistenceReport> report() {
    return saver.map(_ -> local());
  }

  private PersistenceReport local() {
    Mode mode = mode();
    if (mode == Mode.AOF || saver.isEmpty()) {
      return new PersistenceReport(mode, SnapshotSaver.NOTHING, disk().writeRefusal() != null);
    }
    long savedOffset = saver.get().savedOffset(replication.history().id());
    return new PersistenceReport(mode, savedOffset, !saver.get().lastFailure().isEmpty());
  }

  private Mode mode() {
    if (disk().isEnabled()) {
      return Mode.AOF;
    }
    return saver.filter(SnapshotSaver::isInUse).isPresent() ? Mode.SNAPSHOT : Mode.OFF;
  }

  private Durability disk() {
    return replication.waitAofTracker().disk();
  }
}
