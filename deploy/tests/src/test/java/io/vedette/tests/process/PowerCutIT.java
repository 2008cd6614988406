package io.vedette.tests.process;

import io.vedette.drill.power.LoopDisk;
import io.vedette.testkit.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Cuts the power at random times under load. The surviving data must be an exact prefix of the
 * writes and include all that the policy promises. {@code -Dvedette.powercut.runs=20} repeats it
 * more often, and {@code -Dvedette.seed=N} selects the times.
 */
@Tag("release")
class PowerCutIT {
  private static final int RUNS = Integer.getInteger("vedette.powercut.runs", 5);

  @ParameterizedTest
  @ValueSource(strings = {"always", "everysec", "disk"})
  void fsyncedWritesSurviveAPowerLoss(String policy) throws Exception {
    long seed = Seeds.one();
    System.out.println("PowerCutIT: -Dvedette.seed=" + seed);
    try (LoopDisk disk = RealTools.requireLoopDisk(TestDirectory.of("powercut-" + policy))) {
      new Survival(disk.root(), policy, seed)
          .prove(
              RUNS,
              server -> {
                disk.cutPower();
                server.kill();
                disk.restorePower();
              });
    }
  }
}
