package io.vedette.node.engine.runtime;

/**
 * Decides which ticks an idle shard copy skips. A tick is skipped only if the copy has handled no
 * message since its previous tick, and no subsystem had work or a deadline at that tick. Confined
 * to the shard's thread.
 */
public final class TickPacer {
  /** The deadline of a subsystem that needs every tick. */
  public static final long BUSY = Long.MIN_VALUE;

  /** The deadline of a subsystem that has no work until the next message. */
  public static final long IDLE = Long.MAX_VALUE;

  /** The longest time without a tick, and so the delay of periodic work without a deadline. */
  static final long MAX_IDLE_MS = 1_000;

  private final ShardClock clock;
  private Runnable skipListener = () -> {};
  private long idleUntilMs = BUSY;

  /** When the last tick ran or was skipped. */
  private long lastTickMs;

  private long skippedMs;
  private int skippedTicks;

  public TickPacer(ShardClock clock) {
    this.clock = clock;
  }

  /** Sets the action that runs in place of a skipped tick. */
  public void onSkip(Runnable listener) {
    skipListener = listener;
  }

  /** Makes the next tick run, because the copy's state may have changed. */
  public void wake() {
    idleUntilMs = BUSY;
  }

  /** Skips the tick that is due if the copy is idle, and returns whether it did. */
  public boolean trySkip() {
    long nowMs = clock.monotonicMs();
    if (nowMs >= idleUntilMs) {
      return false;
    }
    skippedMs += nowMs - lastTickMs;
    skippedTicks++;
    lastTickMs = nowMs;
    skipListener.run();
    return true;
  }

  /** Records the end of a tick, with the earliest deadline of all subsystems. */
  public void onTicked(long deadlineMs) {
    lastTickMs = clock.monotonicMs();
    skippedTicks = 0;
    idleUntilMs = Math.min(deadlineMs, lastTickMs + MAX_IDLE_MS);
  }

  /** Returns how many ticks the running tick stands for, including itself. */
  public int coveredTicks() {
    return skippedTicks + 1;
  }

  /**
   * Returns a monotonic time that excludes skipped ticks. Timeouts that add up the time between
   * ticks use it, so that the idle time before a wait does not count as part of the wait.
   */
  public long activeMs() {
    return clock.monotonicMs() - skippedMs;
  }
}
