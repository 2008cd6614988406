package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.Shard;
import io.vedette.sentinel.monitor.Members;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.SimSeeds;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Under a weak policy, a master without working replicas hands over writes that its successor
 * lacks. The random simulations avoid that state, because it may also leave part of a transaction.
 */
@ExtendWith(QuietServerLogs.class)
class MigratedWritesSimTest {
  private static final long TIMEOUT_MS = 30_000;

  /** Long enough for a master to count a replica as missing. */
  private static final int SILENCE_MS = 2_500;

  private static final List<String> KEYS = List.of("a", "b");

  @Test
  void aWriteRunsAtMostOnceIfItsSlotMovesBeforeAFailover() {
    SimSeeds.run("MigratedWritesSimTest", 1, (scheduler, _) -> run(scheduler));
  }

  private static void run(Scheduler scheduler) {
    SimNetwork network = new SimNetwork(scheduler, 1_000);
    String directives =
        "appendonly yes protected-mode no lost-writes-max-bytes 0 exactly-once yes confirm-writes no";
    SimCluster cluster =
        new SimCluster(
            network, new SimClusterLayout(4, 1, 1, List.of(directives.split(" ")), 1_000));
    SimProcess host = new SimProcess(network, "clients");
    host.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    Shard source = cluster.topology().shards().getFirst();
    SimNode master = cluster.node(source.master());
    SimProxy proxy = cluster.proxies().getFirst();
    SimRespConnection writer = new SimRespConnection(host, proxy.address());
    writer
        .call(KEYS.stream().map(key -> List.of("RPUSH", key, "0")).toList(), TIMEOUT_MS)
        .orElseThrow();
    scheduler.runFor(Members.JOIN_TIMEOUT_MS);

    network.block(master, cluster.node(source.replicas().getFirst().node()));
    scheduler.runFor(SILENCE_MS);
    // The replies to the last writes before the handover are still in flight when the master fails.
    network.delay(master, proxy, scheduler.random().nextInt(200, 400));
    assertThat(cluster.sentinels().getFirst().requestReshard(2)).isTrue();
    long endMs = scheduler.nowMs() + TIMEOUT_MS;
    for (int value = 1; cluster.shardOf("a").equals(cluster.shardOf("b")); value++) {
      assertThat(scheduler.nowMs()).as("the time of the handover").isLessThan(endMs);
      for (String key : KEYS) {
        writer.send(List.of(List.of("RPUSH", key, Integer.toString(value))), _ -> {});
      }
      scheduler.runFor(scheduler.random().nextInt(5, 30));
    }
    network.reset(socket -> socket.owner() == master);
    master.kill();
    network.heal();

    for (String key : KEYS) {
      Reply values =
          writer
              .call(List.of(List.of("LRANGE", key, "0", "-1")), TIMEOUT_MS)
              .orElseThrow()
              .getFirst();
      assertThat(SimRespConnection.texts(values)).as(key).isNotEmpty().doesNotHaveDuplicates();
    }
  }
}
