package io.vedette.tests.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/**
 * Runs the real proxy, shard and sentinel code together under random faults, on one thread and in
 * virtual time. It runs {@code -Dsim.seeds=N} consecutive seeds, starting at {@code
 * -Dvedette.seed=N}. A failure prints the command that replays it.
 */
class ClusterSimTest {
  private static final long FIRST_SEED = Long.getLong("vedette.seed", System.nanoTime());
  private static final int SEEDS = Integer.getInteger("sim.seeds", 100);
  private static final int MAX_REPORTED_FAILURES = 5;
  private static final Logger ROOT = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);

  private static Level logLevel;

  @BeforeAll
  static void silenceServerLogs() {
    logLevel = ROOT.getLevel();
    ROOT.setLevel(Boolean.getBoolean("sim.trace") ? logLevel : Level.ERROR);
  }

  @AfterAll
  static void restoreServerLogs() {
    ROOT.setLevel(logLevel);
  }

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void guaranteesHoldUnderRandomFaults() {
    List<String> failures =
        LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS)
            .mapToObj(Simulation::run)
            .filter(result -> !result.violations().isEmpty())
            .limit(MAX_REPORTED_FAILURES)
            .map(Simulation.Result::report)
            .toList();

    assertThat(failures).withFailMessage(() -> String.join("\n\n", failures)).isEmpty();
  }

  @Test
  void theSameSeedGivesTheSameRun() {
    for (long seed = FIRST_SEED; seed < FIRST_SEED + Math.min(SEEDS, 5); seed++) {
      assertThat(Simulation.run(seed).fingerprint())
          .as("fingerprint of seed %d", seed)
          .isEqualTo(Simulation.run(seed).fingerprint());
    }
  }
}
