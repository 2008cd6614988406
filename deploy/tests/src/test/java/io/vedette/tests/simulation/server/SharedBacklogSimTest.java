package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.topology.Shard;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import io.vedette.tests.simulation.world.SimSocket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The backlogs of two shards whose copies share three nodes. */
@ExtendWith(QuietServerLogs.class)
class SharedBacklogSimTest {
  private static final long TIMEOUT_MS = 30_000;
  private static final long MIB = 1 << 20;

  // Keys of different shards.
  private static final String COLD = "a";
  private static final String HOT = "b";

  private final Scheduler scheduler = new Scheduler(Seeds.one(1));
  private final SimNetwork network = new SimNetwork(scheduler, 500);
  private final SimProcess host = new SimProcess(network, "client");
  private SimCluster cluster;
  private SimRespConnection client;

  @Test
  void aHotShardTakesTheWholeBudgetFromAColdOne() {
    start();
    write(COLD, 4);
    awaitShrinking();
    assertThat(cluster.nodes()).allMatch(node -> backlogBytes(node, COLD) >= 4 * MIB);

    displaceColdShard();
    for (SimNode node : cluster.nodes()) {
      assertThat(backlogBytes(node, HOT)).isBetween(16 * MIB, 17 * MIB);
      assertThat(copy(node, COLD).log().memoryBytes()).isLessThan(MIB / 4);
    }
  }

  @Test
  void aBusyMasterDoesNotKeepWritesThatItsReplicasHaveApplied() {
    start();
    for (int i = 0; i < 24; i++) {
      write(COLD, 1);
      write(HOT, 1);
      scheduler.runFor(100);
      assertThat(backlogBytes(master(HOT), HOT)).isLessThan(10 * MIB);
    }
  }

  @Test
  void anExplicitSizeAppliesToEachCopy() {
    start("repl-backlog-size", "16mb");
    write(COLD, 4);
    displaceColdShard();
    assertThat(cluster.nodes()).allMatch(node -> backlogBytes(node, COLD) >= 4 * MIB);
  }

  @Test
  void aConfigurationOfAnEarlierReleaseKeepsABacklogForEachCopy() {
    startWith(List.of());
    write(COLD, 4);
    displaceColdShard();
    assertThat(cluster.nodes()).allMatch(node -> backlogBytes(node, COLD) >= 4 * MIB);
  }

  @Test
  void aMasterKeepsTheBacklogForADisconnectedReplica() {
    start();
    SimNode master = master(COLD);
    SimNode replica =
        cluster.nodes().stream()
            .filter(node -> node != master && node != master(HOT))
            .findFirst()
            .orElseThrow();
    long fullResyncs = copy(master, COLD).replicas().fullResyncs();
    replica.freeze();
    network.reset(socket -> socket.owner() == replica);
    write(COLD, 4);
    displaceColdShard();

    replica.thaw();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    awaitShrinking();
    assertThat(copy(master, COLD).replicas().fullResyncs()).isEqualTo(fullResyncs);
    assertThat(backlogBytes(master, COLD)).isLessThan(MIB / 4);
  }

  @Test
  void aMasterKeepsTheBacklogForADisconnectedExternalReplica() {
    start();
    Replication master = copy(master(COLD), COLD);
    long offset = master.offset();
    SimSocket follower =
        network.connect(host, cluster.shardOf(COLD).masterCopy().endpoint(), new Discarding());
    scheduler.runFor(100);
    follower.send(CommandText.of("PSYNC", master.history().id(), Long.toString(offset + 1)));
    scheduler.runFor(500);
    follower.close();
    write(COLD, 4);
    displaceColdShard();
    assertThat(master.log().firstOffset()).isLessThanOrEqualTo(offset);
  }

  @Test
  void aNewMasterKeepsItsBacklogForTheFollowersOfTheOldOne() {
    start();
    write(COLD, 4);
    SimNode old = master(COLD);
    old.freeze();
    assertThat(scheduler.runUntil(() -> master(COLD) != old, TIMEOUT_MS)).isTrue();
    SimNode promoted = master(COLD);
    old.thaw();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    displaceColdShard();
    assertThat(backlogBytes(promoted, COLD)).isGreaterThanOrEqualTo(4 * MIB);

    scheduler.runFor(60_000);
    assertThat(backlogBytes(promoted, COLD)).isLessThan(MIB / 4);
  }

  private void start(String... more) {
    List<String> directives = new ArrayList<>(List.of("repl-backlog-shared", "yes"));
    directives.addAll(List.of(more));
    startWith(directives);
  }

  private void startWith(List<String> backlogDirectives) {
    List<String> directives = new ArrayList<>(backlogDirectives);
    directives.addAll(List.of("confirm-writes", "no", "appendonly", "no", "save", ""));
    directives.addAll(List.of("protected-mode", "no", "lost-writes-max-bytes", "0"));
    cluster = new SimCluster(network, new SimClusterLayout(3, 2, directives, 3_000));
    host.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    assertThat(cluster.shardOf(COLD)).isNotEqualTo(cluster.shardOf(HOT));
    client = new SimRespConnection(host, cluster.proxies().getFirst().address());
  }

  private void displaceColdShard() {
    write(HOT, 17);
    awaitShrinking();
  }

  /** An idle log shrinks at its master's next ping. */
  private void awaitShrinking() {
    scheduler.runFor(21_000);
  }

  private void write(String key, int mebibytes) {
    List<List<String>> sets = Collections.nCopies(64, List.of("SET", key, "v".repeat(8192)));
    for (int i = 0; i < 2 * mebibytes; i++) {
      assertThat(client.call(sets, TIMEOUT_MS).orElseThrow())
          .noneMatch(Reply.Failure.class::isInstance);
    }
  }

  private long backlogBytes(SimNode node, String key) {
    ReplicationLog log = copy(node, key).log();
    return log.offset() - log.firstOffset();
  }

  private Replication copy(SimNode node, String key) {
    return node.replication(cluster.shardOf(key).name());
  }

  private SimNode master(String key) {
    Shard shard = cluster.shardOf(key);
    return cluster.node(shard.master());
  }

  private static final class Discarding implements SimSocket.Handler {
    @Override
    public void onBytes(byte[] bytes) {}

    @Override
    public void onEnd(SimSocket.End end) {}
  }
}
