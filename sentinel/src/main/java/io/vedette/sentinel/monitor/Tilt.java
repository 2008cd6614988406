package io.vedette.sentinel.monitor;

/**
 * Implements tilt mode: detects that this sentinel was suspended for a long time or that its clock
 * jumped. The sentinel then takes no action for a while, because its queued messages are stale.
 * {@link AwakeClock} handles short pauses.
 */
public final class Tilt {
  /** An absence after which the sentinel holds still. */
  static final int TRIGGER_MS = 2_000;

  private final int periodMs;
  private long lastInputMs;
  private long sinceMs = -1;
  private long untilMs;

  /**
   * @param periodMs how long it holds still
   */
  public Tilt(int periodMs, long nowMs) {
    this.periodMs = periodMs;
    this.lastInputMs = nowMs;
  }

  /** Takes note of an input; they normally come several times a second. */
  public void onInput(long nowMs) {
    onInput(nowMs, TRIGGER_MS, periodMs);
  }

  /** The same for a sentinel whose times can be changed. */
  public void onInput(long nowMs, long triggerMs, long holdMs) {
    long gapMs = nowMs - lastInputMs;
    lastInputMs = nowMs;
    if (gapMs < 0 || gapMs > triggerMs) {
      if (sinceMs < 0) {
        sinceMs = nowMs;
      }
      untilMs = nowMs + holdMs;
    }
  }

  /** True exactly once at the end of a tilt. */
  public boolean tryExit(long nowMs) {
    if (sinceMs >= 0 && nowMs >= untilMs) {
      sinceMs = -1;
      return true;
    }
    return false;
  }

  public boolean isActive() {
    return sinceMs >= 0;
  }

  /** For how long; -1 when not in tilt. */
  public long activeMs(long nowMs) {
    return sinceMs < 0 ? -1 : nowMs - sinceMs;
  }
}
