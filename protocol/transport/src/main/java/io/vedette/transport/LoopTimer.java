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
  /**
   * Shorter delays use the kernel's timer, which is more precise, unless a wake-up is scheduled.
   */
  private static final long SOON_NANOS = 2_000_000;

  /** With fewer waits per deadline, the loop is nearly idle and the kernel's timer is cheaper. */
  private static final int FEW_WAITS = 8;

  /** The timer thread exits after this idle time. */
  private static final long IDLE_SECONDS = 1;

  private static final ScheduledExecutorService CLOCK = clock();

  private final Executor loop;
  private boolean isSet;
  private long setFor;
  private long awaited;
  private int waits;

  /** The latest scheduled wake-up; null before the first. */
  private volatile Future<?> next;

  LoopTimer(Executor loop) {
    this.loop = loop;
  }

  private static ScheduledExecutorService clock() {
    ScheduledThreadPoolExecutor clock =
        new ScheduledThreadPoolExecutor(
            1,
            task ->
                Thread.ofPlatform()
                    .name("alarm")
                    .daemon()
                    .inheritInheritableThreadLocals(false)
                    .unstarted(task));
    clock.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
    clock.allowCoreThreadTimeOut(true);
    clock.setRemoveOnCancelPolicy(true);
    return clock;
  }

  /** Cancels the pending wake-up. Call it on the loop's thread, or after that thread has exited. */
  void stop() {
    Future<?> set = next;
    if (set != null) {
      set.cancel(false);
    }
  }

  /**
   * Schedules a wake-up, unless the deadline is near or the loop is nearly idle.
   *
   * @param inNanos the delay
   * @param atNanos the deadline, used only for comparison with other calls
   * @return whether this timer will wake the loop in time
   */
  boolean trySchedule(long inNanos, long atNanos) {
    waits = atNanos == awaited ? Math.min(waits + 1, FEW_WAITS) : 0;
    awaited = atNanos;
    boolean isInTime = isSet && setFor <= atNanos;
    if (!isInTime && (inNanos < SOON_NANOS || waits < FEW_WAITS)) {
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
