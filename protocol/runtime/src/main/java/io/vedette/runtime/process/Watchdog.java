package io.vedette.runtime.process;

import io.vedette.runtime.MonotonicClock;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.process.StallDetector.Verdict;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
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
 * and reports the problem through {@link #problemReason}. When {@link StallDetector} finds that the
 * thread is hung, the watchdog exits the process, by default only if a supervisor will restart it
 * ({@code exit-when-hung}). Thread-safe.
 */
public final class Watchdog {
  /** The values of {@code exit-when-hung}. */
  public enum Exit {
    AUTO,
    YES,
    NO
  }

  public static final Directive<Exit> EXIT =
      Directive.choice("exit-when-hung", Exit.AUTO).immutable();

  /** Holds the pid that systemd started, which distinguishes that process from its children. */
  private static final String SYSTEMD = "SYSTEMD_EXEC_PID";

  private static final String KUBERNETES = "KUBERNETES_SERVICE_HOST";

  private static final Logger LOG = LoggerFactory.getLogger("Server");
  private static final int FRAMES = 60;

  /** The minimum CPU time per sample that counts as work rather than sampling overhead. */
  private static final long ACTIVE_NS = 1_000_000;

  private static final long UNKNOWN = Long.MAX_VALUE;

  /** How long to wait for the final log message before exiting. */
  private static final int EXIT_LOG_TIMEOUT_MS = 2_000;

  /** Logs on a separate thread, because logging or taking a stack trace can hang too. */
  private final ExecutorService logExecutor = MemberContext.current().newWorker("watchdog-log");

  private volatile String problemReason = "";
  private volatile boolean isAnyThreadBlocked;

  private Watchdog() {}

  /** Returns the singleton, which is inactive until {@link #watch} is called. */
  public static Watchdog ofMember() {
    return MemberContext.current().service(Watchdog.class, Watchdog::new);
  }

  /**
   * Starts monitoring. Call it once, and only in a dedicated server process.
   *
   * @param threads single threads, or pools in which at least one thread must make progress
   */
  public void watch(List<? extends Executor> threads, Exit exit) {
    MemberContext member = MemberContext.current();
    boolean ends =
        exit == Exit.YES
            || exit == Exit.AUTO
                && isRestartedBySupervisor(member.environment(), ProcessHandle.current().pid());
    Thread thread =
        Thread.ofPlatform()
            .daemon()
            .name("watchdog")
            .start(() -> poll(threads.stream().map(Watched::new).toList(), ends));
    member.onHalt(MemberContext.Stage.WORKERS, () -> LockSupport.unpark(thread));
  }

  /** Returns whether a supervisor (systemd or Kubernetes) restarts this process after a failure. */
  static boolean isRestartedBySupervisor(Map<String, String> environment, long pid) {
    return Long.toString(pid).equals(environment.get(SYSTEMD))
        || environment.containsKey(KUBERNETES);
  }

  /** Describes the stalled threads for operators; empty if there are none. */
  public String problemReason() {
    return problemReason;
  }

  /** Whether some threads are stalled, and all of those are busy rather than blocked. */
  public boolean areStalledThreadsBusy() {
    return !problemReason.isEmpty() && !isAnyThreadBlocked;
  }

  private void poll(List<Watched> threads, boolean ends) {
    PeriodicTask check = new PeriodicTask("watchdog check", () -> check(threads, ends));
    while (!MemberContext.current().isHalted()) {
      LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(StallDetector.CHECK_INTERVAL_MS));
      check.run();
    }
  }

  private void check(List<Watched> threads, boolean ends) {
    threads.forEach(Watched::check);
    isAnyThreadBlocked = threads.stream().anyMatch(thread -> thread.lastVerdict == Verdict.STILL);
    problemReason =
        threads.stream()
            .filter(thread -> thread.lastVerdict != Verdict.WELL)
            .map(Watched::text)
            .collect(Collectors.joining(", "));
    for (Watched thread : threads) {
      if (ends && thread.watch.isHung()) {
        end(thread);
      }
    }
  }

  private void end(Watched hungThread) {
    String text = hungThread.text();
    Future<?> logTask =
        logExecutor.submit(() ->
            LOG.error(
                "Watchdog: {}; exiting so that the process can be restarted{}",
                text,
                hungThread.stack()));
    try {
      logTask.get(EXIT_LOG_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException | ExecutionException | TimeoutException _) {
      // Exit even if the message could not be logged.
    }
    // Skip the shutdown hooks, which might wait for the hung thread.
    MemberContext.current().halt(1);
  }

  private final class Watched {
    private final Executor executor;
    private final StallDetector watch = new StallDetector(MonotonicClock.nowMs());
    private Verdict lastVerdict = Verdict.WELL;

    /** The thread's CPU time at the last sample that found it unresponsive. */
    private long cpuNs = UNKNOWN;

    /** The thread that ran the last probe task; null before the first. */
    private volatile Thread thread;

    private volatile boolean hasRunProbe = true;

    Watched(Executor executor) {
      this.executor = executor;
      submitProbe();
    }

    void check() {
      boolean turned = hasRunProbe;
      Verdict before = lastVerdict;
      lastVerdict = watch.check(MonotonicClock.nowMs(), turned, turned || sampleActivity());
      if (turned) {
        submitProbe();
      }
      if (before == Verdict.WELL && lastVerdict != Verdict.WELL) {
        String text = text();
        logExecutor.execute(() -> LOG.warn("{}{}", text, stack()));
      } else if (before != Verdict.WELL && lastVerdict == Verdict.WELL) {
        logExecutor.execute(() -> LOG.warn("Watchdog: {} is responding again", name()));
      }
    }

    private void submitProbe() {
      hasRunProbe = false;
      cpuNs = UNKNOWN;
      try {
        executor.execute(this::turn);
      } catch (RejectedExecutionException _) {
        // The process is shutting down.
        hasRunProbe = true;
      }
    }

    private void turn() {
      thread = Thread.currentThread();
      hasRunProbe = true;
    }

    private boolean sampleActivity() {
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
          + (lastVerdict == Verdict.STILL ? " has been stuck" : " has been busy with one task")
          + " for "
          + TimeUnit.MILLISECONDS.toSeconds(watch.lateMs())
          + " s";
    }

    /** Formats the thread's state and stack trace. */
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
