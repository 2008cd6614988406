package io.vedette.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.health.Problem;
import java.util.List;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;

class DiskSpaceHistoryTest {
  private static final long MIB = 1 << 20;

  /** Returns the problems of a node with 300 MB of data in an AOF of 100 MB, after ten minutes. */
  private static List<String> problems(IntToLongFunction freeMibAtSecond) {
    DiskSpaceHistory disk = new DiskSpaceHistory();
    for (int ms = 0; ms < 600_000; ms += DiskSpaceHistory.SAMPLE_EVERY_MS) {
      disk.add(freeMibAtSecond.applyAsLong(ms / 1000) * MIB);
    }
    CopyStatsSnapshot copy =
        new CopyStatsSnapshot("shard-0")
            .count("aof_enabled", 1)
            .count("used_memory_dataset", 300 * MIB)
            .count("aof_current_size", 100 * MIB);
    return NodeProblems.of("n1", disk.addForecast(List.of(copy))).stream()
        .map(Problem::cause)
        .toList();
  }

  @Test
  void theNextRewriteMustFit() {
    assertThat(problems(_ -> 110)).isEmpty();
    assertThat(problems(_ -> 100))
        .containsExactly(
            "the disk of n1 has 100 MB free, but its next rewrite or snapshot may need 108 MB");
  }

  @Test
  void onlyASteadyLossThatFillsTheDiskWithinAnHourIsReported() {
    assertThat(problems(second -> 2_990 - second))
        .containsExactly(
            "the disk of n1 has 2400 MB free, and will be full in about 40 min at the present rate");
    assertThat(problems(second -> 5_000 - second)).as("slow").isEmpty();
    assertThat(problems(second -> second < 450 ? 90_000 : 1_000)).as("one large file").isEmpty();
    assertThat(problems(second -> 2_000 - second % 200 * 5)).as("rewrites").isEmpty();
  }
}
