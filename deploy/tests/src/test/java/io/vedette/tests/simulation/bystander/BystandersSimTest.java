package io.vedette.tests.simulation.bystander;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.protocol.topology.Shard;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimClusterLayout;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the bystanders stay active during faults, and that they notice waits and errors. */
@ExtendWith(QuietServerLogs.class)
class BystandersSimTest {
  private static final long TIMEOUT_MS = 30_000;
  private static final long FAULT_MS = 2_000;
  private static final String DIRECTIVES =
      "confirm-writes in-sync appendonly yes save  protected-mode no lost-writes-max-bytes 0";

  private final Scheduler scheduler = new Scheduler(Seeds.one());
  private final SimNetwork network = new SimNetwork(scheduler, 1_000);
  private final SimProcess operator = new SimProcess(network, "operator");
  private final SimCluster cluster =
      new SimCluster(network, new SimClusterLayout(4, 2, List.of(DIRECTIVES.split(" ")), 1_000));
  private final Bystanders bystanders = new Bystanders(cluster);

  @BeforeEach
  void start() {
    operator.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    bystanders.start();
  }

  @Test
  void theClientsOfAnotherShardAreCheckedWhileANodeIsFrozen() {
    cluster.nodes().stream()
        .filter(node -> cluster.topology().shardsOn(node.host()).size() == 1)
        .findFirst()
        .orElseThrow()
        .freeze();
    scheduler.runFor(FAULT_MS);

    bystanders.check();
    assertThat(bystanders.checkedReads()).isGreaterThan(10);
    assertThat(bystanders.checkedWrites()).isGreaterThan(4);
  }

  @Test
  void onlyReadersAreCheckedWhileEveryShardHasLostAReplica() {
    for (Shard shard : cluster.topology().shards()) {
      network.block(cluster.node(shard.master()), cluster.node(shard.replicas().getLast().node()));
    }
    scheduler.runFor(FAULT_MS);

    bystanders.check();
    assertThat(bystanders.checkedReads()).isGreaterThan(10);
    assertThat(bystanders.checkedWrites()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "CLIENT PAUSE 1000 ALL, GET .* has waited",
    "CONFIG SET min-replicas-to-write 9, INCR .* gets NOREPLICAS",
    "RENAME {b}list bystander:{b}old, GET .* gets WRONGTYPE"
  })
  void aWaitOrAnErrorWithoutAnImpairmentIsAViolation(String command, String violation) {
    scheduler.runFor(1_000);
    new SimRespConnection(operator, cluster.shardOf("b").masterCopy().endpoint())
        .call(
            List.of(List.of("RPUSH", "{b}list", "x"), SimRespConnection.command(command)),
            TIMEOUT_MS);
    scheduler.runFor(FAULT_MS);

    assertThatThrownBy(bystanders::finish).hasMessageFindingMatch(violation);
  }

  @Test
  void aRunInWhichNothingCouldBeCheckedFails() {
    cluster.nodes().forEach(node -> network.delay(node, cluster.proxies().getFirst(), 1_000));

    assertThatThrownBy(bystanders::finish).hasMessageContaining("has had a reply checked");
  }
}
