package io.vedette.tests.simulation.server;

import static io.vedette.tests.simulation.workload.SimRespConnection.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests a shard copy that has missed the topologies before the one that removes it. */
@ExtendWith(QuietServerLogs.class)
class RemovedCopySimTest {
  private static final long TIMEOUT_MS = 30_000;

  private final Scheduler scheduler = new Scheduler(Seeds.one());
  private final SimNetwork network = new SimNetwork(scheduler, 500);
  private final SimProcess host = new SimProcess(network, "clients");
  private SimCluster cluster;
  private Topology topology;
  private Shard shard;
  private SimNode master;

  @BeforeEach
  void start() {
    String directives = "appendonly yes protected-mode no confirm-writes majority";
    cluster =
        new SimCluster(network, new SimClusterLayout(3, 2, List.of(directives.split(" ")), 1_000));
    host.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    scheduler.runFor(1_000);
    topology = cluster.topology();
    shard = cluster.shardOf("a");
    master = cluster.node(shard.master());
  }

  @Test
  void aRemovedMasterRefusesItsHeldReplies() {
    shard.replicas().forEach(copy -> cluster.node(copy.node()).freeze());
    List<Reply> replies = write();
    assertThat(replies).isEmpty();

    SimNode successor = cluster.node(shard.replicas().getFirst().node());
    Shard next = shard.withMaster(successor.host(), successor.incarnation(), nextVersion().epoch());
    deliver(topology.with(next.withoutCopy(master.host())).at(nextVersion()));

    assertThat(replies)
        .singleElement()
        .extracting(Reply::text)
        .asString()
        .contains("not confirmed before this copy stopped");
  }

  /** Another copy may have continued that history, with other commands at the same offsets. */
  @Test
  void aRestartedCopyOfARemovedShardDoesNotContinueTheHistoryOfItsFiles() {
    assertThat(write()).containsExactly(new Reply.Text("OK"));
    cluster.sentinels().forEach(SimProcess::kill);
    master.kill();
    master.start();
    deliver(topology);
    assertThat(scheduler.runUntil(() -> !master.isLoading(), TIMEOUT_MS)).isTrue();
    Replication replication = master.replication(shard.name());
    assertThat(replication.awaitsRole()).isTrue();
    String loadedId = replication.history().id();

    Shard remaining = cluster.shardOf("b").withSlots(SlotSet.even(0, 1));
    deliver(topology.withShards(List.of(remaining)).at(nextVersion()));

    assertThat(replication.history().id()).isNotEqualTo(loadedId);
    assertThat(replication.offset()).isZero();
  }

  /** Returns the list that receives the reply. */
  private List<Reply> write() {
    List<Reply> replies = new ArrayList<>();
    new SimRespConnection(host, shard.masterCopy().endpoint())
        .send(List.of(command("SET a 1")), replies::addAll);
    scheduler.runFor(20);
    return replies;
  }

  private TopologyVersion nextVersion() {
    return new TopologyVersion(topology.version().epoch() + 1, 1);
  }

  private void deliver(Topology update) {
    TopologyUpdate message =
        new TopologyUpdate(cluster.sentinels().getFirst().controlAddress(), update);
    master.execute(() -> master.onControlMessage(message));
    scheduler.runFor(20);
  }
}
