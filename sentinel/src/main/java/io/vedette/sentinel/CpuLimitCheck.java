package io.vedette.sentinel;

import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.runtime.process.CpuQuota;
import java.util.List;
import java.util.stream.Stream;

/** Reports a CPU limit under which a sentinel needs many seconds for a failover. */
final class CpuLimitCheck {
  private CpuLimitCheck() {}

  /** Returns a sentinel's other problems, and that of its quota if it is too small. */
  static List<Problem> addTo(List<Problem> others, String name, double quotaCpus) {
    if (quotaCpus >= CpuQuota.MIN_CPUS) {
      return others;
    }
    Problem problem =
        ProblemCode.SENTINEL_CPU_LIMIT.of(
            name,
            name
                + " has a CPU limit of "
                + Math.round(quotaCpus * 1_000)
                + "m, so a failover can take 10 s or more");
    return Stream.concat(others.stream(), Stream.of(problem)).toList();
  }
}
