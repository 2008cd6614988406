package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.Shard;
import io.vedette.runtime.memory.HeapCapacity;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.memory.MemoryKind;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.SimSeeds;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimEventLoop;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs deep pipelines with large values and slow readers through the real handlers, while masters
 * hand over or are killed. Every client must get all its replies, and every buffer must be
 * returned.
 */
@ExtendWith(QuietServerLogs.class)
class BackpressureSimTest {
  private static final int ROUNDS = 2;
  private static final int CLIENTS = 5;
  private static final int MIN_BUFFER_BYTES = 8 * 1024;
  private static final long TIMEOUT_MS = 30_000;
  private static final List<String> DIRECTIVES =
      List.of(
          "confirm-writes",
          "in-sync",
          "confirm-timeout-ms",
          "10000",
          "protected-mode",
          "no",
          "save",
          "",
          "lost-writes-max-bytes",
          "0");
  private static final MemoryBudgets NODE_BUDGETS =
      new MemoryBudgets(new HeapCapacity(128L << 20), 3L << 20, false);
  private static final List<MemoryKind> BUFFERS =
      List.of(MemoryKind.INPUT, MemoryKind.PROXY_INPUT, MemoryKind.READ_AHEAD, MemoryKind.REPLIES);

  @Test
  void everyPipelineIsAnsweredInOrder() {
    SimSeeds.run("BackpressureSimTest", 6, BackpressureSimTest::run);
  }

  @Test
  @Tag("full")
  void theSameSeedGivesTheSameRun() {
    SimSeeds.run(
        "BackpressureSimTest",
        2,
        (first, log) -> {
          Scheduler second = new Scheduler(first.seed());
          run(first, log);
          run(second, log);
          assertThat(second.fingerprint()).isEqualTo(first.fingerprint());
        });
  }

  private static void run(Scheduler scheduler, List<String> log) {
    SimNetwork network = new SimNetwork(scheduler, scheduler.pick(List.of(200, 1_000)));
    SimCluster cluster = new SimCluster(network, new SimClusterLayout(3, 2, DIRECTIVES, 500));
    SimProxy proxy = cluster.proxies().getFirst();
    proxy.setParkMaxBytes(16 << 20);
    proxy.setBudgets(
        new MemoryBudgets(
            new HeapCapacity(128L << 20), scheduler.pick(List.of(8L << 20, 32L << 20)), true));
    cluster.nodes().forEach(node -> node.setBudgets(NODE_BUDGETS));
    cluster.useRealHandlers(MIN_BUFFER_BYTES);
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    SimProcess host = new SimProcess(network, "clients");
    host.start();
    SimEventLoop loop = new SimEventLoop(host, MIN_BUFFER_BYTES);
    List<String> values = storeValues(host, proxy);

    for (int round = 0; round < ROUNDS; round++) {
      List<PipeliningClient> clients = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        clients.add(
            new PipeliningClient(loop, proxy.address(), "client-" + round + "-" + i, values));
      }
      host.startTimer(scheduler.random().nextInt(300), clients.getFirst()::disconnect);
      scheduler.runFor(scheduler.random().nextInt(60));
      replaceMaster(cluster, scheduler, log);
      scheduler.runUntil(() -> clients.stream().allMatch(PipeliningClient::isFinished), TIMEOUT_MS);
      assertThat(clients)
          .as("%s", proxy.ledger())
          .allMatch(PipeliningClient::isFinished, "finished");
      cluster.startAll();
      assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    }
    assertBuffersReturned(scheduler, proxy.ledger());
    cluster.nodes().forEach(node -> assertBuffersReturned(scheduler, node.memory().ledger()));
  }

  /** Stores values below and above the size at which they move off the heap. */
  private static List<String> storeValues(SimProcess host, SimProxy proxy) {
    SimRespConnection connection = new SimRespConnection(host, proxy.address());
    List<String> values = new ArrayList<>();
    for (int key = 0; key < 6; key++) {
      values.add((key + "-abcde").repeat(host.scheduler().random().nextInt(1_000 << key)));
      connection.call(List.of(List.of("SET", "value:" + key, values.getLast())), TIMEOUT_MS);
    }
    return values;
  }

  private static void replaceMaster(SimCluster cluster, Scheduler scheduler, List<String> log) {
    Shard shard = scheduler.pick(cluster.topology().shards());
    if (scheduler.random().nextBoolean()) {
      log.add(scheduler.nowMs() + " ms: kill " + shard.master());
      cluster.node(shard.master()).kill();
    } else {
      log.add(scheduler.nowMs() + " ms: hand over " + shard.name());
      scheduler.pick(cluster.sentinels()).requestFailover(shard.name());
    }
  }

  private static void assertBuffersReturned(Scheduler scheduler, MemoryLedger ledger) {
    assertThat(
            scheduler.runUntil(
                () -> BUFFERS.stream().allMatch(kind -> ledger.bytes(kind) == 0), TIMEOUT_MS))
        .as("buffers are returned: %s", ledger)
        .isTrue();
  }
}
