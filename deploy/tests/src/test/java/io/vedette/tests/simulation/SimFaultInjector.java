package io.vedette.tests.simulation;

import static io.vedette.tests.simulation.world.SimProcess.hosts;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.tests.simulation.bystander.Bystanders;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimClusterLayout;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.server.SimProxy;
import io.vedette.tests.simulation.server.SimSentinel;
import io.vedette.tests.simulation.workload.SimClients;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.workload.SimViolation;
import io.vedette.tests.simulation.world.FaultScheduler;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Injects one fault at a time and repairs it. Nodes crash only while all replicas are in sync, so
 * that only a power loss takes a majority of a shard's copies.
 */
final class SimFaultInjector {
  private static final long DAY_MS = 24 * 60 * 60 * 1000L;
  private static final long RECOVERY_TIMEOUT_MS = 30_000;
  private static final int MIN_SHARDS = 2;
  private static final int MAX_SHARDS = 4;

  private final Scenario scenario;
  private final SimCluster cluster;
  private final SimClients operator;
  private final AvailabilityProbe probe;
  private final Bystanders bystanders;
  private final Scheduler scheduler;
  private final SimNetwork network;
  private final SimFaultLog log;
  private final FaultScheduler timing;
  private final AimedFaults aimed;
  private final Set<SimNode> slowDisks = new HashSet<>();
  private boolean isLossless = true;
  private boolean areClocksJumping;

  SimFaultInjector(
      Scenario scenario,
      SimCluster cluster,
      SimClients operator,
      AvailabilityProbe probe,
      Bystanders bystanders) {
    this.scenario = scenario;
    this.cluster = cluster;
    this.operator = operator;
    this.probe = probe;
    this.bystanders = bystanders;
    this.scheduler = operator.scheduler();
    this.network = operator.network();
    this.log = new SimFaultLog(scheduler);
    this.timing = new FaultScheduler(network);
    this.aimed = new AimedFaults(scenario, cluster, timing, log);
  }

  /** Whether the policy promises that the faults so far lose no acknowledged write. */
  boolean isLossless() {
    return isLossless && (scenario.confirmsOnDisk() || !aimed.hasLostAllPower());
  }

  /** The injected faults with their virtual times. */
  SimFaultLog log() {
    return log;
  }

  void inject(SimFault fault) {
    switch (fault) {
      case NONE -> runBetween(100, 500);
      case AIMED -> injectAimed();
      case CRASH -> crash();
      case LOST_TAIL -> loseTail();
      case FROZEN_REPLICAS -> freezeReplicas();
      case HANDOVER -> handOver();
      case POWER_LOSS -> losePower();
      case ZONE_LOSS -> loseZone();
      case PARTITION -> partition();
      case BROKEN_CONNECTIONS -> breakConnections();
      case SLOW_NETWORK -> slowDownNetwork();
      case RESHARD -> reshard();
      case REFUSED_WRITES -> refuseWrites();
      case PAUSED_SHARD -> pauseShard();
      case HUNG_DISK -> hangDisk();
      case REPLACED_NODE -> replaceNode();
      case FROZEN_NODE -> freezeNode();
      case FROZEN_PROXY -> freezeProxy();
      case KILLED_PROXY -> killAndRestart(scheduler.pick(cluster.proxies()));
      case KILLED_SENTINEL -> killAndRestart(scheduler.pick(cluster.sentinels()));
      case CLOCK_JUMP -> {
        areClocksJumping = true;
        jumpClocks();
      }
    }
    if (fault != SimFault.AIMED) {
      runBetween(20, 300);
    }
  }

  private void injectAimed() {
    awaitHealthy();
    isLossless &= scenario.confirmsWrites();
    aimed.runRound();
  }

  private void crash() {
    awaitHealthy();
    stopNode(scheduler.pick(cluster.nodes()));
    runBetween(10, 1_200);
    restartAll();
  }

