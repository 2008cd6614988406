package io.vedette.runtime.process;

import io.vedette.runtime.config.Directive;
import io.vedette.runtime.process.StallDetector.State;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors the threads that serve clients. When a thread stalls, the watchdog logs what it is doing
 * and reports the problem through {@link #trouble}. When {@link StallDetector} finds that the
 * thread is hung, the watchdog exits the process, by default only if a supervisor will restart it
 * ({@code exit-when-hung}). Thread-safe.
 */
public final class Watchdog {
  /** Whether a process ends itself rather than hang. */
  public enum Exit {
    AUTO,
    YES,
    NO
  }

  public static final Directive<Exit> EXIT =
      Directive.choice("exit-when-hung", Exit.AUTO).immutable();

  /** Systemd's word to the process that it has started, and to none that this one starts. */
  private static final String SYSTEMD = "SYSTEMD_EXEC_PID";

  private static final String KUBERNETES = "KUBERNETES_SERVICE_HOST";

  private static final Logger LOG = LoggerFactory.getLogger("Server");
  private static final Watchdog OF_PROCESS = new Watchdog();
  private static final int FRAMES = 60;

  /** Less would be the work of looking at it. */
  private static final long ACTIVE_NS = 1_000_000;

  private static final long UNKNOWN = Long.MAX_VALUE;

  /** To say why the process ends. */
  private static final int LAST_WORDS_MS = 2_000;

  /** Apart from the looks: what keeps a thread may be the log itself, or keep its stack. */
  private final ExecutorService teller =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().name("watchdog-log").daemon().factory());

  private volatile String trouble = "";
  private volatile boolean isStill;

  private Watchdog() {}

  /** The only one; it sleeps until it is told to {@link #watch}. */
  public static Watchdog ofProcess() {
    return OF_PROCESS;
  }

  /**
   * Begins; to be called once, by a process that is nothing but a server.
   *
   * @param threads each a thread, or several of which one at least must get on
   */
  public void watch(List<? extends Executor> threads, Exit exit) {
    boolean ends =
        exit == Exit.YES
            || exit == Exit.AUTO && isStartedAgain(System.getenv(), ProcessHandle.current().pid());
    Thread.ofPlatform()
        .daemon()
        .name("watchdog")
        .start(() -> lookForEver(threads.stream().map(Watched::new).toList(), ends));
  }

  /** Returns whether a supervisor (systemd or Kubernetes) restarts this process after a failure. */
  static boolean isStartedAgain(Map<String, String> environment, long pid) {
    return Long.toString(pid).equals(environment.get(SYSTEMD))
        || environment.containsKey(KUBERNETES);
  }

  /** Which thread does not get on, for people; empty if all do. */
  public String trouble() {
    return trouble;
  }

  /** Whether a thread has been late for a while, and all that are have something to do. */
  public boolean isAtWork() {
    return !trouble.isEmpty() && !isStill;
  }

  private void lookForEver(List<Watched> threads, boolean ends) {
    PeriodicTask check = new PeriodicTask("watchdog check", () -> check(threads, ends));
    while (true) {
      LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(StallDetector.LOOK_MS));
      check.run();
    }
  }

  private void check(List<Watched> threads, boolean ends) {
    threads.forEach(Watched::check);
    isStill = threads.stream().anyMatch(thread -> thread.state == State.STILL);
    trouble =
        threads.stream()
            .filter(thread -> thread.state != State.WELL)
            .map(Watched::text)
            .collect(Collectors.joining(", "));
    for (Watched thread : threads) {
      if (ends && thread.watch.isHopeless()) {
        end(thread);
      }
    }
  }

  private void end(Watched hopeless) {
    String text = hopeless.text();
    Future<?> told =
        teller.submit(
            () ->
                LOG.error(
                    "Watchdog: {}; exiting so that the process can be restarted{}",
                    text,
                    hopeless.stack()));
    try {
      told.get(LAST_WORDS_MS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException | ExecutionException | TimeoutException _) {
      // Then without a word.
    }
    // Hooks might wait for that thread.
    Runtime.getRuntime().halt(1);
  }

  private static long nowMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  private final class Watched {
    private final Executor executor;
    private final StallDetector watch = new StallDetector(nowMs());
    private State state = State.WELL;

    /** Of the thread, at the last look that found it late. */
    private long cpuNs = UNKNOWN;

    /** Who took the last task; null before the first. */
    private volatile Thread thread;

    private volatile boolean hasTurned = true;

    Watched(Executor executor) {
      this.executor = executor;
      askAgain();
    }

    void check() {
      boolean turned = hasTurned;
      State before = state;
      state = watch.check(nowMs(), turned, turned || isActive());
      if (turned) {
        askAgain();
      }
      if (before == State.WELL && state != State.WELL) {
        String text = text();
        teller.execute(() -> LOG.warn("{}{}", text, stack()));
      } else if (before != State.WELL && state == State.WELL) {
        teller.execute(() -> LOG.warn("Watchdog: {} is responding again", name()));
      }
    }

    private void askAgain() {
      hasTurned = false;
      cpuNs = UNKNOWN;
      try {
        executor.execute(this::turn);
      } catch (RejectedExecutionException _) {
        // The process ends.
        hasTurned = true;
      }
    }

    private void turn() {
      thread = Thread.currentThread();
      hasTurned = true;
    }

    private boolean isActive() {
      Thread last = thread;
      if (last == null) {
        return true;
      }
      long before = cpuNs;
      cpuNs = ManagementFactory.getThreadMXBean().getThreadCpuTime(last.threadId());
      return cpuNs < 0
          || cpuNs - before >= ACTIVE_NS
          || last.getState() == Thread.State.TIMED_WAITING;
    }

    private String name() {
      Thread last = thread;
      return last == null ? "a thread" : "thread " + last.getName();
    }

    String text() {
      return name()
          + (state == State.STILL ? " has been stuck" : " has been busy with one task")
          + " for "
          + TimeUnit.MILLISECONDS.toSeconds(watch.lateMs())
          + " s";
    }

    /** What it is doing, in lines of their own. */
    String stack() {
      ThreadMXBean threads = ManagementFactory.getThreadMXBean();
      Thread last = thread;
      ThreadInfo info = last == null ? null : threads.getThreadInfo(last.threadId(), FRAMES);
      if (info == null) {
        return "";
      }
      String lock =
          info.getLockName() == null
              ? ""
              : ", waiting for "
                  + info.getLockName()
                  + (info.getLockOwnerName() == null ? "" : " held by " + info.getLockOwnerName());
      return Arrays.stream(info.getStackTrace())
          .map(frame -> "\n\tat " + frame)
          .collect(Collectors.joining("", ": " + info.getThreadState() + lock, ""));
    }
  }
}
