package io.vedette.tests.process;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.cli.lostwrites.LostWritesFile;
import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.view.ShardView;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Records the state of a new cluster, restores it after a test class, and verifies the result. */
final class ClusterBaseline {
  /** These directives change in a failover. */
  private static final Set<String> ROLE_DIRECTIVES = Set.of("replicaof", "slaveof");

  private final TestDeployment cluster;
  private final List<String> layout;
  private final Reply users;
  private final Map<Address, Map<String, Reply>> settings = new HashMap<>();

  ClusterBaseline(TestDeployment cluster) throws IOException {
    this.cluster = cluster;
    layout = currentLayout();
    users = Servers.call(cluster.proxy(), "ACL", "LIST");
    for (Address copy : cluster.copies()) {
      Map<String, Reply> values = new HashMap<>(settingsOf(copy));
      values.keySet().removeAll(ROLE_DIRECTIVES);
      settings.put(copy, values);
    }
    // The proxy takes its other settings from a copy.
    settings.put(
        cluster.proxy(),
        Servers.call(cluster.proxy(), "CONFIG", "GET", "maxclients", "timeout").fields());
  }

  void restore() throws IOException {
    cluster.revive();
    assertThat(currentLayout())
        .as("a class that changes the shards or members must close its cluster")
        .isEqualTo(layout);
    try (RespClient proxy = cluster.connect()) {
      restoreSettings(proxy);
      for (Reply user : proxy.require("ACL", "USERS").items()) {
        if (!user.is("default")) {
          proxy.require("ACL", "DELUSER", user.text());
        }
      }
      proxy.require("FLUSHALL");
      proxy.require("SCRIPT", "FLUSH");
      proxy.require("FUNCTION", "FLUSH");
    }
    await().atMost(WAIT_TIMEOUT).untilAsserted(this::assertRestored);
    cluster.awaitReady();
    for (LostWritesFile file : LostWritesFile.below(cluster.cluster().dir())) {
      Files.delete(file.path());
    }
  }

  private void restoreSettings(RespClient proxy) throws IOException {
    for (Map.Entry<String, String> setting : settingsToRestore().entrySet()) {
      proxy.require("CONFIG", "SET", setting.getKey(), setting.getValue());
    }
  }

  /** Returns the initial value of each setting that has changed on any server. */
  private Map<String, String> settingsToRestore() throws IOException {
    Map<String, String> changed = new TreeMap<>();
    for (Address server : settings.keySet()) {
      Map<String, Reply> current = settingsOf(server);
      settings
          .get(server)
          .forEach((name, initial) -> {
            if (!initial.equals(current.get(name))) {
              changed.put(name, initial.text());
            }
          });
    }
    return changed;
  }

  private void assertRestored() throws IOException {
    assertThat(settingsToRestore()).isEmpty();
    for (Address server : settings.keySet()) {
      try (RespClient client = Servers.connect(server)) {
        assertThat(Servers.info(client, "keyspace")).as("keys of %s", server).isEmpty();
        assertThat(Servers.info(client, "memory"))
            .containsEntry("number_of_cached_scripts", "0")
            .containsEntry("number_of_libraries", "0");
        assertThat(client.call("ACL", "LIST")).isEqualTo(users);
      }
    }
  }

  private List<String> currentLayout() {
    return Stream.concat(
            cluster.state().processes().stream().map(it -> it.member().name()),
            cluster.view().shards().stream().map(ShardView::slots))
        .toList();
  }

  private static Map<String, Reply> settingsOf(Address server) throws IOException {
    return Servers.call(server, "CONFIG", "GET", "*").fields();
  }
}