  private void loseTail() {
    awaitHealthy();
    SimNode master = cluster.node(randomShard().master());
    List<SimNode> others = cluster.nodes().stream().filter(node -> node != master).toList();
    List<SimNode> cutOff = scheduler.pick(others, others.size() - scheduler.random().nextInt(2));
    note("cut " + master.host() + " off from " + hosts(cutOff));
    cutOff.forEach(node -> network.block(master, node));
    if (scheduler.random().nextBoolean()) {
      network.reset(socket -> socket.owner() == master && cutOff.contains(socket.remote()));
    }
    runBetween(5, 400);
    stopNode(master);
    network.heal();
    runBetween(10, 1_200);
    restartAll();
  }

  private void stopNode(SimNode node) {
    isLossless &= scenario.confirmsWrites();
    if (scheduler.random().nextInt(3) == 0) {
      note("power off " + node.host());
      node.powerOff();
    } else {
      note("kill " + node.host());
      node.kill();
    }
  }

  private void losePower() {
    awaitHealthy();
    isLossless &= scenario.confirmsOnDisk();
    List<? extends SimProcess> victims =
        scheduler.random().nextInt(4) == 0
            ? scheduler.pick(cluster.nodes(), cluster.nodes().size() - 1)
            : cluster.processes();
    note("power off " + hosts(victims));
    victims.forEach(SimProcess::powerOff);
    runBetween(10, 300);
    restartAll();
  }

  /** Every shard must have a master in another zone before the zone returns. */
  private void loseZone() {
    boolean isStable = awaitStable();
    isLossless &= scenario.confirmsWrites();
    String zone = randomShard().masterCopy().zone();
    List<SimProcess> victims =
        cluster.processes().stream()
            .filter(it -> SimClusterLayout.zoneOf(it.host()).equals(zone))
            .toList();
    if (scheduler.random().nextBoolean()) {
      note("power off " + hosts(victims));
      victims.forEach(SimProcess::powerOff);
    } else {
      note("isolate " + hosts(victims));
      for (SimProcess other : cluster.processes()) {
        if (!victims.contains(other)) {
          network.partition(other, victims);
        }
      }
    }
    // A new shard that has no replicas yet cannot fail over.
    if (isStable && !scheduler.runUntil(() -> !hasMasterIn(zone), RECOVERY_TIMEOUT_MS)) {
      throw new SimulationAborted(SimViolation.Kind.NO_RECOVERY, "a master is still in " + zone);
    }
    runBetween(10, 400);
    healNetwork();
    restartAll();
  }

  private boolean hasMasterIn(String zone) {
    return cluster.topology().shards().stream()
        .anyMatch(shard -> shard.masterCopy().zone().equals(zone));
  }

  private void killAndRestart(SimProcess process) {
    note("kill " + process.host());
    process.kill();
    runBetween(10, 600);
    restartAll();
  }

  private void restartAll() {
    if (areClocksJumping) {
      jumpClocks();
    }
    for (SimProcess process : scheduler.pick(cluster.processes(), cluster.processes().size())) {
      if (!process.isAlive()) {
        note("start " + process.host());
        process.start();
        runBetween(0, 60);
      }
    }
  }

  private void jumpClocks() {
    List<SimProcess> all = cluster.processes();
    List<SimProcess> jumping = scheduler.random().nextBoolean() ? all : scheduler.pick(all, 3);
    int days = scheduler.random().nextInt(2, 40);
    note("advance the clock by " + days + " days on " + hosts(jumping));
    jumping.forEach(process -> process.advanceWallClock(days * DAY_MS));
  }

  private void handOver() {
    String shard = randomShard().name();
    note("hand over " + shard);
    scheduler.pick(cluster.sentinels()).requestFailover(shard);
    runBetween(0, 200);
  }

