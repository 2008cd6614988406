package io.vedette.backup.archive;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Finds the logs of cuts that may be open at a time. It lists from the oldest log of its previous
 * result, so polling costs the same for any retention. Thread-safe.
 */
final class OpenLogs {
  private final ArchiveFiles files;

  /** Only a hint, so a wrong clock costs no more than a full listing. */
  private volatile long listFromMs = System.currentTimeMillis() - TimeUnit.DAYS.toMillis(1);

  OpenLogs(ArchiveFiles files) {
    this.files = files;
  }

  /** Returns the last logs that begin by a time, newest first, as a full listing would. */
  List<String> at(long timeMs) throws IOException {
    long fromMs = listFromMs;
    List<String> logs = newest(fromMs, timeMs);
    if (fromMs > 0 && logs.size() < ArchiveFiles.MAX_OPEN_LOGS) {
      logs = newest(0, timeMs);
    }
    listFromMs = logs.size() < ArchiveFiles.MAX_OPEN_LOGS ? 0 : ArchiveFiles.timeOf(logs.getLast());
    return logs;
  }

  private List<String> newest(long fromMs, long untilMs) throws IOException {
    return files.logsFrom(fromMs).reversed().stream()
        .filter(log -> ArchiveFiles.timeOf(log) <= untilMs)
        .limit(ArchiveFiles.MAX_OPEN_LOGS)
        .toList();
  }
}
