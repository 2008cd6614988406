package io.vedette.node.subsystem.snapshot;

import java.util.Optional;

/**
 * Decides when a save point is due and records the results of earlier saves. Times are monotonic
 * milliseconds unless named as wall-clock times. Confined to the shard's thread.
 *
 * <p>A save covers the changes made before it began. The seconds of a save point count from the end
 * of the last successful save, even if an earlier process wrote it. After a failure, the next
 * attempt waits for {@link #RETRY_MS}.
 */
public final class SaveSchedule {
  static final long RETRY_MS = 5000;

  private static final long MAX_START_DELAY_MS = 60_000;

  private SavePoints points = SavePoints.NONE;
  private long savedMs;

  /** The age of the snapshot at {@link #savedMs}, until this process has saved one. */
  private long inheritedAgeMs;

  private long savedWallMs;
  private long savedChanges;
  private boolean lastOk = true;
  private boolean inProgress;
  private boolean isBackground;
  private boolean scheduled;
  private boolean tried;
  private long startedAtMs;
  private long changesAtStart;
  private long lastTookMs = -1;
  private long saves;
  private long lastPeakBytes;

  /** The start counts as the last save, as in Redis, until {@link #inheritSnapshot} is called. */
  public SaveSchedule(long nowMs, long wallMs) {
    this.savedMs = nowMs;
    this.savedWallMs = wallMs;
  }

  public void points(SavePoints points) {
    this.points = points;
  }

  public SavePoints points() {
    return points;
  }

  /** Returns a save point that has been reached, if a save may start now. */
  public Optional<SavePoints.Point> due(long changes, long nowMs) {
    if (!canStart(nowMs)) {
      return Optional.empty();
    }
    return points.points().stream()
        .filter(
            point -> changes - savedChanges >= point.changes() && nowMs - savedMs > delayMs(point))
        .findFirst();
  }

  /**
   * Records the age of the snapshot that an earlier process wrote. Otherwise a process that crashes
   * more often than a save point's seconds would never save.
   */
  void inheritSnapshot(long ageMs, long nowMs) {
    inheritedAgeMs = Math.max(0, ageMs);
    savedMs = nowMs;
  }

  /**
   * An overdue save still waits briefly after the start, so that it does not compete with the
   * returning clients or make their {@code BGSAVE} fail.
   */
  private long delayMs(SavePoints.Point point) {
    long periodMs = point.seconds() * 1000;
    return Math.max(periodMs - inheritedAgeMs, Math.min(periodMs / 10, MAX_START_DELAY_MS));
  }

  /** Whether an automatic save may start now. */
  boolean canStart(long nowMs) {
    return !inProgress && !isInRetryDelay(nowMs);
  }

  private boolean isInRetryDelay(long nowMs) {
    return !lastOk && tried && nowMs - startedAtMs <= RETRY_MS;
  }

  /** Asks for a save as soon as one is possible. */
  public void schedule() {
    scheduled = true;
  }

  /** Whether a {@linkplain #schedule scheduled} save may begin now. */
  public boolean scheduledIsDue(long nowMs) {
    return scheduled && canStart(nowMs);
  }

  /**
   * A save begins.
   *
   * @param background whether clients are served meanwhile
   */
  public void onSaveStarted(boolean background, long changes, long nowMs) {
    inProgress = true;
    isBackground = background;
    scheduled = false;
    tried = true;
    startedAtMs = nowMs;
    changesAtStart = changes;
    saves++;
  }

  /**
   * Records a successful save.
   *
   * @param peakBytes its peak buffer size
   */
  public void completed(long peakBytes, long nowMs, long wallMs) {
    lastPeakBytes = peakBytes;
    savedChanges = changesAtStart;
    savedMs = nowMs;
    inheritedAgeMs = 0;
    savedWallMs = wallMs;
    ended(true, nowMs);
  }

  /** Records a failed save. */
  public void failed(long nowMs) {
    ended(false, nowMs);
  }

  private void ended(boolean ok, long nowMs) {
    inProgress = false;
    // A failed foreground save is reported to its caller and does not stop writes.
    lastOk = ok || !isBackground && lastOk;
    if (isBackground) {
      lastTookMs = nowMs - startedAtMs;
    }
  }

  /** Records that the save was aborted, which says nothing about the disk's health. */
  public void aborted() {
    inProgress = false;
  }

  /** Records that the data was just loaded, so that there are no unsaved changes. */
  public void loaded(long changes, long nowMs) {
    savedChanges = changes;
    inheritedAgeMs = 0;
    savedMs = nowMs;
  }

  public boolean isInProgress() {
    return inProgress;
  }

  /** Whether clients are served during the save in progress. */
  public boolean isBackground() {
    return inProgress && isBackground;
  }

  /** False from a failed background save until the next successful save. */
  public boolean lastWasOk() {
    return lastOk;
  }

  /** Returns the number of changes since the last successful save. */
  public long unsaved(long changes) {
    return changes - savedChanges;
  }

  /** Returns when the last successful save ended, in Unix milliseconds. */
  public long savedWallMs() {
    return savedWallMs;
  }

  /** How long the last background save took; -1 before the first. */
  public long lastTookMs() {
    return lastTookMs;
  }

  /** How long the background save in progress has taken; -1 without one. */
  public long currentSaveDurationMs(long nowMs) {
    return isBackground() ? nowMs - startedAtMs : -1;
  }

  /** Returns the peak buffer size of the last successful save. */
  public long lastPeakBytes() {
    return lastPeakBytes;
  }

  /** Saves begun so far. */
  public long saves() {
    return saves;
  }
}
