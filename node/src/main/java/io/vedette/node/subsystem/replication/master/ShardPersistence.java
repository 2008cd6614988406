package io.vedette.node.subsystem.replication.master;

import io.vedette.node.subsystem.replication.common.LocalPersistence;
import io.vedette.node.subsystem.replication.common.PersistenceReport;
import io.vedette.node.subsystem.replication.common.PersistenceReport.Mode;
import io.vedette.node.subsystem.replication.common.ReplicationState;
import io.vedette.node.subsystem.snapshot.SnapshotSaver;
import io.vedette.protocol.resp.CommandText;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.scripts.CachedScript;
import io.vedette.store.script.ScriptReplication;
import java.util.Optional;

/**
 * Lets a master write its stream to disk on all copies of the shard, and tracks which copies have
 * done so. A copy with an append-only file fsyncs it; any other copy saves a snapshot. Shard's
 * thread only.
 */
public final class ShardPersistence {

  private static final byte[] FSYNC = CommandText.of("REPLCONF", "GETACK", "FSYNC");

  private final ReplicationState state;
  private final ConnectedReplicas replicas;
  private final LocalPersistence local;
  private SourcePersistence announced = SourcePersistence.UNKNOWN;

  public ShardPersistence(
      ReplicationState state, ConnectedReplicas replicas, LocalPersistence local) {
    this.state = state;
    this.replicas = replicas;
    this.local = local;
  }

  /** Connects this copy's snapshots. From now on, a replica reports to its master. */
  public void attach(SnapshotSaver snapshots) {
    local.attach(snapshots);
  }

  /** Whether this master or one of its replicas keeps data on disk, or is configured to. */
  public boolean isInUse() {
    return local.mode() != Mode.OFF
        || replicas.attached().stream()
            .flatMap(replica -> replica.persistence().stream())
            .anyMatch(report -> report.mode() != Mode.OFF);
  }

  /** Announces in the stream whether this shard keeps data on disk. */
  private void announce() {
    announced = asSource();
    appendControlCommand(announced.command());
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
    local.saveUpTo(offset);
    appendControlCommand(
        CommandText.of("REPLCONF", "GETACK", LocalPersistence.SAVE_PREFIX + offset));
  }

  /** Requests an fsync of all append-only files, and an acknowledgement from every replica. */
  public void requestFsync(long offset) {
    if (state.disk().isEnabled()) {
      state.disk().requestSync(offset);
    }
    appendControlCommand(FSYNC);
  }

  /**
   * Whether this copy may append to the stream. A restarted copy without a role may not: it still
   * has its former master's replication ID, and other copies may hold different bytes at the
   * following offsets.
   */
  private boolean mayAppend() {
    return !state.isReplica() && !state.awaitsRole();
  }

  private void appendControlCommand(byte[] command) {
    if (mayAppend()) {
      state.log().appendControl(command);
      replicas.notifyLinks();
    }
  }

  /**
   * Returns whether this master has persisted the stream.
   *
   * @param offset must be applied, and fsynced on a copy with an append-only file
   * @param snapshotOffset must be saved on any other copy; -1 if no snapshot is needed
   */
  boolean isPersisted(long offset, long snapshotOffset) {
    return covers(local.report(), state.durableOffset(), offset, snapshotOffset);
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
    if (local.report().isFailing()) {
      return Optional.of("the master " + local.describeFailure());
    }
    return replicas.attached().stream()
        .filter(replica -> replica.persistence().filter(PersistenceReport::isFailing).isPresent())
        .findFirst()
        .map(replica -> replica.host() + ":" + replica.listeningPort())
        .map(address -> "replica " + address + " cannot write to its disk; see its log");
  }

  /**
   * Appends what a snapshot of slots does not contain: whether this shard keeps data on disk, and
   * which scripts come from SCRIPT LOAD and must not be evicted.
   */
  public void announceToImporter(Keyspace keyspace) {
    if (!state.isReplica()) {
      announce();
      keyspace.scripts().all().stream()
          .filter(CachedScript::isKept)
          .forEach(script -> state.log().appendControl(ScriptReplication.of(script)));
    }
  }
}
