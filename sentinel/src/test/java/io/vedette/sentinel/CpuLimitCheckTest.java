package io.vedette.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.runtime.process.CpuQuota;
import java.util.List;
import org.junit.jupiter.api.Test;

class CpuLimitCheckTest {
  private final List<Problem> others = List.of(ProblemCode.SENTINEL_TILT.of("sentinel-1", "tilt"));

  @Test
  void reportsOnlyALimitBelow100m() {
    assertThat(CpuLimitCheck.addTo(others, "sentinel-1", CpuQuota.NONE)).isEqualTo(others);
    assertThat(CpuLimitCheck.addTo(others, "sentinel-1", 10_000.0 / 100_000)).isEqualTo(others);
    assertThat(CpuLimitCheck.addTo(others, "sentinel-1", 0.05))
        .extracting(it -> it.code().text() + ": " + it.cause())
        .containsExactly(
            "sentinel-tilt: tilt",
            "sentinel-cpu-limit: sentinel-1 has a CPU limit of 50m, so a failover can take 10 s or more");
  }
}
