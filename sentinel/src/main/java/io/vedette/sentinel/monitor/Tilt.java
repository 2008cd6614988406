package io.vedette.sentinel.monitor;

/**
 * Implements tilt mode: detects that this sentinel was suspended for a long time or that its clock
 * jumped. The sentinel then takes no action for a while, because its queued messages are stale.
 * {@link AwakeClock} handles short pauses.
 */
public final class Tilt {
  /** The gap between inputs that triggers tilt mode. */
  static final int TRIGGER_MS = 2_000;

  private final int periodMs;
  private long lastInputMs;
  private long sinceMs = -1;
  private long untilMs;

  /**
   * @param periodMs the duration of tilt mode
   */
  public Tilt(int periodMs, long nowMs) {
    this.periodMs = periodMs;
    this.lastInputMs = nowMs;
  }

  /** Records an input. Inputs normally arrive several times per second. */
  public void onInput(long nowMs) {
    onInput(nowMs, TRIGGER_MS, periodMs);
  }

  /** Records an input, with a custom trigger and tilt duration. */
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

  /** Returns the time spent in tilt mode; -1 if it is not active. */
  public long activeMs(long nowMs) {
    return sinceMs < 0 ? -1 : nowMs - sinceMs;
  }
}
