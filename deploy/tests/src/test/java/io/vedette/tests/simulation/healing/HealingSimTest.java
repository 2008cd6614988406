package io.vedette.tests.simulation.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.SimSeeds;
import io.vedette.tests.simulation.world.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks the invariants of {@link HealingSimulation} under random failures and slowness. */
@ExtendWith(QuietServerLogs.class)
class HealingSimTest {
  private static final int DEFAULT_SEEDS = 60;

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void theClusterHealsItselfAndKeepsItsReplicas() {
    SimSeeds.run(HealingSimTest.class.getSimpleName(), DEFAULT_SEEDS, HealingSimTest::simulate);
  }

  @Test
  @Tag("full")
  void theSameSeedGivesTheSameRun() {
    for (long seed : SimSeeds.all(5).limit(5).toArray()) {
      assertThat(fingerprint(seed)).as("fingerprint of seed %d", seed).isEqualTo(fingerprint(seed));
    }
  }

  static void simulate(Scheduler scheduler, List<String> report) {
    HealingSimulation.run(scheduler, HealingScenario.draw(scheduler), report, RandomRound::run);
  }

  private static String fingerprint(long seed) {
    Scheduler scheduler = new Scheduler(seed);
    try {
      simulate(scheduler, new ArrayList<>());
      return Long.toString(scheduler.fingerprint());
    } catch (AssertionError violation) {
      // The other test reports violations. Here they only have to repeat.
      return scheduler.fingerprint() + " " + violation.getMessage();
    }
  }
}
