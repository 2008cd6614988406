package io.vedette.tests.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.slot.Slots;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.tests.simulation.bystander.Bystanders;
import io.vedette.tests.simulation.invariant.AcknowledgedAppends;
import io.vedette.tests.simulation.invariant.ClusterInvariants;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.server.SimProxy;
import io.vedette.tests.simulation.server.SimSentinel;
import io.vedette.tests.simulation.workload.AppendWorkload;
import io.vedette.tests.simulation.workload.History;
import io.vedette.tests.simulation.workload.QueueWorkload;
import io.vedette.tests.simulation.workload.SessionWorkload;
import io.vedette.tests.simulation.workload.SimClients;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.workload.SimWorkload;
import io.vedette.tests.simulation.workload.TransferWorkload;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * One run in which a {@link PlacementOperator} changes the rules under load. Either faults hit the
 * steps of the change, or one process misses all of them.
 */
final class PlacementSimulation {
  private static final long TIMEOUT_MS = 60_000;

  /** Bounds the absence of a process, because a reshard may have to wait for it. */
  private static final long MAX_ABSENCE_MS = 10_000;

  /** Longer than the timeout of the blocking commands that lost connections leave behind. */
  private static final long QUIET_MS = 300;

  private static final List<KeyPlacement> PLACEMENTS =
      Stream.of("", "app:", "app:*", "app:*,job:,1", "app:a,1*", "app:b:*,job")
          .map(KeyPlacement::parse)
          .toList();

  /** The forms of the keys, with # for a unique name. In the last, the tag overrides any rule. */
  private static final List<String> KEY_FORMS =
      List.of(
          "#", "1#", "job:#", "app:a:#", "app:b:#", "app:#", "x:{app:a:#}", "{job:#}", "app:a:{#}");

  private static final List<SimFault> FAULTS =
      List.of(
          SimFault.CRASH,
          SimFault.LOST_TAIL,
          SimFault.HANDOVER,
          SimFault.POWER_LOSS,
          SimFault.PARTITION,
          SimFault.BROKEN_CONNECTIONS,
          SimFault.SLOW_NETWORK,
          SimFault.FROZEN_NODE,
          SimFault.KILLED_PROXY,
          SimFault.KILLED_SENTINEL);

  private final Scheduler scheduler;
  private final Scenario scenario;
  private final SimNetwork network;
  private final SimCluster cluster;
  private final SimClients clients;
  private final History history;
  private final List<SimWorkload> workloads;
  private final List<String> keys;
  private final SimBackups backups;
  private final SimFaultInjector faults;
  private final SimFaultLog log;
  private final PlacementOperator operator;
  private final NavigableMap<TopologyVersion, Topology> committed = new TreeMap<>();
  private final List<WaitingClients> waiting = new ArrayList<>();

  PlacementSimulation(Scheduler scheduler) {
    this.scheduler = scheduler;
    scenario = drawScenario(scheduler);
    network = new SimNetwork(scheduler, scenario.maxNetworkLatencyUs());
    cluster = new SimCluster(network, scenario.layout());
    clients = new SimClients(network);
    history = new History(scheduler, key -> cluster.shardOf(key).name());
    AppendWorkload appends =
        new AppendWorkload(scheduler, history, true, keys("list", AppendWorkload.KEYS));
    AcknowledgedAppends acknowledged = new AcknowledgedAppends(cluster, clients, () -> true);
    new ClusterInvariants(cluster, acknowledged).start();
    workloads =
        List.of(
            appends,
            acknowledged,
            new QueueWorkload(scheduler, history, keys("queue", 4)),
            new SessionWorkload(scheduler, history, this::connect, keys("session", 4)),
            TransferWorkload.moves(scheduler, history, keys("ring", 5)),
            TransferWorkload.renames(scheduler, history, keys("name", 3)));
    keys = workloads.stream().flatMap(it -> it.keys().stream()).toList();
    backups = new SimBackups(cluster, clients, history, keys);
    AvailabilityProbe probe = new AvailabilityProbe(cluster, clients, appends, history);
    faults = new SimFaultInjector(scenario, cluster, clients, probe, new Bystanders(cluster));
    log = faults.log();
    List<KeyPlacement> placements = scheduler.pick(PLACEMENTS, 3);
    operator = new PlacementOperator(cluster, scheduler, log, placements.get(1), placements.get(2));
    for (SimSentinel sentinel : cluster.sentinels()) {
      sentinel.setInitialPlacement(placements.getFirst());
      sentinel.setCommitListener(this::recordCommit);
    }
  }

  /** Draws a scenario whose policy loses no acknowledged write under its faults. */
  private static Scenario drawScenario(Scheduler scheduler) {
    boolean hasAbsentProcess = scheduler.random().nextInt(5) < 2;
    List<SimFault> faults = scheduler.pick(FAULTS, hasAbsentProcess ? 0 : 2);
    String policy =
        faults.contains(SimFault.POWER_LOSS)
            ? "majority-disk"
            : scheduler.pick(List.of("in-sync", "majority"));
    return new Scenario(
        policy,
        scheduler.random().nextBoolean(),
        "everysec",
        hasAbsentProcess ? 4 : 3,
        scheduler.pick(List.of(1, 2, 3)),
        2,
        scheduler.pick(List.of(200, 1_000, 4_000)),
        scheduler.pick(List.of(500, 3_000)),
        faults);
  }

