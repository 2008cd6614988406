package io.vedette.cli.recovery;

import io.vedette.backup.BackupException;
import io.vedette.backup.StoredBackup;
import io.vedette.backup.archive.StoredArchive;
import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.ArchivedShard;
import io.vedette.backup.archive.catalog.ShardReplay;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.backup.storage.DirectoryStorage;
import io.vedette.cli.restore.RdbSource;
import io.vedette.cli.restore.RestoreInput;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.Directories;
import io.vedette.protocol.topology.SlotSet;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Rebuilds the database of an archived cut as RDB files in a temporary directory. It replays one
 * shard at a time, so it needs the memory of the largest shard.
 */
public final class PointInTimeRecovery implements AutoCloseable {
  /** An archiver that is running records a time within this long. */
  private static final long MAX_LAG_MS = 10_000;

  private static final long POLL_MS = 500;
  private static final long PRECISION_MS = 1_000;

  private final BackupStorage destination;
  private final boolean includesLostWrites;
  private final Consumer<String> log;
  private final Path spool;

  /** The temporary server has its own session, so Ctrl-C does not reach it. */
  private final Thread cleanupHook = new Thread(this::cleanUp);

  private volatile ReplayServer server;

  /**
   * Creates the temporary directory.
   *
   * @param includesLostWrites whether cuts with writes that a failover discarded may be used
   */
  public PointInTimeRecovery(
      BackupStorage destination,
      boolean includesLostWrites,
      Path spoolParent,
      Consumer<String> log) {
    this.destination = destination;
    this.includesLostWrites = includesLostWrites;
    this.log = log;
    try {
      this.spool = Files.createTempDirectory(spoolParent, "vedette-restore-");
    } catch (IOException e) {
      throw new ClusterException(
          "cannot create a temporary directory in " + spoolParent + "; choose another with --spool",
          e);
    }
    Runtime.getRuntime().addShutdownHook(cleanupHook);
  }

  /** Returns the database at the last cut at or before a time. It is valid until {@link #close}. */
  public RestoreInput rebuild(String until) throws IOException, BackupException {
    OptionalLong wantedMs = RecoveryTime.parse(until, ZoneId.systemDefault());
    StoredArchive archive = readArchive(wantedMs);
    archive.damagedLogs().forEach(file -> log.accept("warning: " + file + " is damaged"));
    long timeMs = wantedMs.isPresent() ? wantedMs.getAsLong() : archive.latestMs();
    ArchivedCut cut = archive.catalog().cutAt(timeMs);
    log.accept("restoring the cut of " + RecoveryTime.format(Math.min(timeMs, cut.untilMs())));
    if (timeMs - cut.untilMs() > PRECISION_MS) {
      log.accept("the archive has no later cut up to " + RecoveryTime.format(timeMs));
    }
    List<RdbSource> files = new ArrayList<>();
    for (ShardReplay shard : archive.catalog().replays(cut)) {
      files.add(replay(archive, shard));
    }
    String name = destination + " --until " + RecoveryTime.format(cut.timeMs());
    Optional<StoredBackup> configuration = lastBackup(archive, timeMs);
    return configuration.isEmpty()
        ? new RestoreInput(name, files, List.of(), Map.of(), true)
        : new RestoreInput(
            name, files, configuration.get().users(), configuration.get().settings(), true);
  }

  /** Waits for the archiver if the time has only just passed. */
  private StoredArchive readArchive(OptionalLong wantedMs) throws IOException, BackupException {
    while (true) {
      long ageMs = System.currentTimeMillis() - wantedMs.orElse(0);
      StoredArchive archive = new StoredArchive(destination, includesLostWrites);
      long endMs = archive.catalog().endMs();
      if (endMs == 0 && archive.damagedLogs().isEmpty()) {
        throw new BackupException(
            destination
                + " contains no archive; --until needs the destination of scheduled backups");
      }
      if (wantedMs.orElse(0) <= endMs || ageMs < 0 || ageMs > MAX_LAG_MS) {
        return archive;
      }
      try {
        Thread.sleep(POLL_MS);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("the restore was canceled");
      }
    }
  }

  /** Users and settings are not in the stream, so they come from a backup. */
  private static Optional<StoredBackup> lastBackup(StoredArchive archive, long timeMs)
      throws IOException {
    return archive.backups().values().stream()
        .filter(
            one -> one.manifest().cutTime().filter(at -> at.toEpochMilli() <= timeMs).isPresent())
        .reduce((_, later) -> later);
  }

  private RdbSource replay(StoredArchive archive, ShardReplay replay)
      throws IOException, BackupException {
    ArchivedShard shard = replay.shard();
    log.accept(
        String.format(
            Locale.ROOT,
            "%s: replaying %,d bytes on top of %s",
            shard.name(),
            replay.stream().stream().mapToLong(part -> part.to() - part.from()).sum(),
            replay.base().directory() + replay.base().file()));
    try (ReplayServer started = new ReplayServer(spool.resolve("server"))) {
      server = started;
      BackupStorage result = new DirectoryStorage(Files.createTempDirectory(spool, "shard-"));
      StoredBackup rebuilt = started.replay(archive, replay, result);
      RdbSource file = RdbSource.of(rebuilt, rebuilt.manifest().files().getFirst());
      return shard.hidesOtherSlots() ? file.only(SlotSet.parse(shard.slots())) : file;
    }
  }

  private void cleanUp() {
    try {
      if (server != null) {
        server.close();
      }
      Directories.delete(spool);
    } catch (IOException e) {
      log.accept("warning: cannot delete " + spool + ": " + e.getMessage());
    }
  }

  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(cleanupHook);
      cleanUp();
    } catch (IllegalStateException _) {
      // The JVM is exiting and runs the hook.
    }
  }
}
