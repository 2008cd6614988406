package io.vedette.cli.recovery;

import io.vedette.backup.BackupException;
import io.vedette.backup.BackupInventory;
import io.vedette.backup.StoredBackup;
import io.vedette.backup.archive.Archiver;
import io.vedette.backup.archive.StoredArchive;
import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.ArchivedShard;
import io.vedette.backup.archive.catalog.RecoveryCatalog;
import io.vedette.backup.cut.ArchivedConfiguration;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.backup.storage.DirectoryStorage;
import io.vedette.cli.restore.RdbSource;
import io.vedette.cli.restore.RestoreInput;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.Directories;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.runtime.config.ByteStrings;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Rebuilds the database of an archived cut as RDB files in a temporary directory. It replays one
 * shard at a time, so it needs the memory of the largest shard.
 */
public final class PointInTimeRecovery implements AutoCloseable {
  /** The maximum lag of a running archiver. */
  private static final long MAX_LAG_MS = Archiver.MAX_UPLOAD_INTERVAL.toMillis() + 10_000;

  private static final long POLL_MS = 1_000;
  private static final long PRECISION_MS = 1_000;

  private final BackupStorage destination;
  private final Set<RecoveryCatalog.Inclusion> included;
  private final Consumer<String> log;
  private final Path spool;

  /** The temporary server has its own session, so Ctrl-C does not reach it. */
  private final Thread cleanupHook = new Thread(this::cleanUp);

  private volatile ReplayServer server;

  /** Creates the temporary directory. */
  public PointInTimeRecovery(
      BackupStorage destination,
      Set<RecoveryCatalog.Inclusion> included,
      Path spoolParent,
      Consumer<String> log) {
    this.destination = destination;
    this.included = included;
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
  public RestoreInput rebuild(String until, boolean checksMemory)
      throws IOException, BackupException {
    OptionalLong wantedMs = RecoveryTime.parse(until, ZoneId.systemDefault());
    StoredArchive archive = readArchive(wantedMs);
    archive.damagedLogs().forEach(file -> log.accept("warning: " + file + " is damaged"));
    long timeMs = wantedMs.isPresent() ? wantedMs.getAsLong() : archive.latestMs();
    ArchivedCut cut = archive.catalog().cutAt(timeMs);
    log.accept("restoring the cut of " + RecoveryTime.format(Math.min(timeMs, cut.untilMs())));
    if (timeMs - cut.untilMs() > PRECISION_MS) {
      log.accept("the archive has no later cut up to " + RecoveryTime.format(timeMs));
    }
    List<BackupInventory.Entry> backups = archive.backups();
    backups.stream()
        .filter(one ->
            one.startMs() <= timeMs
                && !one.isIntact()
                && one.state() != BackupInventory.State.INCOMPLETE)
        .forEach(one -> log.accept("warning: " + one.path() + " " + one.problem()));
    ReplayMemory memory = ReplayMemory.ofThisMachine();
    for (int i = 0; checksMemory && i < cut.shards().size(); i++) {
      memory.require(cut.shards().get(i).name(), archive.memoryBytes(cut, i));
    }
    List<RdbSource> files = new ArrayList<>();
    for (int i = 0; i < cut.shards().size(); i++) {
      files.add(replay(archive, cut, i, memory, checksMemory));
    }
    String name = destination + " --until " + RecoveryTime.format(cut.timeMs());
    Optional<ArchivedConfiguration> archived =
        archive.configurationAt(Math.min(timeMs, cut.untilMs()));
    if (archived.isPresent()) {
      List<String> users = new ArrayList<>();
      new TreeMap<>(archived.get().users())
          .forEach((user, rules) -> users.add(ByteStrings.decode("user " + user + " " + rules)));
      Map<String, String> settings = new TreeMap<>(archived.get().settings());
      settings.replaceAll((_, value) -> ByteStrings.decode(value));
      return new RestoreInput(name, files, users, settings, true);
    }
    // Earlier releases archive no users and settings, so use the last backup before the time.
    for (StoredBackup backup :
        backups.reversed().stream().flatMap(one -> one.backup().stream()).toList()) {
      try {
        if (backup.manifest().cutTime().filter(at -> at.toEpochMilli() <= timeMs).isPresent()) {
          return new RestoreInput(name, files, backup.users(), backup.settings(), true);
        }
      } catch (BackupException e) {
        log.accept(
            "warning: skipping the users and settings of "
                + backup.storage()
                + ": "
                + e.getMessage());
      }
    }
    return new RestoreInput(name, files, List.of(), Map.of(), true);
  }

  /** Waits for the archiver if the time has only just passed. */
  private StoredArchive readArchive(OptionalLong wantedMs) throws IOException, BackupException {
    for (boolean isFirst = true; ; isFirst = false) {
      long ageMs = System.currentTimeMillis() - wantedMs.orElse(0);
      StoredArchive archive = new StoredArchive(destination, included);
      long endMs = archive.catalog().endMs();
      if (endMs == 0 && archive.damagedLogs().isEmpty()) {
        throw new BackupException(
            destination
                + " contains no archive; --until needs the destination of scheduled backups");
      }
      if (wantedMs.orElse(0) <= endMs || ageMs < 0 || ageMs > MAX_LAG_MS) {
        return archive;
      }
      if (isFirst) {
        log.accept("waiting for the archiver to record that time");
      }
      try {
        Thread.sleep(POLL_MS);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("the restore was canceled");
      }
    }
  }

  private RdbSource replay(
      StoredArchive archive,
      ArchivedCut cut,
      int shardIndex,
      ReplayMemory memory,
      boolean checksMemory)
      throws IOException, BackupException {
    ArchivedShard shard = cut.shards().get(shardIndex);
    try (ReplayServer started = new ReplayServer(spool.resolve("server"), memory)) {
      server = started;
      BackupStorage result = new DirectoryStorage(Files.createTempDirectory(spool, "shard-"));
      archive.copy(cut, shardIndex, started::openSnapshot, started::openStream, log);
      StoredBackup rebuilt = started.replay(shard, result, checksMemory);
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
