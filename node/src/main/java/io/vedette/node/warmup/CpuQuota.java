package io.vedette.node.warmup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads the CPU quota of this process's cgroup. The JVM reports it only rounded up to whole CPUs.
 */
final class CpuQuota {
  static final double NONE = Double.POSITIVE_INFINITY;

  private CpuQuota() {}

  /** Returns the quota in CPUs, or {@link #NONE}. */
  static double ofProcess() {
    return read(Path.of("/proc/self/cgroup"), Path.of("/sys/fs/cgroup"));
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
