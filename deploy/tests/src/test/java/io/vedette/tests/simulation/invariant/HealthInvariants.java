package io.vedette.tests.simulation.invariant;

import static io.vedette.tests.simulation.invariant.ClusterInvariants.require;

import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimProxy;
import io.vedette.tests.simulation.server.SimSentinel;
import io.vedette.tests.simulation.workload.SimClients;
import io.vedette.tests.simulation.world.SimNetwork;
import java.util.List;

/** Checks that the sentinels report what the clients get. */
public final class HealthInvariants {
  private static final long PERIOD_US = 250_000;
  private static final long MAX_UNREPORTED_MS = 5_000;

  /** A report needs this time to travel from a proxy's event loop to a sentinel. */
  private static final long REPORT_MS = 1_500;

  private final SimCluster cluster;
  private final SimNetwork network;
  private final SimClients clients;

  public HealthInvariants(SimCluster cluster, SimClients clients) {
    this.cluster = cluster;
    this.clients = clients;
    network = cluster.network();
  }

  /** Checks the clients from now on. */
  public void poll() {
    long nowMs = network.scheduler().nowMs();
    for (SimProxy proxy : cluster.proxies()) {
      long sinceMs = nowMs - MAX_UNREPORTED_MS;
      if (clients.hasFailedSince(proxy.address(), sinceMs)
          && network.lastImpairedMs(clients, proxy) < sinceMs) {
        cluster.sentinels().stream()
            .filter(it -> network.lastImpairedMs(proxy, it) < nowMs - REPORT_MS)
            .forEach(it -> requireReport(it, proxy));
      }
    }
    network.scheduler().after(PERIOD_US, this::poll);
  }

  private static void requireReport(SimSentinel sentinel, SimProxy proxy) {
    List<Problem> problems = sentinel.problems();
    require(
        problems.stream().anyMatch(it -> it.code() == ProblemCode.COMMANDS_FAILING),
        "a client of %s has not been served for %s ms, but %s reports %s",
        proxy.host(),
        MAX_UNREPORTED_MS,
        sentinel.host(),
        Problem.sentences(problems));
  }

  /** Requires that no sentinel blames the cluster for its clients' own errors and waits. */
  public void requireCalm() {
    for (SimSentinel sentinel : cluster.sentinels()) {
      List<Problem> problems = sentinel.problems();
      require(
          problems.stream().noneMatch(it -> it.code() == ProblemCode.COMMANDS_FAILING),
          "%s reports %s in a calm cluster",
          sentinel.host(),
          Problem.sentences(problems));
    }
  }
}
