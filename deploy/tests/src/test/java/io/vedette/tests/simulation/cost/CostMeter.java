package io.vedette.tests.simulation.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.client.AtomicCommandsMode;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimClusterLayout;
import io.vedette.tests.simulation.server.SimSentinelSettings;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Measures usage patterns in a cluster of three nodes. All links between proxies and nodes have the
 * same delay. Clients and disks take almost no time, so the virtual time counts round trips.
 */
final class CostMeter {
  private static final long ROUND_TRIP_MS = 10;

  private static final long TIMEOUT_MS = 60_000;

  /** The lowest limit that a layout accepts, with which every fsync takes 100 µs. */
  private static final int MAX_DISK_LATENCY_US = 101;

  /** Long enough to remove commit records, and for requests to the replicas to expire. */
  private static final long PERIODIC_WORK_MS = 1_200;

  private final Scheduler scheduler;
  private final SimProcess host;
  private final SimCluster cluster;
  private final MessageCounter messages;

  CostMeter(long seed, String policy, int shards) {
    scheduler = new Scheduler(seed);
    SimNetwork network = SimNetwork.withoutJitter(scheduler);
    host = new SimProcess(network, "clients");
    cluster =
        new SimCluster(
            network,
            new SimClusterLayout(
                3,
                shards,
                2,
                directives(policy),
                MAX_DISK_LATENCY_US,
                SimSentinelSettings.NEW_CLUSTER));
    host.start();
    cluster.proxies().forEach(proxy -> proxy.setAtomicCommands(AtomicCommandsMode.AUTO));
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    assertThat(Stream.of("a", "b", "c").map(key -> cluster.shardOf(key).master()).distinct())
        .hasSize(shards);
    List<SimProcess> servers = new ArrayList<>(cluster.nodes());
    servers.addAll(cluster.proxies());
    servers.forEach(from -> servers.forEach(to -> network.delay(from, to, ROUND_TRIP_MS / 2)));
    messages = new MessageCounter(servers);
    network.setReadListener(messages::onRead);
    try (PatternClients clients = connect()) {
      PatternScript.loadAll(clients.application());
    }
  }

  private PatternClients connect() {
    return new PatternClients(host, cluster.proxies().getFirst().address());
  }

  private static List<String> directives(String policy) {
    List<String> directives = new ArrayList<>();
    directives.addAll(List.of("confirm-writes", policy, "protected-mode", "no"));
    directives.addAll(List.of("appendonly", policy.equals("no") ? "no" : "yes"));
    // Periodic fsyncs and the master's pings depend on time, not on the pattern.
    directives.addAll(
        List.of(
            "appendfsync", "no", "repl-ping-replica-period", "86400", "repl-timeout", "172800"));
    // The delay that counts round trips would make every command a slow one.
    directives.addAll(List.of("slowlog-log-slower-than", "1000000"));
    // Both features start actors, which the simulation does not have.
    directives.addAll(List.of("save", "", "lost-writes-max-bytes", "0"));
    return directives;
  }

  /**
   * Returns the cost of a pattern's second run, because the first one opens connections. The
   * copies' periodic work runs only between patterns: its share would depend on when a pattern
   * starts. Both runs must therefore fit into the second for which replicas acknowledge every
   * batch.
   */
  PatternCost measure(UsagePattern pattern) {
    scheduler.runFor(PERIODIC_WORK_MS);
    cluster.nodes().forEach(node -> node.setTicking(false));
    try (PatternClients clients = connect()) {
      run(pattern, clients);
      return run(pattern, clients);
    } catch (AssertionError e) {
      throw new AssertionError(pattern.name() + ": " + e.getMessage(), e);
    } finally {
      cluster.nodes().forEach(node -> node.setTicking(true));
    }
  }

  private void awaitSilence() {
    long deadlineMs = scheduler.nowMs() + TIMEOUT_MS;
    long before;
    do {
      assertThat(scheduler.nowMs())
          .as("an idle cluster sends only heartbeats")
          .isLessThan(deadlineMs);
      before = messages.count();
      scheduler.runFor(2 * ROUND_TRIP_MS);
    } while (messages.count() > before);
  }

  private PatternCost run(UsagePattern pattern, PatternClients clients) {
    pattern.setup().accept(clients);
    awaitSilence();
    // Each seed meets the heartbeats at other times, which must not change the result.
    scheduler.runFor(scheduler.random().nextLong(ROUND_TRIP_MS));
    long startUs = scheduler.nowUs();
    long messagesBefore = messages.count();
    long fsyncsBefore = fsyncs();
    scheduler.trace(() -> "PATTERN " + pattern.name());
    pattern.action().accept(clients);
    long oneWayTrips =
        (scheduler.nowUs() - startUs) / (ROUND_TRIP_MS * 1000 / 2 + SimNetwork.MIN_LATENCY_US);
    awaitSilence();
    return new PatternCost(
        oneWayTrips / 2.0, messages.count() - messagesBefore, fsyncs() - fsyncsBefore);
  }

  private long fsyncs() {
    return cluster.nodes().stream().mapToLong(node -> node.disk().fsyncs()).sum();
  }
}
