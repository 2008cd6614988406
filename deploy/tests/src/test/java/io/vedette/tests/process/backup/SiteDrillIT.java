package io.vedette.tests.process.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs {@code vedette drill lose-site}. */
class SiteDrillIT {
  @Test
  void aDisasterAndTheWayBackKeepEveryTransactionWhole() {
    ExternalProgram.Output drill =
        Launcher.ofCheckout().run(Duration.ofMinutes(10), List.of("drill", "lose-site"));
    System.out.println(drill.text());
    assertThat(drill.status()).as(drill.text()).isZero();
    assertThat(drill.text())
        .containsPattern("writes lost in the switchover +0\n")
        .contains("verdict: green");
  }
}
