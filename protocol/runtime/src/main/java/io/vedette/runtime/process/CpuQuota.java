package io.vedette.runtime.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads the CPU quota of this process's cgroup. The JVM reports it only rounded up to whole CPUs.
 */
public final class CpuQuota {
  public static final double NONE = Double.POSITIVE_INFINITY;

  /** Below this quota, optional work would take the CPU time that heartbeats need. */
  public static final double MIN_CPUS = 0.1;

  private CpuQuota() {}

  /** Returns the quota in CPUs, or {@link #NONE}. Reads files, because a quota can change. */
  public static double ofProcess() {
    return read(Path.of("/proc/self/cgroup"), Path.of("/sys/fs/cgroup"));
  }

  public static boolean isSmall() {
    return ofProcess() < MIN_CPUS;
  }

  /** Returns the lowest quota of the listed cgroups and their parents. */
  static double read(Path membership, Path mount) {
    double cpus = NONE;
    for (String line : text(membership).lines().toList()) {
      String[] fields = line.split(":", 3);
      Path root = mount.resolve(fields[1]);
      for (Path group = Path.of(root + fields[2]).normalize();
          group.startsWith(root);
          group = group.getParent()) {
        String limit =
            fields[1].isEmpty()
                ? text(group.resolve("cpu.max"))
                : text(group.resolve("cpu.cfs_quota_us"))
                    + " "
                    + text(group.resolve("cpu.cfs_period_us"));
        if (limit.matches("\\d+ \\d+")) {
          String[] quotaAndPeriod = limit.split(" ");
          cpus =
              Math.min(
                  cpus,
                  Double.parseDouble(quotaAndPeriod[0]) / Double.parseDouble(quotaAndPeriod[1]));
        }
      }
    }
    return cpus;
  }

  private static String text(Path file) {
    try {
      return Files.readString(file).strip();
    } catch (IOException _) {
      return "";
    }
  }
}
