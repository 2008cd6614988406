package io.vedette.node.subsystem.recovery;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.subsystem.aof.backlog.AofLocation;
import io.vedette.runtime.file.KeptFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The data files of a shard copy and the rules for which of them to load at startup.
 *
 * @param rdb the snapshot, {@code dir}/{@code dbfilename}
 * @param aof the append-only file; empty with {@code appendonly no}, unless the copy is in a
 *     cluster and the file is newer than the snapshot
 * @param snapshotWithoutAof whether to load the snapshot if the append-only file is missing or
 *     older, which Redis does not do
 * @param continuesAof whether to keep appending to the append-only file
 */
public record DataFiles(
    Path rdb, Optional<AofLocation> aof, boolean snapshotWithoutAof, boolean continuesAof) {
  /** Redis's rule, by which only {@code appendonly} decides what is loaded. */
  public DataFiles(Path rdb, Optional<AofLocation> aof, boolean snapshotWithoutAof) {
    this(rdb, aof, snapshotWithoutAof, true);
  }

  /**
   * Returns a cluster member's files, of which the newest is loaded. {@code appendonly} may have
   * changed since they were written, and an old file must not restore stale data.
   */
  public static DataFiles ofMember(Path rdb, AofLocation aof, boolean appendOnly) {
    boolean shouldReadAof = appendOnly || aof.isNewerThan(rdb);
    return new DataFiles(
        rdb, shouldReadAof ? Optional.of(aof) : Optional.empty(), true, appendOnly);
  }

  /** Returns the files of a copy that has only a snapshot. */
  public static DataFiles snapshot(Path rdb) {
    return new DataFiles(rdb, Optional.empty(), true);
  }

  /** Whether there is anything to load. Accesses the disk. */
  public boolean exist() {
    return hasAof() || readsSnapshot() && mayExist(rdb) || keptInPlaceOfAof().isPresent();
  }

  /** Returns the newest AOF that was set aside, if the AOF's directory is left without one. */
  Optional<Path> keptInPlaceOfAof() {
    return aof.filter(place -> !hasAof() && Files.exists(place.directory()))
        .flatMap(place ->
            KeptFiles.existing(place.directory())
                .filter(kept -> Files.exists(kept.resolve(place.manifest().getFileName())))
                .reduce((_, newer) -> newer));
  }

  /** Returns the snapshot or the AOF directory, whichever this data was loaded from. */
  Path loadedFrom(RecoveredState data) {
    return data.source().equals(rdb.toString()) ? rdb : aof.map(AofLocation::directory).orElse(rdb);
  }

  private boolean hasAof() {
    return aof.isPresent() && (mayExist(aof.get().manifest()) || mayExist(aof.get().singleFile()));
  }

  /** Whether the snapshot is loaded if there is no append-only file. */
  boolean readsSnapshot() {
    return aof.isEmpty() || snapshotWithoutAof;
  }

  /**
   * Whether a file may exist. An inaccessible file counts as present, so that the load fails and
   * the copy does not start empty.
   */
  static boolean mayExist(Path file) {
    return !Files.notExists(file);
  }
}
