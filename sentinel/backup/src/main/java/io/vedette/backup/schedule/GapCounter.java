package io.vedette.backup.schedule;

/**
 * Adds up the gaps that successive archivers report. Each archiver counts from zero, so after a
 * takeover its first gap could look like the one of its predecessor. Thread-safe.
 */
public final class GapCounter {
  private String sentinel = "";
  private long reported;
  private long total;

  /** Takes the latest status of the job, and returns it with the total number of gaps. */
  public synchronized BackupStatus update(BackupStatus status) {
    if (!status.sentinel().isEmpty()) {
      boolean isSameArchiver =
          status.sentinel().equals(sentinel) && status.archiveGaps() >= reported;
      total += status.archiveGaps() - (isSameArchiver ? reported : 0);
      sentinel = status.sentinel();
      reported = status.archiveGaps();
    }
    return status.withArchiveGaps(total);
  }
}
