package io.vedette.node.subsystem.recovery;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.execution.AofReplayer;
import io.vedette.node.subsystem.aof.AofAtShutdown;
import io.vedette.node.subsystem.aof.backlog.AofLocation;
import io.vedette.protocol.aof.AofManifest;
import io.vedette.runtime.file.DurableFile;
import io.vedette.runtime.file.FileErrors;
import io.vedette.runtime.file.KeptFiles;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.keyspace.Keyspace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Loads the {@link DataFiles} in Redis's order of precedence. Uses blocking I/O. */
public final class DataLoader {
  private final LoadRequest request;
  private final LoadObserver observer;

  public DataLoader(LoadRequest request, LoadObserver observer) {
    this.request = request;
    this.observer = observer;
  }

  /**
   * @throws LoadException if the data cannot be loaded safely
   */
  public RecoveredState load() throws LoadException {
    Keyspace keyspace = emptyKeyspace();
    DataFiles files = request.files();
    if (files.aof().isPresent()) {
      AofLocation place = files.aof().get();
      Optional<AofManifest> manifest = AofManifestFile.find(place, observer);
      if (manifest.isPresent()) {
        observer.onStart(AofLoader.bytes(place, manifest.get()));
        AofReplayer executor = request.executors().apply(keyspace);
        RecoveredState recovered =
            new AofLoader(place, manifest.get(), keyspace, executor, observer).load();
        keyspace.dropped().flush();
        Optional<SnapshotPosition> newer = newerSnapshot(recovered);
        if (newer.isEmpty() || isTruncated(place, recovered, newer.get())) {
          if (newer.isPresent()) {
            keepSnapshot();
          }
          return files.continuesAof() ? recovered : recovered.withoutAof();
        }
        observer.warning(
            files.rdb() + " is newer than the append only file, and is loaded instead");
        keyspace = emptyKeyspace();
      }
    }
    if (files.readsSnapshot() && DataFiles.mayExist(files.rdb())) {
      return snapshot(keyspace);
    }
    Optional<Path> kept = files.keptInPlaceOfAof();
    if (kept.isPresent()) {
      throw LoadException.damaged(
          files.aof().orElseThrow().directory(),
          "it has no manifest, but "
              + kept.get()
              + " has one. To load those files, put that directory in its place. To start empty,"
              + " delete one of the two directories");
    }
    return nothing(keyspace);
  }

  private Keyspace emptyKeyspace() {
    Keyspace keyspace = request.keyspaces().get();
    keyspace.dropped().reportTo(observer::warning);
    keyspace.expiryPolicy(ExpiryPolicy.KEEP);
    keyspace.advanceTo(request.wallMs().getAsLong());
    return keyspace;
  }

  private Optional<SnapshotPosition> newerSnapshot(RecoveredState aof) {
    DataFiles files = request.files();
    return files.snapshotWithoutAof()
        ? SnapshotPosition.of(files.rdb(), emptyKeyspace())
            .filter(place -> place.isAheadOf(aof.epoch(), aof.history().offsetBytes()))
        : Optional.empty();
  }

  /** Whether the AOF had all of the snapshot's writes at a clean shutdown, and has fewer now. */
  private static boolean isTruncated(AofLocation place, RecoveredState aof, SnapshotPosition rdb) {
    return AofAtShutdown.read(place.directory())
        .filter(end -> !rdb.isAheadOf(end.epoch(), end.offset()))
        .filter(end -> aof.history().offsetBytes() < end.writtenOffset())
        .isPresent();
  }

  /** Moves the snapshot away, or a later start would bring the truncated commands back. */
  private void keepSnapshot() throws LoadException {
    Path rdb = request.files().rdb();
    Path kept = KeptFiles.nextName(rdb);
    try {
      DurableFile.install(rdb, kept);
    } catch (IOException e) {
      throw new LoadException(rdb, "it cannot be renamed to " + kept + ": " + FileErrors.reason(e));
    }
    observer.warning(
        "The append only file has been truncated since the last shutdown, and is loaded instead of"
            + " the newer snapshot, which is kept as "
            + kept
            + ". To load that instead, stop the cluster, rename it back, and move the AOF's directory away.");
  }

  private RecoveredState snapshot(Keyspace keyspace) throws LoadException {
    RdbContents rdb = RdbFile.load(request.files().rdb(), keyspace, observer);
    return new RecoveredState(
        keyspace,
        rdb.history(),
        rdb.epoch(),
        rdb.entries(),
        request.files().rdb().toString(),
        Optional.empty(),
        rdb.fields());
  }

  private static RecoveredState nothing(Keyspace keyspace) {
    return new RecoveredState(
        keyspace, RecoveredState.History.NONE, 0, 0, "no file", Optional.empty(), Map.of());
  }
}