  private void reshard() {
    awaitHealthy();
    scheduler.runUntil(() -> cluster.topology().moves().isEmpty(), RECOVERY_TIMEOUT_MS);
    int now = cluster.topology().shards().size();
    boolean grows = now == MIN_SHARDS || now < MAX_SHARDS && scheduler.random().nextBoolean();
    int wanted = grows ? now + 1 : now - 1;
    SimSentinel sentinel = scheduler.pick(cluster.sentinels());
    boolean isAccepted = scheduler.runUntil(() -> sentinel.requestReshard(wanted), 2_000);
    note((isAccepted ? "reshard to " : "refused: reshard to ") + wanted);
    runBetween(0, 1_000);
  }

  private void partition() {
    isLossless &= scenario.confirmsWrites();
    List<SimProcess> servers = new ArrayList<>(cluster.nodes());
    servers.addAll(cluster.proxies());
    SimProcess victim = scheduler.pick(servers);
    List<SimProcess> others = cluster.processes().stream().filter(p -> p != victim).toList();
    List<SimProcess> unreachable =
        scheduler.random().nextBoolean()
            ? others
            : scheduler.pick(others, scheduler.random().nextInt(1, others.size()));
    int directions = scheduler.random().nextInt(4);
    note("partition " + victim.host() + " from " + hosts(unreachable));
    for (SimProcess other : unreachable) {
      if (directions != 0) {
        network.block(victim, other);
      }
      if (directions != 1) {
        network.block(other, victim);
      }
    }
    runBetween(50, 1_500);
    healNetwork();
  }

  private void breakConnections() {
    note("reset connections");
    for (int round = scheduler.random().nextInt(1, 8); round > 0; round--) {
      network.reset(_ -> scheduler.random().nextInt(6) == 0);
      runBetween(1, 100);
    }
  }

  /** The delays stay far below the failure detection timeout, so they cause no failover. */
  private void slowDownNetwork() {
    note("slow down the network");
    for (int i = 0; i < 16; i++) {
      List<SimProcess> ends = scheduler.pick(cluster.processes(), 2);
      network.delay(ends.get(0), ends.get(1), scheduler.random().nextInt(5, 60));
    }
    runBetween(200, 1_000);
    healNetwork();
  }

  private void healNetwork() {
    note("heal the network");
    network.heal();
  }

  private void refuseWrites() {
    awaitHealthy();
    Endpoint master = randomShard().masterCopy().endpoint();
    bystanders.whileWritesAreRefused(master.host(), () -> refuseWrites(master));
  }

  private void refuseWrites(Endpoint master) {
    for (int round = scheduler.random().nextInt(1, 6); round > 0; round--) {
      administer(master, "CONFIG SET min-replicas-to-write 9");
      runBetween(5, 200);
      administer(master, "CONFIG SET min-replicas-to-write 0");
      runBetween(5, 50);
    }
  }

  private void pauseShard() {
    boolean isStable = awaitStable();
    Shard shard = randomShard();
    bystanders.whileWritesArePaused(shard, () -> pauseShard(shard, isStable));
  }

  private void pauseShard(Shard shard, boolean isStable) {
    Endpoint master = shard.masterCopy().endpoint();
    administer(master, "CLIENT PAUSE 10000 WRITE");
    runBetween(50, 600);
    if (isStable) {
      cluster.proxies().forEach(proxy -> probe.checkUnrelatedKeys(proxy, Set.of(shard.name())));
    }
    administer(master, "CLIENT UNPAUSE");
  }

  private void hangDisk() {
    awaitHealthy();
    isLossless &= scenario.confirmsWrites();
    SimNode master = cluster.node(randomShard().master());
    // A node whose disk has hung cannot become master for a while, so leave one node per shard that
    // can.
    if (!slowDisks.contains(master) && slowDisks.size() == scenario.replicas()) {
      return;
    }
    slowDisks.add(master);
    note("hang the disk of " + master.host());
    if (scheduler.random().nextBoolean()) {
      master.hangDiskSuddenly();
    } else {
      master.setDiskHung(true);
    }
    runBetween(3_000, 5_000);
    note("repair the disk of " + master.host());
    master.setDiskHung(false);
  }

