package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.Shard;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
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

  @ParameterizedTest
  @CsvSource({"1,1", "3,2", "3,3"})
  void withoutAMasterTheProcessExitsAndLeavesItsFiles(int copies, int damagedCopies)
      throws IOException {
    start(copies);
    long epoch = shard().epoch();
    cluster.nodes().forEach(SimNode::kill);
    Map<Path, byte[]> damaged = new HashMap<>();
    for (SimNode node : cluster.nodes().subList(0, damagedCopies)) {
      Path file = crashAndDamage(node, "incr.aof");
      damaged.put(file, Files.readAllBytes(file));
    }
    assertThatThrownBy(this::heal).hasMessageContaining("check-aof --fix");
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

  private static Path crashAndDamage(SimNode node, String suffix) throws IOException {
    node.kill();
    try (Stream<Path> files = Files.list(node.disk().directory("node/shard-0/appendonlydir"))) {
      Path file = files.filter(it -> it.toString().endsWith(suffix)).findFirst().orElseThrow();
      byte[] content = Files.readAllBytes(file);
      content[content.length / 2] ^= 1;
      return Files.write(file, content);
    }
  }

  private void start(int copies) {
    cluster =
        new SimCluster(
            network,
            new SimClusterLayout(copies, 1, copies - 1, List.of(DIRECTIVES.split(" ")), 1_000));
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
