package io.vedette.backup.archive;

import io.vedette.backup.ParallelRequests;
import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.CutSequence;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Reads the cuts of an archive from its logs, a few logs at a time. Not thread-safe. */
final class StoredCuts implements CutSequence {
  private final ArchiveFiles files;
  private final List<String> logs;

  /** The logs that an archiver may still replace, as they were at the start. */
  private final Map<String, Optional<List<ArchivedCut>>> openLogs = new HashMap<>();

  /** The time of the last cut of each readable log; filled by {@link #forEach}. */
  private final NavigableMap<String, Long> lastCutsMs = new TreeMap<>();

  private final Set<String> damagedLogs = new TreeSet<>();

  /**
   * Reads the newest logs immediately, so that a later listing of the archive includes all files
   * that their cuts need.
   */
  StoredCuts(ArchiveFiles files) throws IOException {
    this.files = files;
    this.logs = files.logs();
    List<String> newest = logs.reversed().stream().limit(ArchiveFiles.MAX_OPEN_LOGS).toList();
    ParallelRequests.run(newest, ParallelRequests.MAX_FOR_RESTORE, files::readLog, openLogs::put);
  }

  private Optional<List<ArchivedCut>> read(String log) throws IOException {
    return openLogs.containsKey(log) ? openLogs.get(log) : files.readLog(log);
  }

  @Override
  public void forEach(Consumer<ArchivedCut> action) throws IOException {
    List<ArchivedCut> waiting = new ArrayList<>();
    ParallelRequests.run(
        logs,
        ParallelRequests.MAX_FOR_RESTORE,
        this::read,
        (log, content) -> {
          if (content.isEmpty()) {
            damagedLogs.add(log);
          } else if (!content.get().isEmpty()) {
            lastCutsMs.put(log, content.get().getLast().timeMs());
            // The logs are sorted by their first cut, so no later log has an earlier cut.
            long firstMs = content.get().getFirst().timeMs();
            waiting.stream().filter(cut -> cut.timeMs() < firstMs).forEach(action);
            waiting.removeIf(cut -> cut.timeMs() < firstMs);
            waiting.addAll(content.get());
            waiting.sort(Comparator.comparingLong(ArchivedCut::timeMs));
          }
        });
    waiting.forEach(action);
  }

  @Override
  public Optional<ArchivedCut> last(long timeMs, Predicate<ArchivedCut> test) throws IOException {
    ArchivedCut best = null;
    for (Map.Entry<String, Long> log : lastCutsMs.descendingMap().entrySet()) {
      if (ArchiveFiles.timeOf(log.getKey()) > timeMs
          || best != null && log.getValue() <= best.timeMs()) {
        continue;
      }
      List<ArchivedCut> cuts = read(log.getKey()).orElse(List.of());
      if (cuts.isEmpty()) {
        throw new IOException(log.getKey() + " has just been deleted; check backup-retention");
      }
      for (ArchivedCut cut : cuts) {
        if (cut.timeMs() <= timeMs
            && (best == null || cut.timeMs() > best.timeMs())
            && test.test(cut)) {
          best = cut;
        }
      }
    }
    return Optional.ofNullable(best);
  }

  long lastCutMs() {
    return lastCutsMs.values().stream().max(Long::compare).orElse(0L);
  }

  List<String> damagedLogs() {
    return List.copyOf(damagedLogs);
  }
}
