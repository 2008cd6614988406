package io.vedette.tests.simulation;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Changes the placement rules of a simulated cluster under load and random faults. */
@ExtendWith(QuietServerLogs.class)
class PlacementSimTest {
  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void changingTheRulesLosesNoKey() {
    SimSeeds.run(
        "PlacementSimTest", 12, (scheduler, log) -> new PlacementSimulation(scheduler).run(log));
  }
}
