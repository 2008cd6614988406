package io.vedette.cluster.process;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Distinguishes slow processes from stuck ones. A process makes progress if it uses or waits for
 * CPU time, or produces output that has not been seen before.
 */
public final class ProgressDetector {
  /** Long enough that timers, collector and compiler of an idle JVM do not count. */
  private static final int WINDOW_MS = 5_000;

  /** A CPU share above that of an idle process, which startup reaches even on a busy machine. */
  private static final double BUSY = 0.03;

  /** A CPU share that no idle process reaches, even with many copies on a slow machine. */
  private static final double HIGH_CPU_SHARE = 0.3;

  /** How long {@link #BUSY} counts as progress after new output or high CPU use. */
  private static final int BUSY_GRACE_MS = 300_000;

  private record Mark(long atMs, long cpuNs) {}

  private final Map<Long, Mark> marks = new HashMap<>();
  private final Set<String> recordOutput = new HashSet<>();
  private final Map<Long, Long> runnableSinceMs = new HashMap<>();
  private long lastMs;
  private long lastDefiniteProgressMs;

  public ProgressDetector(long nowMs) {
    moved(nowMs);
  }

  /** Records the total CPU time that a process has used so far. */
  public void recordCpuTime(long pid, long cpuNs, long nowMs) {
    Mark mark = marks.putIfAbsent(pid, new Mark(nowMs, cpuNs));
    if (mark == null || nowMs - mark.atMs() < WINDOW_MS) {
      return;
    }
    double share = (cpuNs - mark.cpuNs()) / (1e6 * (nowMs - mark.atMs()));
    if (share >= HIGH_CPU_SHARE) {
      moved(nowMs);
    } else if (share >= BUSY && nowMs - lastDefiniteProgressMs < BUSY_GRACE_MS) {
      lastMs = nowMs;
    }
    marks.put(pid, new Mark(nowMs, cpuNs));
  }

  /**
   * Records whether a process has a runnable thread. On an overloaded machine, a working process
   * may get less CPU time than an idle one does elsewhere, but only the working one is always
   * runnable.
   */
  public void recordRunnable(long pid, boolean isRunnable, long nowMs) {
    if (!isRunnable) {
      runnableSinceMs.remove(pid);
    } else if (nowMs - runnableSinceMs.computeIfAbsent(pid, _ -> nowMs) >= WINDOW_MS) {
      moved(nowMs);
    }
  }

  /** Records log and report lines. A line that differs only in its numbers is not progress. */
  public void recordOutput(Collection<String> lines, long nowMs) {
    for (String line : lines) {
      if (recordOutput.add(line.replaceAll("[0-9]+", "0"))) {
        moved(nowMs);
      }
    }
  }

  private void moved(long nowMs) {
    lastMs = nowMs;
    lastDefiniteProgressMs = nowMs;
  }

  /** Returns the time since the last progress. */
  public long quietMs(long nowMs) {
    return nowMs - lastMs;
  }
}
