package io.vedette.control;

import akka.actor.AbstractScheduler;
import akka.actor.Cancellable;
import akka.actor.Scheduler;
import akka.actor.SchedulerException;
import akka.event.LoggingAdapter;
import com.typesafe.config.Config;
import java.io.Closeable;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * An Akka scheduler whose thread sleeps until a timer is due, whereas Akka's default scheduler
 * wakes at every tick. Deadlines are still rounded up to ticks, so timers that are close together
 * share a wake-up. Akka instantiates it from {@code akka.scheduler.implementation}. Thread-safe.
 */
public final class SchedulerAdapter extends AbstractScheduler implements Closeable {
  private enum State {
    SET,
    RUNG,
    CANCELLED
  }

  private final long tickNs;
  private final ScheduledThreadPoolExecutor clock;

  /** The timers that also fire at shutdown, because Akka uses them to stop idle dispatchers. */
  private final Set<Timer> fireOnClose = ConcurrentHashMap.newKeySet();

  public SchedulerAdapter(Config config, LoggingAdapter unused, ThreadFactory threads) {
    tickNs = config.getDuration("akka.scheduler.tick-duration", TimeUnit.NANOSECONDS);
    clock = new ScheduledThreadPoolExecutor(1, threads);
    clock.setRemoveOnCancelPolicy(true);
    // This thread keeps the JVM alive.
    clock.prestartCoreThread();
  }

  @Override
  public Cancellable scheduleOnce(FiniteDuration delay, Runnable task, ExecutionContext executor) {
    return start(new Timer(task, executor, 0), delay);
  }

  /** Deprecated in Akka's API, but still called by {@code scheduleAtFixedRate}. */
  @Override
  @SuppressWarnings("deprecation")
  public Cancellable schedule(
      FiniteDuration first, FiniteDuration interval, Runnable task, ExecutionContext executor) {
    return start(new Timer(task, executor, Math.max(tickNs, interval.toNanos())), first);
  }

  private Timer start(Timer timer, FiniteDuration delay) {
    if (timer.task instanceof Scheduler.TaskRunOnClose) {
      fireOnClose.add(timer);
    }
    try {
      timer.set(System.nanoTime() + delay.toNanos());
      return timer;
    } catch (RejectedExecutionException e) {
      timer.cancel();
      // Akka treats this cause as a normal shutdown.
      throw new IllegalStateException(
          "the scheduler has been shut down", new SchedulerException(e.toString()));
    }
  }

  @Override
  public double maxFrequency() {
    return (double) TimeUnit.SECONDS.toNanos(1) / tickNs;
  }

  @Override
  public void close() {
    clock.shutdownNow();
    fireOnClose.forEach(Timer::fire);
  }

  private final class Timer implements Cancellable {
    private final Runnable task;
    private final ExecutionContext executor;

    /** The repeat interval; 0 for a one-shot timer. */
    private final long intervalNs;

    private final AtomicReference<State> state = new AtomicReference<>(State.SET);
    private volatile long dueNs;
    private volatile Future<?> next;

    Timer(Runnable task, ExecutionContext executor, long intervalNs) {
      this.task = task;
      this.executor = executor;
      this.intervalNs = intervalNs;
    }

    void set(long atNs) {
      dueNs = atNs;
      long inNs = atNs - System.nanoTime();
      long roundedNs = inNs <= 0 ? 0 : inNs + Math.floorMod(-atNs, tickNs);
      next = clock.schedule(this::fire, roundedNs, TimeUnit.NANOSECONDS);
    }

    void fire() {
      if (intervalNs > 0) {
        executor.execute(this::runAndRepeat);
      } else if (state.compareAndSet(State.SET, State.RUNG)) {
        fireOnClose.remove(this);
        executor.execute(task);
      }
    }

    private void runAndRepeat() {
      try {
        if (!isCancelled()) {
          task.run();
          set(dueNs + intervalNs);
        }
      } catch (SchedulerException | RejectedExecutionException _) {
        // The target actor or the actor system has terminated.
      }
    }

    @Override
    public boolean cancel() {
      if (!state.compareAndSet(State.SET, State.CANCELLED)) {
        return false;
      }
      fireOnClose.remove(this);
      Future<?> set = next;
      if (set != null) {
        set.cancel(false);
      }
      return true;
    }

    @Override
    public boolean isCancelled() {
      return state.get() == State.CANCELLED;
    }
  }
}
