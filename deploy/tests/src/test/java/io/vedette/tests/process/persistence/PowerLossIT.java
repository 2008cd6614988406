package io.vedette.tests.process.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.process.Launcher;
import io.vedette.drill.Drill;
import io.vedette.drill.fault.MasterFault;
import io.vedette.drill.power.LoopDisk;
import io.vedette.drill.power.PowerLossCluster;
import io.vedette.drill.report.DrillOptions;
import io.vedette.drill.report.DrillReport;
import io.vedette.drill.report.DrillText;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.TestDirectory;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that the {@code confirm-writes} guarantees survive a power loss under load. Repeat it with
 * {@code -Dvedette.powerloss.runs=5}.
 */
class PowerLossIT {
  private static final int RUNS = Integer.getInteger("vedette.powerloss.runs", 1);
  private static final int WRITES_PER_SECOND = 500;
  private static final int SECONDS = 6;

  private static PowerLossCluster cluster;

  @BeforeAll
  static void start() {
    Path directory = TestDirectory.of("power-loss");
    try (LoopDisk probe = RealTools.requireLoopDisk(directory.resolve("probe"))) {
      assertThat(probe.root()).isDirectory();
    }
    cluster = PowerLossCluster.start(directory, Launcher.ofCheckout(), System.out::println);
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void inSyncWritesSurviveATotalPowerLoss() {
    assertGreen(MasterFault.TOTAL_POWER_LOSS, "in-sync");
  }

  @Tag("release")
  @ParameterizedTest
  @CsvSource({
    "POWER_LOSS, majority",
    "POWER_LOSS, majority-disk",
    "TOTAL_POWER_LOSS, in-sync",
    "TOTAL_POWER_LOSS, majority-disk"
  })
  void repeatedPowerLossesLoseNoWrites(MasterFault fault, String policy) {
    for (int run = 0; run < RUNS; run++) {
      assertGreen(fault, policy);
    }
  }

  private static void assertGreen(MasterFault fault, String policy) {
    DrillOptions options = new DrillOptions(fault, 0, WRITES_PER_SECOND, SECONDS, policy);
    DrillReport report = new Drill(cluster.cluster(), cluster, options, System.out::println).run();
    System.out.println(DrillText.of(report));
    assertThat(report.failures()).isEmpty();
  }
}
