package io.vedette.tests.simulation.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.SimSeeds;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Checks that a cluster heals itself after up to three overlapping faults, and keeps the confirmed
 * and saved writes that still exist. A failure prints the command that replays it.
 */
@ExtendWith(QuietServerLogs.class)
class RecoverySimTest {
  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void recoveryKeepsTheWritesThatStillExist() {
    List<String> failures =
        SimSeeds.all()
            .mapToObj(RecoverySimulation::runRandom)
            .filter(result -> !result.violations().isEmpty())
            .limit(SimSeeds.MAX_REPORTED_FAILURES)
            .map(result -> result.report(RecoverySimTest.class))
            .toList();

    assertThat(failures).withFailMessage(() -> String.join("\n\n", failures)).isEmpty();
  }

  @Test
  @Tag("full")
  void theSameSeedGivesTheSameRun() {
    for (long seed : SimSeeds.all(5).limit(5).toArray()) {
      assertThat(RecoverySimulation.runRandom(seed).fingerprint())
          .as("fingerprint of seed %d", seed)
          .isEqualTo(RecoverySimulation.runRandom(seed).fingerprint());
    }
  }
}
