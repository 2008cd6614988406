package io.vedette.cluster.process;

import io.vedette.client.Await;
import io.vedette.cluster.ClusterException;
import io.vedette.runtime.libc.Libc;
import io.vedette.runtime.process.ProcessSignals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Identifies a process by its pid and start time, because the kernel reuses pids.
 *
 * @param startTicks field 22 of {@code /proc/PID/stat}: clock ticks from boot to the start. Without
 *     {@code /proc}, the seconds since 1970
 */
public record ProcessId(long pid, long startTicks) {
  /** The placeholder for a process that has not started. */
  public static final ProcessId NONE = new ProcessId(0, 0);

  /** States in which a thread executes nothing: stopped, traced, zombie, dead. */
  private static final Set<String> HALTED = Set.of("T", "t", "Z", "X");

  private static final Set<String> EXITED = Set.of("Z", "X");
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(60);

  private static final int STATE_FIELD = 0;
  private static final int FLAGS_FIELD = 6;
  private static final int THREADS_FIELD = 17;
  private static final int START_TICKS_FIELD = 19;
  private static final long PF_KTHREAD = 0x0020_0000;

  /**
   * @param isExiting whether only other threads than the main thread are left
   */
  private record Status(long startTicks, boolean isAlive, boolean isExiting) {}

  /** Returns the process with this pid. Throws if there is none. */
  public static ProcessId of(long pid) {
    return find(pid)
        .orElseThrow(() -> new ClusterException("process " + pid + " has already exited"));
  }

  static ClusterException exited(long pid) {
    return new ClusterException("process " + pid + " has exited");
  }

  /** Returns the process with this pid; empty if there is none. */
  static Optional<ProcessId> find(long pid) {
    return status(pid).map(status -> new ProcessId(pid, status.startTicks));
  }

  private static Optional<Status> status(long pid) {
    if (PsEntry.IS_NEEDED) {
      return PsEntry.find(pid)
          .map(ps ->
              new Status(
                  ps.id().startTicks, !ps.state().startsWith("Z"), ps.state().contains("E")));
    }
    String[] stat = stat(pid);
    if (stat.length == 0) {
      return Optional.empty();
    }
    boolean hasMainExited = EXITED.contains(stat[STATE_FIELD]);
    boolean isExiting = hasMainExited && Integer.parseInt(stat[THREADS_FIELD]) > 1;
    return Optional.of(
        new Status(
            Long.parseLong(stat[START_TICKS_FIELD]), !hasMainExited || isExiting, isExiting));
  }

  /**
   * Returns whether any of its threads is left. A thread in an fsync outlives the main thread, and
   * keeps the ports and file locks of the process.
   */
  public boolean isAlive() {
    return status(pid).filter(it -> it.startTicks == startTicks && it.isAlive).isPresent();
  }

  /** Returns whether it is still alive, although its main thread has exited. */
  public boolean isExiting() {
    return status(pid).filter(it -> it.startTicks == startTicks && it.isExiting).isPresent();
  }

  /** Waits for a process that is about to exit. Throws on timeout. */
  public void awaitExit() {
    if (!Await.until(EXIT_TIMEOUT, () -> !isAlive())) {
      throw ClusterException.format(
          "process %d has not exited after %d s; check its disk", pid, EXIT_TIMEOUT.toSeconds());
    }
  }

  boolean isKernelThread() {
    String[] stat = stat(pid);
    return stat.length > 0 && (Long.parseLong(stat[FLAGS_FIELD]) & PF_KTHREAD) != 0;
  }

  /** Returns whether all of its threads are suspended or have exited. */
  public boolean isHalted() {
    return areAllThreads(HALTED::contains);
  }

  /** Returns whether one of its threads is running or waiting for a CPU. */
  public boolean isRunnable() {
    return !areAllThreads(state -> !state.equals("R"));
  }

  private boolean areAllThreads(Predicate<String> inState) {
    if (PsEntry.IS_NEEDED) {
      return PsEntry.find(pid).map(ps -> inState.test(ps.state().substring(0, 1))).orElse(true);
    }
    try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
      return threads.allMatch(thread -> {
        String[] stat = stat(thread);
        return stat.length == 0 || inState.test(stat[STATE_FIELD]);
      });
    } catch (IOException | UncheckedIOException e) {
      return !isAlive();
    }
  }

  /** CPU time that it used so far, user and system, in nanoseconds. */
  public long cpuNanos() {
    return PsEntry.IS_NEEDED
        ? PsEntry.find(pid).orElseThrow(() -> exited(pid)).cpuNanos()
        : CpuClock.nanos(pid);
  }

  /** Like {@link #cpuNanos}, but empty if the process has exited. */
  public OptionalLong usedNanos() {
    try {
      return isAlive() ? OptionalLong.of(cpuNanos()) : OptionalLong.empty();
    } catch (ClusterException _) {
      return OptionalLong.empty();
    }
  }

  /** Sends a signal ({@code TERM}, {@code KILL}, {@code STOP}, {@code CONT}) if it still lives. */
  public void signal(String name) {
    signal(name, List.of(this));
  }

  /** Loads the code that sends signals, so that the first one is not delayed. */
  public static void prepareSignals() {
    // SIGCONT has no effect on a running process.
    of(ProcessHandle.current().pid()).signal("CONT");
  }

  /**
   * Signals all live processes at once. It starts no {@code kill} program, because a drill would
   * count that as failover time.
   */
  public static void signal(String name, List<ProcessId> processes) {
    List<ProcessId> alive = processes.stream().filter(ProcessId::isAlive).toList();
    for (ProcessId process : alive) {
      if (Libc.kill((int) process.pid, ProcessSignals.numberOf(name)) != 0 && process.isAlive()) {
        throw new ClusterException("cannot send SIG" + name + " to process " + process.pid);
      }
    }
  }

  /** The fields of {@code /proc/PID/stat} after the command's name; empty when it is gone. */
  private static String[] stat(long pid) {
    return stat(Path.of("/proc", Long.toString(pid)));
  }

  private static String[] stat(Path process) {
    try {
      String stat = Files.readString(process.resolve("stat"));
      return stat.substring(stat.lastIndexOf(')') + 2).split(" ");
    } catch (IOException e) {
      return new String[0];
    }
  }
}
