package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.Shard;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.bystander.Bystanders;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Restarts copies whose data files are damaged. */
@ExtendWith(QuietServerLogs.class)
class DamagedFilesSimTest {
  private static final long TIMEOUT_MS = 40_000;
  private static final String DIRECTIVES =
      "confirm-writes in-sync appendonly yes save  protected-mode no lost-writes-max-bytes 0";

  private final Scheduler scheduler = new Scheduler(Seeds.one());
  private final SimNetwork network = new SimNetwork(scheduler, 500);
  private SimCluster cluster;
  private SimRespConnection client;

  @ParameterizedTest
  @CsvSource({"incr.aof,true", "incr.aof,false", "base.rdb,false", "manifest,true"})
  void aCopyHealsFromItsMasterAndKeepsTheDamagedFiles(String suffix, boolean wasMaster)
      throws IOException {
    start(3);
    SimNode node =
        cluster.node(wasMaster ? shard().master() : shard().replicas().getFirst().node());
    Path file = crashAndDamage(node, suffix);
    byte[] damaged = Files.readAllBytes(file);
    heal();
    append("c");
    scheduler.runFor(1_000);
    Path kept = node.disk().directory("node/shard-0/damaged/appendonlydir");
    assertThat(Files.readAllBytes(kept.resolve(file.getFileName()))).isEqualTo(damaged);
    assertThat(node.storedLists("shard-0", List.of("list")).get("list"))
        .containsExactly("a", "b", "c");
  }

  @Test
  void theOnlyCopyOfAShardExitsAndLeavesItsFiles() throws IOException {
    start(1);
    long epoch = shard().epoch();
    Path file = crashAndDamage(cluster.nodes().getFirst(), "incr.aof");
    byte[] damaged = Files.readAllBytes(file);

    assertThatThrownBy(this::heal).hasMessageContaining("check-aof --fix");
    assertThat(shard().epoch()).isEqualTo(epoch);
    assertThat(file).hasBinaryContent(damaged);
  }

  @Test
  void shardsWithOneDamagedCopyEachElectMastersAfterAPowerFailure() throws IOException {
    start(3, 2, SimSentinelSettings.NEW_CLUSTER);
    Bystanders bystanders = startBystanders();
    cluster.nodes().forEach(SimNode::powerOff);
    crashAndDamage(cluster.nodes().get(0), "shard-0", "base.rdb");
    crashAndDamage(cluster.nodes().get(1), "shard-1", "base.rdb");

    heal();
    append("c");
    bystanders.finish();
    for (SimNode node : cluster.nodes()) {
      assertThat(node.lists(cluster.shardOf("list").name(), List.of("list")).get("list"))
          .containsExactly("a", "b", "c");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void withoutAMasterTheFilesStayAndTheOtherShardServes(int damagedCopies) throws IOException {
    start(3, 2, SimSentinelSettings.NEW_CLUSTER);
    Bystanders bystanders = startBystanders();
    long epoch = shard().epoch();
    cluster.nodes().forEach(SimNode::kill);
    Map<Path, byte[]> damaged = new HashMap<>();
    for (SimNode node : cluster.nodes().subList(0, damagedCopies)) {
      Path file = crashAndDamage(node, "incr.aof");
      damaged.put(file, Files.readAllBytes(file));
    }
    cluster.startAll();
    scheduler.runFor(TIMEOUT_MS);
    assertThat(cluster.shardOf("list").name()).isEqualTo("shard-1");
    append("c");
    bystanders.stop();
    assertThat(cluster.sentinels().getFirst().recoveryReport().problems().toString())
        .contains(cluster.nodes().getFirst().host() + " (damaged files)")
        .doesNotContain("unreachable");
    assertThat(shard().epoch()).isEqualTo(epoch);
    for (Path file : damaged.keySet()) {
      assertThat(Files.readAllBytes(file)).isEqualTo(damaged.get(file));
    }
  }

  @Test
  void theFilesStayInPlaceUntilAMajorityOfTheSentinelsConfirmsTheMaster() throws IOException {
    start(3);
    SimNode node = cluster.node(shard().replicas().getFirst().node());
    Path file = crashAndDamage(node, "incr.aof");
    byte[] damaged = Files.readAllBytes(file);
    cluster.sentinels().stream().skip(1).forEach(sentinel -> network.block(sentinel, node));
    cluster.startAll();
    scheduler.runFor(5_000);
    assertThat(node.lists("shard-0", List.of("list")).get("list")).containsExactly("a", "b");
    assertThat(file).hasBinaryContent(damaged);
    network.heal();
    heal();
    Path kept = node.disk().directory("node/shard-0/damaged/appendonlydir");
    assertThat(kept.resolve(file.getFileName())).hasBinaryContent(damaged);
  }

  private Bystanders startBystanders() {
    Bystanders bystanders = new Bystanders(cluster);
    bystanders.start();
    scheduler.runFor(3_000);
    return bystanders;
  }

  private static Path crashAndDamage(SimNode node, String suffix) throws IOException {
    return crashAndDamage(node, "shard-0", suffix);
  }

  static Path crashAndDamage(SimNode node, String shard, String suffix) throws IOException {
    node.kill();
    try (Stream<Path> files =
        Files.list(node.disk().directory("node/" + shard + "/appendonlydir"))) {
      Path file = files.filter(it -> it.toString().endsWith(suffix)).findFirst().orElseThrow();
      byte[] content = Files.readAllBytes(file);
      content[content.length / 2] ^= 1;
      return Files.write(file, content);
    }
  }

  private void start(int copies) {
    start(copies, 1, SimSentinelSettings.SHORT_TIMEOUTS);
  }

  private void start(int copies, int shards, SimSentinelSettings settings) {
    cluster =
        new SimCluster(
            network,
            new SimClusterLayout(
                copies, shards, copies - 1, List.of(DIRECTIVES.split(" ")), 1_000, settings));
    SimProcess host = new SimProcess(network, "client");
    host.start();
    heal();
    client = new SimRespConnection(host, cluster.proxies().getFirst().address());
    append("a");
    append("b");
    scheduler.runFor(1_000);
  }

  private void heal() {
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    scheduler.runFor(1_000);
  }

  private void append(String element) {
    assertThat(client.call(List.of(List.of("RPUSH", "list", element)), TIMEOUT_MS).orElseThrow())
        .hasOnlyElementsOfType(Reply.Number.class);
  }

  private Shard shard() {
    return cluster.topology().shards().getFirst();
  }
}
