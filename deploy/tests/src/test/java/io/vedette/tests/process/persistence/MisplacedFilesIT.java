package io.vedette.tests.process.persistence;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.client.RespClient;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.ClusterOptions;
import io.vedette.cluster.local.ClusterOptions.Setting;
import io.vedette.cluster.local.ClusterStateFile;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.process.FreePorts;
import io.vedette.cluster.process.Launcher;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Starts a cluster with data files that do not match their shard's slots. */
class MisplacedFilesIT {

  @Test
  void anotherShardsSnapshotStopsTheStartAndIsLeftUnchanged() throws IOException {
    LocalCluster cluster =
        new LocalCluster(TestDirectory.of("misplaced-files"), Launcher.ofCheckout());
    List<Setting> settings = List.of(new Setting("appendonly", "no"));
    ClusterOptions options =
        new ClusterOptions(1, 2, 0, 1, FreePorts.search().block(1), false, settings);
    try {
      ClusterStateFile state = cluster.up(options, Timeout.whileProgressing(), _ -> {});
      try (RespClient client = RespClient.connect(state.proxy(), Servers.TIMEOUT_MS)) {
        assertThat(client.require("CONFIG", "GET", "confirm-writes").items().getLast().text())
            .as("the default of a new database")
            .isEqualTo("in-sync");
        client.require("SET", "a", "in shard-1");
      }
      cluster.down(_ -> {});
      Path original = cluster.dir().resolve("data/node-1/shard-1/dump.rdb");
      Path misplaced = cluster.dir().resolve("data/node-1/shard-0/dump.rdb");
      byte[] content = Files.readAllBytes(Files.copy(original, misplaced, REPLACE_EXISTING));

      assertThatThrownBy(() -> cluster.up(options, Timeout.whileProgressing(), _ -> {}))
          .hasMessageContainingAll(
              "can't load " + misplaced,
              "slots 8192-16383, but shard-0 owns slots 0-8191",
              "vedette restore");
      assertThat(misplaced).hasBinaryContent(content);
    } finally {
      cluster.destroy();
    }
  }
}
