package io.vedette.tests.process.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.drill.power.LoopDisk;
import io.vedette.testkit.Seeds;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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

  /** A container or a network namespace that starts meanwhile gets a copy of every mount. */
  @Test
  void powerReturnsWhileAnotherMountNamespaceHasTheDisk() throws IOException {
    try (LoopDisk disk = RealTools.requireLoopDisk(TestDirectory.of("powercut-namespace"))) {
      Process other =
          new ProcessBuilder("unshare", "--mount", "sh", "-c", "echo ready; exec cat").start();
      try {
        assertThat(other.inputReader().readLine()).isEqualTo("ready");
        disk.cutPower();
        disk.restorePower();
        assertThat(Files.writeString(disk.root().resolve("file"), "text")).hasContent("text");
      } finally {
        other.destroyForcibly();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"always", "everysec", "disk"})
  void fsyncedWritesSurviveAPowerLoss(String policy) throws Exception {
    long seed = Seeds.one();
    System.out.println("PowerCutIT: -Dvedette.seed=" + seed);
    try (LoopDisk disk = RealTools.requireLoopDisk(TestDirectory.of("powercut-" + policy))) {
      new Survival(disk.root(), policy, true, seed)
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