  /** Both nodes are in one zone, so that the cluster still survives the loss of a zone. */
  private void replaceNode() {
    awaitHealthy();
    SimNode joining = cluster.addNode();
    String zone = SimClusterLayout.zoneOf(joining.host());
    SimNode leaving =
        cluster.nodes().stream()
            .filter(node -> SimClusterLayout.zoneOf(node.host()).equals(zone))
            .findFirst()
            .orElseThrow();
    note("replace " + leaving.host() + " with " + joining.host());
    joining.start();
    SimSentinel sentinel = scheduler.pick(cluster.sentinels());
    if (!scheduler.runUntil(() -> cluster.requestLeave(sentinel, leaving), RECOVERY_TIMEOUT_MS)
        || !scheduler.runUntil(
            () -> cluster.topology().shardsOn(leaving.host()).isEmpty(), RECOVERY_TIMEOUT_MS)) {
      throw new SimulationAborted(SimViolation.Kind.NO_RECOVERY, leaving.host() + " cannot leave");
    }
    // A real node exits at its next announcement.
    runBetween(10, 1_000);
    note(leaving.host() + " has left");
    leaving.kill();
    cluster.removeNode(leaving);
  }

  private void freezeNode() {
    isLossless &= scenario.confirmsWrites();
    SimNode node = scheduler.pick(cluster.nodes());
    note("freeze " + node.host());
    node.freeze();
    runBetween(50, 1_500);
    note("thaw " + node.host());
    node.thaw();
  }

  private void freezeReplicas() {
    isLossless &= scenario.confirmsWrites();
    List<SimNode> nodes =
        randomShard().replicas().stream().map(it -> cluster.node(it.node())).toList();
    note("freeze " + hosts(nodes));
    nodes.forEach(SimNode::freeze);
    runBetween(400, 2_000);
    note("thaw " + hosts(nodes));
    nodes.forEach(SimNode::thaw);
  }

  private void freezeProxy() {
    boolean isStable = awaitStable();
    List<SimProxy> proxies = scheduler.pick(cluster.proxies(), 2);
    note("freeze " + proxies.get(0).host());
    proxies.get(0).freeze();
    runBetween(50, 1_000);
    if (isStable) {
      probe.checkUnrelatedKeys(proxies.get(1), Set.of());
      probe.checkLocksEnd(proxies.get(1));
    }
    note("thaw " + proxies.get(0).host());
    proxies.get(0).thaw();
  }

  /**
   * Sends a command to a copy. It is retried because a demoted master closes its connections. If a
   * reshard has removed the copy, the node's configuration is changed through another copy.
   */
  private void administer(Endpoint copy, String command) {
    note(copy + " " + command);
    List<Endpoint> ports = new ArrayList<>(List.of(copy, copy));
    for (Shard shard : cluster.topology().shardsOn(copy.host())) {
      ports.add(shard.copy(copy.host()).orElseThrow().endpoint());
    }
    for (Endpoint port : ports) {
      SimRespConnection connection = new SimRespConnection(operator, port);
      Optional<List<Reply>> replies =
          connection.call(List.of(SimRespConnection.command(command)), RECOVERY_TIMEOUT_MS);
      connection.close();
      if (replies.isPresent() && replies.get().getFirst().is("OK")) {
        return;
      }
    }
  }

  private void awaitHealthy() {
    if (!cluster.awaitHealthy(RECOVERY_TIMEOUT_MS)) {
      throw new SimulationAborted(
          SimViolation.Kind.NO_RECOVERY, cluster.problem(scheduler.nowMs() - 1_000).orElse(""));
    }
  }

  /** Waits for a healthy cluster. Returns whether no slot migration can delay commands. */
  private boolean awaitStable() {
    awaitHealthy();
    return cluster.topology().moves().isEmpty();
  }

  private Shard randomShard() {
    return scheduler.pick(cluster.topology().shards());
  }

  private void runBetween(int minMs, int maxMs) {
    scheduler.runFor(minMs);
    timing.pause(scheduler.random().nextInt(maxMs - minMs));
  }

  private void note(String event) {
    log.add(event);
  }
}
