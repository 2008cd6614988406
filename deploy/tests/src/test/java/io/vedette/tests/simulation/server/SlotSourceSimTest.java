package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.Shard;
import io.vedette.sentinel.monitor.Members;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a slot migration while copies lag or have failed. */
@ExtendWith(QuietServerLogs.class)
class SlotSourceSimTest {
  private static final long TIMEOUT_MS = 30_000;

  private final Scheduler scheduler = new Scheduler(Seeds.one());
  private final SimNetwork network = new SimNetwork(scheduler, 1_000);
  private final SimProcess host = new SimProcess(network, "clients");
  private SimCluster cluster;
  private SimNode master;
  private SimNode replica;

  /** The second shard will get nodes that are still empty. */
  private void start(String policy) {
    String directives =
        "appendonly yes protected-mode no lost-writes-max-bytes 0 exactly-once no"
            + " confirm-reads no confirm-writes "
            + policy;
    cluster =
        new SimCluster(
            network, new SimClusterLayout(4, 1, 1, List.of(directives.split(" ")), 1_000));
    host.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    scheduler.runFor(Members.JOIN_TIMEOUT_MS);
    Shard source = cluster.topology().shards().getFirst();
    master = cluster.node(source.master());
    replica = cluster.node(source.replicas().getFirst().node());
    assertThat(cluster.sentinels().getFirst().requestReshard(2)).isTrue();
    assertThat(scheduler.stepUntil(() -> !cluster.topology().moves().isEmpty(), TIMEOUT_MS))
        .isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"no", "in-sync"})
  void aTransactionStaysWholeIfOneOfItsKeysMovesBeforeAFailover(String policy) {
    start(policy);
    network.delay(master, replica, 1_500);
    connect()
        .send(
            SimRespConnection.transaction(
                List.of(List.of("SET", "a", "1"), List.of("SET", "b", "1"))),
            _ -> {});
    scheduler.runUntil(this::hasMoved, 1_400);
    master.kill();
    network.heal();
    assertThat(scheduler.runUntil(this::hasMoved, TIMEOUT_MS)).isTrue();
    scheduler.runFor(2_000);
    assertThat(countKeys()).isIn("0", "2");
  }

  @ParameterizedTest
  @CsvSource({
    "no,killed",
    "no,frozen",
    "no,full",
    "in-sync,killed",
    "in-sync,frozen",
    "in-sync,full"
  })
  void aFailedReplicaOfTheSourceDoesNotBlockTheMigration(String policy, String failure) {
    start(policy);
    switch (failure) {
      case "killed" -> replica.kill();
      case "frozen" -> replica.freeze();
      default -> replica.setDiskFull(true);
    }
    connect().send(List.of(List.of("MSET", "a", "1", "b", "1")), _ -> {});
    assertThat(scheduler.runUntil(this::hasMoved, 8_000)).isTrue();
    assertThat(countKeys()).isEqualTo("2");
  }

  @Test
  void aShardThatCannotFailOverDoesNotBlockAMigrationBetweenSlowDisks() {
    String directives = "appendonly yes protected-mode no lost-writes-max-bytes 0";
    cluster =
        new SimCluster(
            network, new SimClusterLayout(6, 3, 1, List.of(directives.split(" ")), 1_000));
    host.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    cluster.nodes().forEach(node -> node.slowDownFsyncs(900));
    host.every(300, () -> connect().send(List.of(List.of("INCR", "a")), _ -> {}));
    scheduler.runFor(3_000);
    assertThat(cluster.sentinels().getFirst().requestReshard(2)).isTrue();
    // The key check before the first migration needs every master.
    assertThat(scheduler.stepUntil(() -> cluster.topology().isMigrating(), TIMEOUT_MS)).isTrue();
    assertThat(cluster.topology().hasMoved()).isFalse();

    Shard lost = cluster.topology().shard("shard-1").orElseThrow();
    lost.copies().forEach(copy -> cluster.node(copy.node()).kill());

    assertThat(scheduler.runUntil(() -> cluster.topology().hasMoved(), TIMEOUT_MS)).isTrue();
  }

  private boolean hasMoved() {
    return !cluster.shardOf("a").equals(cluster.shardOf("b"));
  }

  private String countKeys() {
    return connect()
        .call(List.of(List.of("EXISTS", "a", "b")), TIMEOUT_MS)
        .orElseThrow()
        .getFirst()
        .text();
  }

  private SimRespConnection connect() {
    return new SimRespConnection(host, cluster.proxies().getFirst().address());
  }
}
