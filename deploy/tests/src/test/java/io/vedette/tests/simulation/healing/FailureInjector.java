package io.vedette.tests.simulation.healing;

import io.vedette.tests.simulation.SimFaultLog;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.server.SimStatefulProcess;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Injects real failures, and remembers which processes they have affected. */
final class FailureInjector {
  /** How long a service manager waits for a shutdown before it kills the process. */
  private static final long STOP_TIMEOUT_MS = 30_000;

  private final SimCluster cluster;
  private final SimNetwork network;
  private final SimFaultLog log;
  private final Function<List<? extends SimProcess>, Runnable> beforePowerFailure;
  private final Map<SimProcess, List<Runnable>> partitionRepairs = new LinkedHashMap<>();
  private final Set<SimProcess> stopping = new HashSet<>();
  private final Set<SimProcess> withOtherDirectory = new HashSet<>();
  private final Set<SimProcess> poweredOff = new HashSet<>();
  private boolean hasInjected;
  private long lastFailureMs;

  /**
   * @param beforePowerFailure gets the victims, and returns the action to run after the failure
   */
  FailureInjector(
      SimCluster cluster,
      SimNetwork network,
      SimFaultLog log,
      Function<List<? extends SimProcess>, Runnable> beforePowerFailure) {
    this.cluster = cluster;
    this.network = network;
    this.log = log;
    this.beforePowerFailure = beforePowerFailure;
  }

  /** Whether a failure has occurred since the cluster was last healthy. */
  boolean hasInjected() {
    return hasInjected;
  }

  long lastFailureMs() {
    return lastFailureMs;
  }

  /** Whether a process runs on its own directory and is not partitioned. */
  boolean isIntact(SimProcess process) {
    return process.isAlive()
        && !stopping.contains(process)
        && !withOtherDirectory.contains(process)
        && !partitionRepairs.containsKey(process);
  }

  boolean hasLostPower(SimProcess process) {
    return poweredOff.contains(process);
  }

  /** Forgets past failures. Call it when the cluster is healthy. */
  void reset() {
    hasInjected = false;
    withOtherDirectory.clear();
    poweredOff.clear();
  }

  void stop(StopMode mode, SimProcess victim) {
    stop(mode, List.of(victim));
  }

  /** Stops processes at once. A shutdown runs the simulation until all of them have exited. */
  void stop(StopMode mode, List<? extends SimProcess> victims) {
    record(mode + " of " + SimProcess.hosts(victims));
    switch (mode) {
      case SHUTDOWN -> shutDown(victims);
      case CRASH -> kill(victims);
      case POWER_FAILURE -> {
        Runnable after = beforePowerFailure.apply(victims);
        victims.forEach(SimProcess::powerOff);
        poweredOff.addAll(victims);
        after.run();
      }
    }
  }

  /** Only nodes have a shutdown procedure that affects their data. */
  private void shutDown(List<? extends SimProcess> victims) {
    List<SimNode> nodes = cluster.nodes().stream().filter(victims::contains).toList();
    kill(victims.stream().filter(victim -> !nodes.contains(victim)).toList());
    stopping.addAll(nodes);
    nodes.forEach(SimNode::terminate);
    if (!network
        .scheduler()
        .runUntil(() -> nodes.stream().noneMatch(SimProcess::isAlive), STOP_TIMEOUT_MS)) {
      throw new AssertionError("NO_SHUTDOWN: not all of " + SimProcess.hosts(nodes) + " exited");
    }
    stopping.clear();
  }

  private static void kill(List<? extends SimProcess> victims) {
    victims.stream().filter(SimProcess::isAlive).forEach(SimProcess::kill);
  }

  /** Starts a process, unless it runs. */
  void start(SimProcess process) {
    if (!process.isAlive()) {
      log.add("start " + process.host());
      process.start();
    }
  }

  /** Empties the directory of a stopped process. */
  void wipe(SimStatefulProcess process) {
    replaceDirectory(process, "an empty one", process::wipeDirectory);
  }

  /** Replaces the directory of a stopped process. */
  void replaceDirectory(SimStatefulProcess process, String description, Runnable replace) {
    record("replace the directory of " + process.host() + " with " + description);
    withOtherDirectory.add(process);
    replace.run();
  }

  /** Separates a process from all others. */
  void partition(SimProcess process) {
    separate(process, cluster.processes());
  }

  /** Separates a node from the other nodes and the proxies, but not from the sentinels. */
  void cutOffDataPort(SimNode node) {
    // The replication links fail first, so that the master has writes that wait for its replicas.
    cutOffFromNodes(node);
    network.scheduler().runFor(network.scheduler().random().nextInt(300));
    separate(node, cluster.proxies());
  }

  /** Separates a node from the other nodes only. */
  void cutOffFromNodes(SimNode node) {
    separate(node, cluster.nodes());
  }

  /** Separates a node from the proxies only. */
  void cutOffFromProxies(SimNode node) {
    separate(node, cluster.proxies());
  }

  private void separate(SimProcess process, List<? extends SimProcess> peers) {
    List<? extends SimProcess> others = peers.stream().filter(peer -> peer != process).toList();
    record("cut " + process.host() + " off from " + SimProcess.hosts(others));
    partitionRepairs
        .computeIfAbsent(process, _ -> new ArrayList<>())
        .add(network.partition(process, others));
  }

  void reconnect(SimProcess process) {
    if (partitionRepairs.containsKey(process)) {
      log.add("reconnect " + process.host());
      partitionRepairs.remove(process).forEach(Runnable::run);
    }
  }

  /** Reconnects and starts every process. */
  void repairAll() {
    cluster.processes().forEach(this::reconnect);
    cluster.processes().forEach(this::start);
  }

  private void record(String failure) {
    hasInjected = true;
    lastFailureMs = network.scheduler().nowMs();
    log.add(failure);
  }
}
