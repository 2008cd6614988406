package io.vedette.backup.archive;

import io.vedette.backup.BackupException;
import io.vedette.backup.storage.StorageFullException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Collects the archiver's status. Each activity retries by itself, so its error is reported only
 * when it has lasted longer than a failover does. Thread-safe.
 */
final class ArchiveHealth {
  private static final long GRACE_NS = 3_000_000_000L;

  private final Consumer<String> log;
  private final Map<String, Long> failingSinceNs = new HashMap<>();
  private final Map<String, String> errors = new TreeMap<>();
  private long lastCutMs;
  private long ownCutMs;
  private long gaps;
  private boolean wasFull;

  ArchiveHealth(Consumer<String> log) {
    this.log = log;
  }

  void log(String message) {
    log.accept(message);
  }

  /** Records a failure of an activity, which completes the sentence "cannot ...". */
  synchronized void onFailure(String activity, Throwable cause) {
    wasFull |= StorageFullException.isCauseOf(cause);
    long nowNs = System.nanoTime();
    if (nowNs - failingSinceNs.computeIfAbsent(activity, _ -> nowNs) >= GRACE_NS) {
      // The message of a file system error is often only the path.
      boolean isPlain =
          cause.getClass() == IOException.class
              || cause instanceof StorageFullException
              || cause instanceof BackupException;
      String error = "cannot " + activity + ": " + (isPlain ? cause.getMessage() : cause);
      if (errors.put(activity, error) == null) {
        log("The archiver " + error);
      }
    }
  }

  synchronized void onSuccess(String activity) {
    failingSinceNs.remove(activity);
    if (errors.remove(activity) != null) {
      log("The archiver can " + activity + " again");
    }
  }

  synchronized boolean takeFull() {
    boolean result = wasFull;
    wasFull = false;
    return result;
  }

  synchronized void onGap(String reason) {
    gaps++;
    log("The archive has a gap: " + reason);
  }

  synchronized void onRestorable(long timeMs, boolean isOwn) {
    lastCutMs = timeMs;
    ownCutMs = isOwn ? timeMs : 0;
  }

  synchronized long ownCutMs() {
    return ownCutMs;
  }

  synchronized Archiver.Status status() {
    return new Archiver.Status(lastCutMs, gaps, errors.values().stream().findFirst().orElse(""));
  }
}
