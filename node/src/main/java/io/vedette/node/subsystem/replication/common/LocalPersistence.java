package io.vedette.node.subsystem.replication.common;

import io.vedette.node.subsystem.replication.common.PersistenceReport.Mode;
import io.vedette.node.subsystem.snapshot.SnapshotSaver;
import java.util.Optional;

/** Reports and advances what this copy's own data files hold. Confined to the shard's thread. */
public final class LocalPersistence {
  /** Starts the argument of GETACK that requests a snapshot; the offset to cover follows. */
  public static final String SAVE_PREFIX = "SAVE:";

  private final ReplicationState state;
  private Optional<SnapshotSaver> saver = Optional.empty();

  public LocalPersistence(ReplicationState state) {
    this.state = state;
  }

  /** Connects this copy's snapshots. From now on, a replica reports to its master. */
  public void attach(SnapshotSaver snapshots) {
    saver = Optional.of(snapshots);
  }

  /** Saves a snapshot that covers the offset, unless this copy has an append-only file. */
  public void saveUpTo(long offset) {
    if (mode() != Mode.AOF) {
      saver.ifPresent(snapshots -> snapshots.saveUpTo(state.history().id(), offset));
    }
  }

  /** Returns the report that this copy sends as a replica; empty outside a cluster. */
  public Optional<PersistenceReport> reportForMaster() {
    return saver.map(_ -> report());
  }

  public PersistenceReport report() {
    Mode mode = mode();
    if (mode == Mode.AOF || saver.isEmpty()) {
      return new PersistenceReport(
          mode, SnapshotSaver.NOTHING, state.disk().writeRefusal() != null);
    }
    long savedOffset = saver.get().savedOffset(state.history().id());
    return new PersistenceReport(mode, savedOffset, !saver.get().lastFailure().isEmpty());
  }

  /** Describes the failure, if the {@link #report} shows one. */
  public String describeFailure() {
    return mode() == Mode.AOF
        ? "cannot write its append-only file: " + state.disk().writeRefusal().reply()
        : "cannot save a snapshot: " + saver.orElseThrow().lastFailure();
  }

  public Mode mode() {
    if (state.disk().isEnabled()) {
      return Mode.AOF;
    }
    return saver.filter(SnapshotSaver::isInUse).isPresent() ? Mode.SNAPSHOT : Mode.OFF;
  }
}
