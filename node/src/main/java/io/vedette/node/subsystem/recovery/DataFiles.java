package io.vedette.node.subsystem.recovery;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.subsystem.aof.backlog.AofLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.stream.Stream;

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
   * The files of a copy in a cluster, of which the newest count: {@code appendonly} may have been
   * another one when they were written, and an old file must not bring back old data.
   */
  public static DataFiles ofMember(Path rdb, AofLocation aof, boolean appendOnly) {
    boolean looksAtAof = appendOnly || isNewer(aof, rdb);
    return new DataFiles(rdb, looksAtAof ? Optional.of(aof) : Optional.empty(), true, appendOnly);
  }

  /** By the time of the last write; the places in the stream decide once both have been read. */
  private static boolean isNewer(AofLocation aof, Path rdb) {
    if (!Files.exists(aof.manifest()) || !Files.exists(rdb)) {
      return Files.exists(aof.manifest());
    }
    try (Stream<Path> files = Files.list(aof.directory())) {
      FileTime saved = Files.getLastModifiedTime(rdb);
      for (Path file : files.toList()) {
        if (Files.getLastModifiedTime(file).compareTo(saved) > 0) {
          return true;
        }
      }
      return false;
    } catch (IOException _) {
      // The load says what is wrong with it.
      return true;
    }
  }

  /** Only a snapshot. */
  public static DataFiles snapshot(Path rdb) {
    return new DataFiles(rdb, Optional.empty(), true);
  }

  /** Whether there is anything to load; looks at the disk. */
  public boolean exist() {
    return hasAof() || readsSnapshot() && isThere(rdb);
  }

  /** Returns the snapshot or the AOF directory, whichever this data was loaded from. */
  Path loadedFrom(RecoveredState data) {
    return data.source().equals(rdb.toString()) ? rdb : aof.map(AofLocation::directory).orElse(rdb);
  }

  private boolean hasAof() {
    return aof.isPresent() && (isThere(aof.get().manifest()) || isThere(aof.get().singleFile()));
  }

  /** Whether the snapshot counts where no append-only file is found. */
  boolean readsSnapshot() {
    return aof.isEmpty() || snapshotWithoutAof;
  }

  /** Whether there is a snapshot that is passed over; looks at the disk. */
  public boolean leaveSnapshot() {
    return !readsSnapshot() && !hasAof() && isThere(rdb);
  }

  /**
   * Whether a file is there, or may be: one that cannot be looked at, be it for its rights or a
   * fault of the disk, must not be taken for none. Then a load fails, and nobody starts empty.
   */
  static boolean isThere(Path file) {
    return !Files.notExists(file);
  }
}
