package io.vedette.transport;

import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Wakes an event loop when a scheduled task is due, so that the loop can wait for I/O without a
 * timeout. With a timeout, the kernel sets and cancels a timer on every wait: tens of thousands of
 * times per second, for tasks that run ten times per second.
 *
 * <p>Confined to the loop's thread. All instances share one timer thread that only wakes loops.
 */
final class LoopTimer {
  /** What is due sooner is left to the kernel's timer, which is more exact. */
  private static final long SOON_NANOS = 2_000_000;

  /** A loop that waits so seldom for one time is idle: the kernel's timer costs it less. */
  private static final int FEW_WAITS = 8;

  /** Its thread goes when no loop has asked for so long. */
  private static final long IDLE_SECONDS = 1;

  private static final ScheduledExecutorService CLOCK = clock();

  private final Executor loop;
  private boolean isSet;
  private long setFor;
  private long awaited;
  private int waits;

  /** Null while none was set. */
  private volatile Future<?> next;

  LoopTimer(Executor loop) {
    this.loop = loop;
  }

  private static ScheduledExecutorService clock() {
    ScheduledThreadPoolExecutor clock =
        new ScheduledThreadPoolExecutor(
            1, task -> Thread.ofPlatform().name("alarm").daemon().unstarted(task));
    clock.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
    clock.allowCoreThreadTimeOut(true);
    clock.setRemoveOnCancelPolicy(true);
    return clock;
  }

  /** Wakes nobody any more; called on the loop's thread, or when that has gone. */
  void stop() {
    Future<?> set = next;
    if (set != null) {
      set.cancel(false);
    }
  }

  /**
   * Has the loop woken at a time, unless that is now or soon, or the loop has little to do.
   *
   * @param inNanos how long until then
   * @param atNanos the time itself, by a clock that only serves to compare with other calls
   * @return whether it will be
   */
  boolean trySchedule(long inNanos, long atNanos) {
    waits = atNanos == awaited ? Math.min(waits + 1, FEW_WAITS) : 0;
    awaited = atNanos;
    boolean isInTime = isSet && setFor <= atNanos;
    if (inNanos < SOON_NANOS || waits < FEW_WAITS && !isInTime) {
      return false;
    }
    if (!isInTime) {
      isSet = true;
      setFor = atNanos;
      stop();
      next = CLOCK.schedule(() -> loop.execute(() -> isSet = false), inNanos, TimeUnit.NANOSECONDS);
    }
    return true;
  }
}
