package io.vedette.backup;

import io.vedette.backup.cut.Cut;
import io.vedette.backup.cut.CutClient;
import io.vedette.backup.cut.ShardPosition;
import io.vedette.backup.cut.SourceCluster;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.backup.storage.StorageFullException;
import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.runtime.config.ConfigTokenizer;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Creates one backup. The manifest is written last, so a directory without one holds no backup. An
 * interrupt cancels the work.
 */
public final class BackupWriter {
  /** A server whose file is taken without a cut. */
  public record Source(String shard, String slots, Address address) {}

  private static final long RETRY_MS = 100;
  private static final int TIMEOUT_MS = 10_000;

  /**
   * The number of failed attempts that are not reported. The first attempts often exceed the time
   * limit of a cut, because the JVM is still cold.
   */
  private static final int QUIET_ATTEMPTS = 3;

  /** Limits the transfer attempts, because each one costs the masters a snapshot. */
  private static final int MAX_TRANSFERS = 3;

  private final BackupStorage storage;
  private final Consumer<String> progress;
  private final boolean isInBackground;

  /**
   * Creates a writer.
   *
   * @param progress called by several threads
   */
  public BackupWriter(BackupStorage storage, Consumer<String> progress) {
    this(storage, progress, false);
  }

  private BackupWriter(BackupStorage storage, Consumer<String> progress, boolean isInBackground) {
    this.storage = storage;
    this.progress = progress;
    this.isInBackground = isInBackground;
  }

  /**
   * Returns a writer for use inside a sentinel. It needs little memory whatever the size of the
   * values, because it verifies only the checksum of each snapshot.
   */
  public static BackupWriter inBackground(BackupStorage storage) {
    return new BackupWriter(storage, _ -> {}, true);
  }

  /**
   * Backs up all shards at one instant.
   *
   * @param settings the database-wide settings
   * @param timeout how long to retry, as during a failover; a transfer in progress may take longer
   * @throws CutClient.UnsupportedException if the user may not take a cut
   */
  public BackupManifest writeCut(
      SourceCluster cluster, Map<String, String> settings, Duration timeout)
      throws IOException, BackupException {
    requireNoBackup();
    long deadlineNs = System.nanoTime() + timeout.toNanos();
    String reported = "";
    try (CutClient cuts = new CutClient(cluster)) {
      for (int attempt = 1, transfers = 0; ; attempt++) {
        try (CutSnapshots snapshots = new CutSnapshots(cluster.access())) {
          Cut cut = cuts.take(snapshots);
          transfers++;
          try {
            return write(cut, snapshots, cluster.access(), settings);
          } finally {
            deadlineNs = System.nanoTime() + timeout.toNanos();
          }
        } catch (CutClient.UnsupportedException e) {
          throw e;
        } catch (IOException e) {
          if (System.nanoTime() - deadlineNs >= 0
              || transfers >= MAX_TRANSFERS
              || StorageFullException.isCauseOf(e)) {
            throw e;
          }
          if (attempt > QUIET_ATTEMPTS && !reported.equals(e.getMessage())) {
            reported = String.valueOf(e.getMessage());
            progress.accept("retrying: " + reported);
          }
        }
        Thread.sleep(RETRY_MS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the backup was canceled");
    }
  }

  private BackupManifest write(
      Cut cut, CutSnapshots snapshots, ClientAccess access, Map<String, String> settings)
      throws IOException, BackupException, InterruptedException {
    Map<String, String> attachments = new HashMap<>();
    attachments.put(StoredBackup.USERS, users(snapshots.anyMaster(), access));
    attachments.put(StoredBackup.SETTINGS, settingsFile(settings));
    List<BackupFile> files = new ArrayList<>();
    try {
      downloadAll(cut, snapshots, files);
      boolean isPartial = cut.shards().stream().anyMatch(ShardPosition::isRestoring);
      if (isPartial) {
        progress.accept("warning: the backup " + BackupInventory.PARTIAL_PROBLEM);
      }
      return finish(
          Optional.of(Instant.ofEpochMilli(cut.timeMs())),
          files,
          attachments,
          isPartial,
          cut.placement());
    } catch (IOException | BackupException | InterruptedException e) {
      // Delete this attempt's files, because the next attempt may find different shards.
      for (BackupFile file : files) {
        storage.delete(file.name());
      }
      throw e;
    }
  }

  /** All shards transfer at once, because a master preserves old values until its file is read. */
  private void downloadAll(Cut cut, CutSnapshots snapshots, List<BackupFile> complete)
      throws IOException, BackupException, InterruptedException {
    List<BackupFile> shared = Collections.synchronizedList(complete);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      CompletionService<Boolean> downloads = new ExecutorCompletionService<>(threads);
      for (ShardPosition shard : cut.shards()) {
        SnapshotFetch fetch = snapshots.of(shard.shard());
        downloads.submit(() ->
            shared.add(
                download(fetch, shard.shard(), shard.slots().toString(), shard.isImporting())));
      }
      try {
        for (int i = 0; i < cut.shards().size(); i++) {
          downloads.take().get();
        }
      } finally {
        threads.shutdownNow();
      }
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case IOException cause -> throw cause;
        case BackupException cause -> throw cause;
        default -> throw new IllegalStateException(e.getCause());
      }
    }
    complete.sort(Comparator.comparing(BackupFile::name));
  }

