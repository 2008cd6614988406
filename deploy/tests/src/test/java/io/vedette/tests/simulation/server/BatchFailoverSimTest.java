package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.SimSeeds;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Kills a master while batches of cross-shard transactions are in flight. */
@ExtendWith(QuietServerLogs.class)
class BatchFailoverSimTest {
  private static final int CLIENTS = 12;
  private static final int ROUNDS = 10;
  private static final long TIMEOUT_MS = 30_000;

  @Test
  void everyClientGetsItsOwnReplies() {
    SimSeeds.all(20).forEach(BatchFailoverSimTest::run);
  }

  private static void run(long seed) {
    Scheduler scheduler = new Scheduler(seed);
    SimNetwork network = new SimNetwork(scheduler, 1_000);
    List<String> directives =
        List.of(
            "confirm-writes",
            "in-sync",
            "save",
            "",
            "protected-mode",
            "no",
            "lost-writes-max-bytes",
            "0");
    SimCluster cluster = new SimCluster(network, new SimClusterLayout(3, 3, directives, 500));
    SimProcess host = new SimProcess(network, "clients");
    host.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    List<Reply> results = new ArrayList<>();
    for (int i = 0; i < CLIENTS; i++) {
      increment(
          new SimRespConnection(host, cluster.proxies().getFirst().address()), ROUNDS, results);
    }
    scheduler.runUntil(() -> results.size() > CLIENTS, TIMEOUT_MS);
    scheduler.runFor(scheduler.random().nextInt(20));
    cluster.node(cluster.shardOf(scheduler.pick(List.of("a", "a", "b"))).master()).kill();
    scheduler.runUntil(() -> results.size() == CLIENTS * ROUNDS, TIMEOUT_MS);
    assertThat(results)
        .as("seed %d", seed)
        .containsExactlyInAnyOrderElementsOf(
            LongStream.rangeClosed(1, CLIENTS * ROUNDS)
                .mapToObj(n -> new Reply.Many(Collections.<Reply>nCopies(3, new Reply.Number(n))))
                .toList());
  }

  /** Increments one counter on each shard, so that the three replies are equal. */
  private static void increment(SimRespConnection client, int rounds, List<Reply> results) {
    if (rounds > 0) {
      client.send(
          Stream.of("MULTI", "INCR a", "INCR b", "INCR c", "EXEC")
              .map(SimRespConnection::command)
              .toList(),
          replies -> {
            results.add(replies.getLast());
            increment(client, rounds - 1, results);
          });
    }
  }
}
