package io.vedette.sentinel.history;

import io.vedette.control.message.ClusterChange;
import io.vedette.control.state.FailedSaves;
import io.vedette.runtime.file.DiskStep;
import io.vedette.runtime.process.MemberContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs and stores the history, and fetches missed entries from the other sentinels. All work runs
 * on its own threads, and only the file waits for the disk. Thread-safe.
 */
public final class HistoryAdapter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("Sentinel");
  private static final String DIGEST_SUBJECT = "history-digest";
  private static final String ENTRIES_SUBJECT = "history-entries";
  private static final int FIRST_SYNC_MS = 1_000;
  private static final int SYNC_INTERVAL_MS = 5_000;
  private static final int CLOSE_TIMEOUT_MS = 1_000;

  /** Another sentinel, which answers with its {@link #handlers}. */
  public interface Peer {
    CompletionStage<String> ask(String subject, String text);
  }

  private final ChangeHistory history = new ChangeHistory();
  private final ScheduledThreadPoolExecutor worker = MemberContext.current().newWorker("history");
  private final ScheduledThreadPoolExecutor disk =
      MemberContext.current().newWorker("history-disk");
  private final AtomicBoolean isSaveQueued = new AtomicBoolean();
  private final AtomicBoolean hasRecentChange = new AtomicBoolean();
  private final Path path;
  private final HistoryFile file;
  private final DiskStep restoreDirectory;

  public HistoryAdapter(Path directory, DiskStep restoreDirectory) {
    this.restoreDirectory = restoreDirectory;
    path = directory.toAbsolutePath().resolve("history");
    file = new HistoryFile(path, history);
  }

  /** Returns the handlers of the other sentinels' queries, by subject. */
  public Map<String, Function<String, CompletionStage<String>>> handlers() {
    return Map.of(
        DIGEST_SUBJECT,
        _ -> CompletableFuture.supplyAsync(history::digest, worker),
        ENTRIES_SUBJECT,
        known -> CompletableFuture.supplyAsync(() -> history.missingFrom(known), worker));
  }

  /** Starts to load the file, and to fetch entries from these sentinels. */
  public void start(Supplier<List<Peer>> peers) {
    disk.scheduleWithFixedDelay(
        () -> save(!hasRecentChange.getAndSet(false)), 0, SYNC_INTERVAL_MS, TimeUnit.MILLISECONDS);
    worker.scheduleWithFixedDelay(
        () -> peers.get().forEach(this::fetch),
        FIRST_SYNC_MS,
        SYNC_INTERVAL_MS,
        TimeUnit.MILLISECONDS);
  }

  public ChangeHistory history() {
    return history;
  }

  /** Records the changes of a commit, and returns at once. */
  public void record(List<ClusterChange> changes, boolean isLeader) {
    long atMs = System.currentTimeMillis();
    record(changes.stream().map(it -> new HistoryEntry(atMs, isLeader, it)).toList());
  }

  /** Records entries, and returns at once. */
  public void record(List<HistoryEntry> entries) {
    worker.execute(() -> {
      for (HistoryEntry entry : entries) {
        ClusterChange change = entry.change();
        if (!history.add(entry) && (entry.outage().isPresent() || change.kind().isIncident())) {
          continue;
        }
        LOG.info(
            "{} {} {}: {}",
            change.subject(),
            change.kind().label(),
            change.description(),
            entry.summary());
      }
      saveSoon();
    });
  }

  /** A query fails if the peer is down. The next round tries again. */
  private void fetch(Peer peer) {
    peer.ask(DIGEST_SUBJECT, "")
        .thenComposeAsync(
            digest ->
                digest.equals(history.digest())
                    ? CompletableFuture.completedFuture("")
                    : peer.ask(ENTRIES_SUBJECT, history.checksums()),
            worker)
        .thenAcceptAsync(
            lines -> {
              if (history.merge(lines)) {
                saveSoon();
                fetch(peer);
              }
            },
            worker);
  }

  private void saveSoon() {
    hasRecentChange.set(true);
    if (!isSaveQueued.getAndSet(true)) {
      disk.execute(() -> save(false));
    }
  }

  private void save(boolean mayCompact) {
    isSaveQueued.set(false);
    try {
      if (file.isReplaced()) {
        restoreDirectory.run();
      }
      file.update();
      if (mayCompact) {
        file.compact();
        // Only now, because a file that accepts appends may still fail to be compacted.
        FailedSaves.ofMember().remove(path);
      }
    } catch (IOException e) {
      if (FailedSaves.ofMember().add(path, e)) {
        LOG.warn(
            "Cannot store the history in {}: {}; keeping it in memory and retrying",
            path,
            e.getMessage());
      }
    }
  }

  /** Stores the last records, but does not wait long for a stalled disk. */
  @Override
  public void close() {
    worker.execute(() -> {
      saveSoon();
      disk.shutdown();
    });
    worker.shutdown();
    try {
      if (!disk.awaitTermination(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
        LOG.warn("Stopping before the last records are stored in {}", path);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