  /**
   * Backs up servers one after another. Each file shows a different instant.
   *
   * @param placement maps the keys to the slots of the sources
   */
  public BackupManifest writeEach(List<Source> sources, ClientAccess access, KeyPlacement placement)
      throws IOException, BackupException {
    requireNoBackup();
    List<BackupFile> files = new ArrayList<>();
    for (Source source : sources) {
      try (SnapshotFetch fetch = new SnapshotFetch(source.address(), access)) {
        fetch.request();
        fetch.awaitStart();
        files.add(download(fetch, source.shard(), source.slots(), false));
      }
    }
    return finish(Optional.empty(), files, Map.of(), false, placement);
  }

  private void requireNoBackup() throws IOException, BackupException {
    List<String> names = storage.list();
    // A restore from the destination would prefer this backup to all later scheduled ones.
    if (names.contains(BackupInventory.OWNER)) {
      throw new BackupException(
          storage
              + " is the destination of scheduled backups; back up to another directory, or use --list to see its backups");
    }
    if (names.contains(BackupManifest.NAME)) {
      throw new BackupException(
          storage + " already contains a backup; use a separate directory for each backup");
    }
  }

  private BackupFile download(SnapshotFetch fetch, String shard, String slots, boolean isImporting)
      throws IOException, BackupException {
    String name = (shard.equals(BackupFile.NONE) ? "dump" : shard) + ".rdb";
    try (BackupStorage.Upload upload = storage.create(name)) {
      OutputStream out = SnapshotHeader.sizeHintingStream(upload);
      SnapshotFetch.Fetched fetched =
          isInBackground
              ? fetch.copyUnparsedTo(out)
              : fetch.copyTo(out, keys -> progress.accept(name + ": " + keys + " keys so far"));
      upload.commit();
      long offset = fetched.position().offsetBytes();
      progress.accept(
          String.format(
              Locale.ROOT,
              "%s: %d keys, %d bytes from %s at offset %d",
              name,
              fetched.keys(),
              fetched.bytes(),
              fetch.address(),
              offset));
      String history = fetched.position().replicationId();
      return new BackupFile(
          name, shard, slots, fetched.bytes(), fetched.sha256(), history, offset, isImporting);
    }
  }

  private String users(Address master, ClientAccess access) throws IOException {
    try (RespClient client = RespClient.connect(master, TIMEOUT_MS, access)) {
      Reply users = client.call("ACL", "LIST");
      if (users instanceof Reply.Failure error) {
        if (!error.is(ErrorCode.NOPERM)) {
          throw new IOException(master + ": " + error.message());
        }
        progress.accept("warning: the backup contains no users: " + error.message());
      }
      return users.items().stream().map(user -> user.text() + "\n").collect(Collectors.joining());
    }
  }

  private static String settingsFile(Map<String, String> settings) {
    StringBuilder text = new StringBuilder();
    new TreeMap<>(settings)
        .forEach(
            (name, value) -> text.append(name + " " + ConfigTokenizer.quoteIfNeeded(value) + "\n"));
    return text.toString();
  }

  private BackupManifest finish(
      Optional<Instant> cutTime,
      List<BackupFile> files,
      Map<String, String> attachments,
      boolean isPartial,
      KeyPlacement placement)
      throws IOException {
    Map<String, String> checksums = new HashMap<>();
    for (Map.Entry<String, String> attachment : attachments.entrySet()) {
      byte[] content = attachment.getValue().getBytes(StandardCharsets.UTF_8);
      storage.write(attachment.getKey(), content);
      checksums.put(attachment.getKey(), Sha256.of(content));
    }
    BackupManifest manifest =
        new BackupManifest(cutTime, files, checksums, cutTime.map(_ -> isPartial), placement);
    storage.write(BackupManifest.NAME, manifest.toBytes());
    return manifest;
  }
}
