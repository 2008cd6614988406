package io.vedette.node.subsystem.recovery;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.execution.AofReplayer;
import io.vedette.node.subsystem.aof.backlog.AofLocation;
import io.vedette.protocol.aof.AofManifest;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.keyspace.Keyspace;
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
        if (!isBehindSnapshot(recovered)) {
          return files.continuesAof() ? recovered : recovered.withoutAof();
        }
        observer.warning(
            files.rdb() + " is newer than the append only file, and is loaded instead");
        keyspace = emptyKeyspace();
      }
    }
    return files.readsSnapshot() && DataFiles.mayExist(files.rdb())
        ? snapshot(keyspace)
        : nothing(keyspace);
  }

  private Keyspace emptyKeyspace() {
    Keyspace keyspace = request.keyspaces().get();
    keyspace.dropped().reportTo(observer::warning);
    keyspace.expiryPolicy(ExpiryPolicy.KEEP);
    keyspace.advanceTo(request.wallMs().getAsLong());
    return keyspace;
  }

  private boolean isBehindSnapshot(RecoveredState recovered) {
    DataFiles files = request.files();
    return files.snapshotWithoutAof()
        && SnapshotPosition.of(files.rdb(), emptyKeyspace())
            .filter(place -> place.isAheadOf(recovered))
            .isPresent();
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
