package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Measures cross-shard transactions in round trips, with a delay on every link between the proxies
 * and the nodes and among the nodes. It prints each result. Key b is on shard 0, and key a on shard
 * 2.
 */
@ExtendWith(QuietServerLogs.class)
class DelayedLinkSimTest {
  private static final long ROUND_TRIP_MS = Long.getLong("link.roundTripMs", 20);
  private static final long TIMEOUT_MS = 60_000;

  /** Allows for the client's own link. */
  private static final double TOLERANCE = 0.5;

  private static final String TRANSFER =
      "redis.call('incr',KEYS[1]) return redis.call('incr',KEYS[2])";

  private final Scheduler scheduler = new Scheduler(1);

  /** Jitter also splits writes at random, which would turn one pipeline into two. */
  private final SimNetwork network = SimNetwork.withoutJitter(scheduler);

  private final SimProcess host = new SimProcess(network, "clients");
  private SimCluster cluster;
  private SimRespConnection client;

  @BeforeEach
  void start() {
    List<String> directives =
        List.of(
            "confirm-writes",
            "in-sync",
            "appendonly",
            "no",
            "save",
            "",
            "protected-mode",
            "no",
            "lost-writes-max-bytes",
            "0");
    cluster = new SimCluster(network, new SimClusterLayout(3, 3, directives, 1_000));
    host.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    assertThat(cluster.shardOf("a").master()).isNotEqualTo(cluster.shardOf("b").master());
    List<SimProcess> hosts = new ArrayList<>(cluster.nodes());
    hosts.addAll(cluster.proxies());
    hosts.forEach(from ->
        hosts.stream()
            .filter(to -> to != from)
            .forEach(to -> network.delay(from, to, ROUND_TRIP_MS / 2)));
    client = connect();
    for (int i = 0; i < 3; i++) {
      client.call(List.of(transfer(i)), TIMEOUT_MS);
      scheduler.runFor(1_000);
    }
  }

  private SimRespConnection connect() {
    return new SimRespConnection(host, cluster.proxies().getFirst().address());
  }

  private static List<String> transfer(int number) {
    return List.of("EVAL", TRANSFER, "2", "{b}" + number, "{a}" + number);
  }

  private double roundTrips(String name, List<List<String>> commands) {
    scheduler.runFor(1_000);
    long startUs = scheduler.nowUs();
    assertThat(client.call(commands, TIMEOUT_MS).orElseThrow())
        .noneMatch(Reply.Failure.class::isInstance);
    return report(name, startUs);
  }

  private double report(String name, long startUs) {
    double count = (scheduler.nowUs() - startUs) / 1000.0 / ROUND_TRIP_MS;
    System.out.printf(Locale.ROOT, "%s: %.1f round trips%n", name, count);
    return count;
  }

  @Test
  void aWriteOnTwoShardsTakesFourRoundTrips() {
    List<List<String>> multi =
        SimRespConnection.transaction(List.of(List.of("INCR", "b"), List.of("INCR", "a")));
    assertThat(roundTrips("MULTI on two shards", multi)).isLessThan(4 + TOLERANCE);
    assertThat(roundTrips("script on two shards", List.of(transfer(0)))).isLessThan(4 + TOLERANCE);

    client.call(List.of(List.of("RPUSH", "{a}large", "x".repeat(100_000))), TIMEOUT_MS);
    assertThat(roundTrips("command on one shard", List.of(List.of("INCR", "a"))))
        .isLessThan(2 + TOLERANCE);
    String push = "redis.call('incr',KEYS[1]) return redis.call('rpush',KEYS[2],1)";
    assertThat(
            roundTrips(
                "script with a large value", List.of(List.of("EVAL", push, "2", "b", "{a}large"))))
        .isLessThan(4 + TOLERANCE);
  }

  @Test
  void pipelinedCrossShardScriptsTakeFourRoundTripsInTotal() {
    List<List<String>> pipeline =
        IntStream.range(0, 20).mapToObj(DelayedLinkSimTest::transfer).toList();
    assertThat(roundTrips("20 pipelined scripts", pipeline)).isLessThan(4 + TOLERANCE);
  }

  @Test
  void aScriptThatLoopsOverManyKeysTakesFewRoundTrips() {
    String loop = "local n=0 for i=1,5000 do n=n+redis.call('incr','{a}'..i) end return n";
    assertThat(
            roundTrips(
                "script that uses 5,000 replies", List.of(List.of("EVAL", loop, "2", "b", "a"))))
        .isLessThan(20);
  }

  @Test
  void transactionsOfDifferentClientsRunConcurrently() {
    SimRespConnection other = connect();
    other.call(List.of(transfer(1)), TIMEOUT_MS);
    scheduler.runFor(1_000);
    other.send(List.of(transfer(1)), _ -> {});
    scheduler.runFor(ROUND_TRIP_MS / 4);
    long startUs = scheduler.nowUs();
    client.call(List.of(transfer(2)), TIMEOUT_MS);
    assertThat(report("script beside another client's", startUs)).isLessThan(4 + TOLERANCE);
  }
}
