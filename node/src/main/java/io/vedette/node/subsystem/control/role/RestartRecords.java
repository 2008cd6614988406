package io.vedette.node.subsystem.control.role;

import io.vedette.control.message.ReplicationProgress;
import io.vedette.node.engine.RecoveredState;
import io.vedette.node.subsystem.aof.AofSubsystem;
import io.vedette.node.subsystem.aof.AppendOnlyFile;
import io.vedette.node.subsystem.aof.FsyncPromise;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.protocol.topology.Retention;
import io.vedette.protocol.topology.Topology;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Tells the next process of a shard copy whether its files hold every acknowledged write: through
 * the {@link CleanShutdownFile} after a shutdown, and through the {@link CrashRecord} after a
 * crash. The AOF's own {@link FsyncPromise} covers a power failure. Confined to the shard's thread.
 */
public final class RestartRecords {
  private final CleanShutdownFile cleanShutdown;
  private final CrashRecord crashRecord;
  private final AofSubsystem aof;
  private final Replication replication;

  /** Null until the previous process's records have been read. */
  private CopyRoleController control;

  public RestartRecords(
      Path directory, CrashRecord crashRecord, AofSubsystem aof, Replication replication) {
    this.cleanShutdown = new CleanShutdownFile(directory);
    this.crashRecord = crashRecord;
    this.aof = aof;
    this.replication = replication;
    aof.setStoredListener(this::update);
  }

  /** Reads the records of the previous process, and replaces them with this one's. */
  public void onStart(CopyRoleController started, Optional<RecoveredState> data) {
    // A copy that was retired while it loaded acknowledges no writes, so the records stay valid.
    if (started.isRetired()) {
      data.ifPresent(read -> started.onRecovered(read.epoch(), List.of()));
      return;
    }
    long stopped = cleanShutdown.take(data.map(RecoveredState::history));
    data.ifPresent(read -> {
      Set<Long> holders = new LinkedHashSet<>();
      if (stopped != ReplicationProgress.NO_PREDECESSOR) {
        holders.add(stopped);
      }
      holders.addAll(crashRecord.holdersOf(read.history()));
      started.onRecovered(read.epoch(), List.copyOf(holders));
    });
    control = started;
    update();
  }

  /** Called after the copy has taken its role in a topology. */
  public void onTopology(Topology topology) {
    aof.onFeatureLevel(topology.featureLevel());
    update();
  }

  /** Called whenever the copy's role, or what it may acknowledge, has changed. */
  public void update() {
    if (control != null) {
      AppendOnlyFile file = aof.appendOnly();
      crashRecord.update(
          control.dataHolders(file.kernelOffset()), file.storedId(), file.writtenOffset());
      file.setStanding(control.standing());
    }
  }

  /** Called when the copy has stopped acknowledging writes. */
  public void onRetired(Retention retention) {
    if (control == null) {
      return;
    }
    OptionalLong holder = control.dataHolder();
    if (retention == Retention.DISK
        && holder.isPresent()
        && !cleanShutdown.write(
            holder.getAsLong(),
            replication.history().id(),
            replication.writtenOffset(),
            replication.offset())) {
      // The crash record is the only proof that is left.
      return;
    }
    // The file names only one process, and the sentinels may be about to record another.
    if (!control.awaitsRecording()) {
      crashRecord.delete();
    }
  }
}
