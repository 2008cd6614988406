package io.vedette.tests.simulation.site;

import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.SimSeeds;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs two real clusters and their site controllers under random faults, in virtual time. */
@ExtendWith(QuietServerLogs.class)
class StandbySimTest {
  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void aPromotedStandbyHoldsAStateOfThePrimary() {
    SimSeeds.run(
        "StandbySimTest", 40, (scheduler, log) -> new SiteSimulation(scheduler, log).run());
  }

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void aStandbyFollowsChangesOfThePlacementRules() {
    SimSeeds.run(
        "StandbySimTest",
        5,
        (scheduler, log) -> new SiteSimulation(scheduler, log).runWithRuleChanges());
  }
}
