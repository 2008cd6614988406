package io.vedette.tests.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.tests.simulation.world.Scheduler;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the real proxy, shard and sentinel code together under random faults, on one thread and in
 * virtual time. A failure prints the command that replays it.
 */
@ExtendWith(QuietServerLogs.class)
class ClusterSimTest {
  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void guaranteesHoldUnderRandomFaults() {
    check(SimSeeds.all(30), Scenario::draw);
  }

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void guaranteesHoldUnderAimedFaults() {
    check(SimSeeds.all(70), Scenario::drawAimed);
  }

  private static void check(LongStream seeds, Function<Scheduler, Scenario> draw) {
    List<String> failures =
        seeds
            .mapToObj(seed -> Simulation.run(seed, draw))
            .filter(result -> !result.violations().isEmpty())
            .limit(SimSeeds.MAX_REPORTED_FAILURES)
            .map(Simulation.Result::report)
            .toList();

    assertThat(failures).withFailMessage(() -> String.join("\n\n", failures)).isEmpty();
  }

  @Test
  @Tag("full")
  void theSameSeedGivesTheSameRun() {
    for (long seed : SimSeeds.all(5).limit(5).toArray()) {
      Function<Scheduler, Scenario> draw = seed % 2 == 0 ? Scenario::draw : Scenario::drawAimed;
      assertThat(Simulation.run(seed, draw).fingerprint())
          .as("fingerprint of seed %d", seed)
          .isEqualTo(Simulation.run(seed, draw).fingerprint());
    }
  }
}
