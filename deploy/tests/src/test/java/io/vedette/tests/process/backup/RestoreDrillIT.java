package io.vedette.tests.process.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.RespClient;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.tests.process.BorrowsCluster;
import io.vedette.tests.process.ClusterKind;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs {@code vedette drill restore}, and checks that it passes and leaves nothing behind. */
@BorrowsCluster(ClusterKind.CONTAINER)
class RestoreDrillIT {

  @Test
  void backupsUnderTransfersAreRestoredIntoAnotherShardCount(TestDeployment cluster)
      throws IOException {
    try (RespClient client = cluster.connect()) {
      client.require("SELECT", "1");
      client.require("HSET", "other", "balance", "not a number");
      client.require("SELECT", "0");
      Path dir = cluster.cluster().dir();
      Path temporary = Files.createDirectory(dir.resolve("tmp"));
      Path json = dir.resolve("drill.json");

      ExternalProgram.Output drill =
          ExternalProgram.run(
              List.of(
                  "env",
                  "VEDETTE_BUILD=never",
                  "JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=" + temporary,
                  Launcher.ofCheckout().script(),
                  "drill",
                  "restore",
                  "--dir=" + dir,
                  "--backups=2",
                  "--rate=200",
                  "--json=" + json),
              Duration.ofMinutes(5));

      System.out.println(drill.text());
      assertThat(drill.status()).as(drill.text()).isZero();
      // Twelve accounts, three keys of the stall probe, and the key in database 1.
      assertThat(drill.text())
          .contains("2 of 3 shards", "16 keys into 4 shards", "recovery time", "verdict: green");
      assertThat(json).content().contains("longest_write_stall_ms", "recovery_ms");
      assertThat(client.call("DBSIZE").text()).isEqualTo("0");
      assertThat(temporary).isDirectoryNotContaining("glob:**/vedette-restore-drill*");
    }
  }
}