  private List<String> keys(String prefix, int count) {
    return SimWorkload.keyNames(prefix, count, scheduler.random()).stream()
        .map(name -> scheduler.pick(KEY_FORMS).replace("#", name))
        .toList();
  }

  /** Throws if a guarantee is broken, and adds the run's events to the list. */
  void run(List<String> events) {
    try {
      start();
      if (scenario.faults().isEmpty()) {
        changeRulesWithoutOneProcess();
      } else {
        changeRulesUnderFaults();
      }
      finish();
      checkRuleChanges();
      checkData();
    } finally {
      events.add(scenario.toString());
      events.addAll(log.lines());
    }
  }

  private void start() {
    clients.start();
    cluster.startAll();
    awaitHealthy(() -> true);
    List<List<String>> writes =
        workloads.stream().flatMap(it -> it.initialData().stream()).toList();
    assertThat(connect().call(writes, TIMEOUT_MS).orElseThrow())
        .hasOnlyElementsOfType(Reply.Number.class);
    for (SimProxy proxy : cluster.proxies()) {
      waiting.add(new WaitingClients(clients, proxy.address(), "{app:a:" + proxy.host() + "}"));
      waiting.add(new WaitingClients(clients, proxy.address(), keys(proxy.host(), 1).getFirst()));
    }
    clients.run(cluster.proxies().stream().map(SimProxy::address).toList(), workloads, 2);
    backups.start();
    scheduler.runFor(200);
  }

  /** Injects the first fault around the change of the rules, and the second at any later step. */
  private void changeRulesUnderFaults() {
    operator.start(clients);
    if (scheduler.random().nextInt(4) > 0) {
      scheduler.runUntil(() -> cluster.topology().shards().size() == 1, TIMEOUT_MS);
    }
    for (SimFault fault : scenario.faults()) {
      scheduler.runFor(scheduler.random().nextInt(200));
      faults.inject(fault);
    }
  }

  private void changeRulesWithoutOneProcess() {
    SimProcess absent =
        scheduler.random().nextBoolean()
            ? scheduler.pick(cluster.proxies())
            : scheduler.pick(cluster.nodes());
    Runnable repair = withholdTopologies(absent);
    operator.start(clients);
    scheduler.runUntil(operator::isDone, MAX_ABSENCE_MS);
    scheduler.runFor(scheduler.random().nextInt(300));
    log.add(absent.host() + " returns");
    repair.run();
  }

  /** Returns the action that ends the fault. */
  private Runnable withholdTopologies(SimProcess process) {
    if (process instanceof SimNode && scheduler.random().nextInt(3) == 0) {
      log.add("kill " + process.host());
      process.kill();
      return process::start;
    }
    if (scheduler.random().nextInt(3) == 0) {
      log.add("freeze " + process.host());
      process.freeze();
      return process::thaw;
    }
    log.add("cut " + process.host() + " off from the sentinels");
    return network.partition(process, cluster.sentinels());
  }

  private void finish() {
    awaitHealthy(operator::isDone);
    scheduler.runFor(200);
    int taken = backups.backups().size();
    assertThat(scheduler.runUntil(() -> backups.backups().size() > taken, TIMEOUT_MS))
        .as("a backup succeeds under the new rules")
        .isTrue();
    backups.stop();
    assertThat(clients.finish(TIMEOUT_MS)).as("every client gets its reply").isTrue();
    scheduler.runFor(QUIET_MS);
    awaitHealthy(operator::isDone);
  }

  private void recordCommit(Topology topology) {
    if (committed.putIfAbsent(topology.version(), topology) == null) {
      log.add(
          "topology "
              + topology.version()
              + ": rules ["
              + topology.placement()
              + "], masters "
              + topology.shards().stream().map(Shard::master).toList()
              + ", migrations "
              + topology.moves().stream().map(SlotMove::phase).toList());
    }
  }

  private void checkRuleChanges() {
    Topology before = committed.firstEntry().getValue();
    for (Topology after : committed.values()) {
      if (!after.placement().equals(before.placement())) {
        assertThat(List.of(before, after))
            .as("the topologies around a change of the rules")
            .allMatch(
                it -> it.moves().isEmpty() && it.shards().getFirst().slots().size() == Slots.COUNT);
      }
      before = after;
    }
  }

  private void checkData() {
    waiting.forEach(it -> it.check(connect()));
    FinalState state = new FinalState(cluster, clients, history, keys);
    state.checkTablesEmpty();
    Map<String, List<String>> lists = state.readLists();
    workloads.forEach(workload -> workload.check(lists, true));
    for (Map<String, List<String>> backup : backups.backups()) {
      workloads.forEach(workload -> workload.checkBackup(backup, true));
    }
    state.checkKeysWritable();
    state.checkCopies(lists);
    assertThat(history.violations()).isEmpty();
  }

  private void awaitHealthy(BooleanSupplier condition) {
    long sinceMs = scheduler.nowMs();
    if (!scheduler.runUntil(
        () -> condition.getAsBoolean() && cluster.problem(sinceMs).isEmpty(), TIMEOUT_MS)) {
      throw new AssertionError(cluster.problem(sinceMs).orElse("the change does not finish"));
    }
  }

  private SimRespConnection connect() {
    return new SimRespConnection(clients, scheduler.pick(cluster.proxies()).address());
  }
}
