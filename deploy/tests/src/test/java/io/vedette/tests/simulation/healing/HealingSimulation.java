package io.vedette.tests.simulation.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.tests.simulation.SimFaultLog;
import io.vedette.tests.simulation.bystander.Bystanders;
import io.vedette.tests.simulation.recovery.NumberedWrites;
import io.vedette.tests.simulation.recovery.WriteLocator;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.server.SimVerification;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs a script against a cluster that receives writes all the time and has no operator. It checks
 * three invariants throughout, and throws an {@link AssertionError} at the first violation:
 *
 * <ul>
 *   <li>Durability: see {@link AcknowledgedWriteChecker}.
 *   <li>Availability: while the {@link AvailabilityPromise} applies, no outage exceeds its limit.
 *   <li>Redundancy: no replica is excluded without a real failure.
 * </ul>
 *
 * <p>The {@link Bystanders} report at the end of the run.
 */
final class HealingSimulation {
  private static final int MAX_NETWORK_LATENCY_US = 1_000;
  private static final int MAX_WRITE_PAUSE_MS = 300;
  private static final long POLL_US = 10_000;
  private static final long HEALTHY_TIMEOUT_MS = 70_000;

  private final HealingScenario scenario;
  private final Scheduler scheduler;
  private final SimNetwork network;
  private final SimCluster cluster;
  private final SimProcess clients;
  private final SimFaultLog log;
  private final NumberedWrites writes;
  private final FailureInjector failures;
  private final SlownessInjector slowness;
  private final AvailabilityPromise promise;
  private final Bystanders bystanders;
  private final Map<String, AcknowledgedWriteChecker> checkers = new LinkedHashMap<>();

  /** For each shard, the latest time at which the promise did not apply. */
  private final Map<String, Long> promisedSinceMs = new HashMap<>();

  private final Map<String, Long> limitsMs = new HashMap<>();
  private final Map<String, String> loggedShards = new HashMap<>();
  private Topology topology = Topology.none();

  private HealingSimulation(Scheduler scheduler, HealingScenario scenario) {
    this.scenario = scenario;
    this.scheduler = scheduler;
    network = new SimNetwork(scheduler, MAX_NETWORK_LATENCY_US);
    cluster = new SimCluster(network, scenario.layout());
    clients = new SimProcess(network, "clients");
    log = new SimFaultLog(scheduler);
    writes = new NumberedWrites(cluster, clients, MAX_WRITE_PAUSE_MS);
    failures = new FailureInjector(cluster, network, log, this::beforePowerFailure);
    slowness = new SlownessInjector(cluster, clients, writes, log);
    bystanders = new Bystanders(cluster);
    promise = new AvailabilityPromise(scenario, cluster, failures);
  }

  /**
   * Starts a cluster and runs a script. Then it repairs all failures, after which the cluster must
   * become healthy.
   *
   * @param report receives the faults and the changes of the topology
   */
  static void run(
      Scheduler scheduler,
      HealingScenario scenario,
      List<String> report,
      Consumer<HealingSimulation> script) {
    HealingSimulation simulation = new HealingSimulation(scheduler, scenario);
    report.add(scenario.toString());
    try {
      simulation.start();
      script.accept(simulation);
      simulation.repair();
      // An exclusion that the last fault has started may still complete during the check.
      assertThat(new SimVerification(simulation.cluster, simulation.clients).findFault()).isEmpty();
      simulation.repairAndRequireHealthy();
      simulation.bystanders.finish();
    } finally {
      report.addAll(simulation.log.lines());
    }
  }

  HealingScenario scenario() {
    return scenario;
  }

  Scheduler scheduler() {
    return scheduler;
  }

  SimNetwork network() {
    return network;
  }

  SimCluster cluster() {
    return cluster;
  }

  SimProcess clients() {
    return clients;
  }

  NumberedWrites writes() {
    return writes;
  }

  /** Leaves the cluster without any commands from clients. */
  void stopClients() {
    writes.stop();
    bystanders.stop();
  }

  WriteLocator locator() {
    return new WriteLocator(cluster, writes.keys());
  }

  FailureInjector failures() {
    return failures;
  }

  SlownessInjector slowness() {
    return slowness;
  }

  /** The shards of the newest committed topology. */
  List<Shard> shards() {
    return cluster.newestTopologyEver().shards();
  }

  SimNode masterOf(Shard shard) {
    return cluster.node(shard.master());
  }

  List<SimNode> replicasOf(Shard shard) {
    return shard.replicas().stream().map(copy -> cluster.node(copy.node())).toList();
  }

  /** Requires every shard to accept a write in time, whether or not the promise applies. */
  void requireWrites(long timeoutMs) {
    long sinceMs = scheduler.nowMs();
    writes.burst();
    for (Shard shard : shards()) {
      long leftMs = sinceMs + timeoutMs - scheduler.nowMs();
      if (!scheduler.runUntil(() -> writes.lastSuccessMs(shard.name()) >= sinceMs, leftMs)) {
        throw unavailable(shard.name(), timeoutMs);
      }
    }
    log.add("all shards accept writes");
    checkWrites();
  }

  /** Runs until every shard to which the promise applies has accepted a write. */
  void awaitPromisedWrites() {
    long sinceMs = scheduler.nowMs();
    // The availability invariant ends the wait.
    scheduler.runUntil(
        () ->
            shards().stream()
                .filter(promise::appliesTo)
                .allMatch(shard -> writes.lastSuccessMs(shard.name()) >= sinceMs),
        Integer.MAX_VALUE);
    checkWrites();
  }

  void requireNoReportedLoss() {
    for (Shard shard : shards()) {
      if (!shard.dataLoss().isEmpty()) {
        throw new AssertionError("REPORTED_LOSS: " + shard.dataLoss());
      }
    }
  }

  /** Ends all failures and all slowness, and requires every copy to be in sync. */
  void repairAndRequireHealthy() {
    repair();
    failures.reset();
  }

  private void repair() {
    failures.repairAll();
    network.heal();
    requireHealthy();
    requireWrites(AvailabilityPromise.MAX_OUTAGE_MS);
  }

  void requireHealthy() {
    long sinceMs = scheduler.nowMs();
    if (!cluster.awaitHealthy(HEALTHY_TIMEOUT_MS)) {
      throw new AssertionError(
          "NO_RECOVERY: " + cluster.problem(sinceMs).orElseThrow() + "; " + diagnosis());
    }
  }

  private void start() {
    clients.start();
    cluster.startAll();
    requireHealthy();
    bystanders.start();
    writes.start(_ -> {});
    for (Shard shard : shards()) {
      checkers.put(shard.name(), new AcknowledgedWriteChecker(scenario, cluster, writes, shard));
      promisedSinceMs.put(shard.name(), scheduler.nowMs());
    }
    poll();
    scheduler.runFor(scheduler.random().nextInt(500, 2_000));
  }

  private Runnable beforePowerFailure(List<? extends SimProcess> victims) {
    observe();
    List<Runnable> after =
        checkers.values().stream().map(checker -> checker.beforePowerFailure(victims)).toList();
    return () -> after.forEach(Runnable::run);
  }

  private void checkWrites() {
    observe();
    checkers.values().forEach(AcknowledgedWriteChecker::check);
  }

  private void poll() {
    observe();
    scheduler.after(POLL_US, this::poll);
  }

  private void observe() {
    Topology newest = cluster.newestTopologyEver();
    if (newest != topology) {
      topology = newest;
      topology.shards().forEach(this::logChange);
    }
    for (Shard shard : topology.shards()) {
      checkers.get(shard.name()).observe(shard);
      checkRedundancy(shard);
      checkAvailability(shard);
    }
  }

  private void logChange(Shard shard) {
    String state =
        String.format(
            Locale.ROOT,
            "%s has the master %s in epoch %d, and the voters %s%s %s",
            shard.name(),
            shard.master(),
            shard.epoch(),
            shard.voters().nodes(),
            shard.voters().isChanging() ? " -> " + shard.voters().next() : "",
            shard.dataLoss());
    if (!state.equals(loggedShards.put(shard.name(), state))) {
      log.add("  " + state.strip());
    }
  }

  /** Under {@code appendfsync always}, a stalled disk can cost a voter its place. */
  boolean hasDiskFailure() {
    return scenario.isFsyncAlways() && slowness.hasStalledSomeDisks();
  }

  private void checkRedundancy(Shard shard) {
    if (!failures.hasInjected() && !hasDiskFailure() && !shard.voters().outOfSync().isEmpty()) {
      throw new AssertionError(
          String.format(
              Locale.ROOT,
              "EXCLUDED_REPLICA: %s excludes %s, although nothing has failed",
              shard.name(),
              shard.voters().outOfSync()));
    }
  }

  private void checkAvailability(Shard shard) {
    if (!promise.appliesTo(shard)) {
      promisedSinceMs.put(shard.name(), scheduler.nowMs());
    }
    long limitMs = promise.maxOutageMs(shard);
    Long previousLimitMs = limitsMs.put(shard.name(), limitMs);
    if (previousLimitMs != null && limitMs < previousLimitMs) {
      // The wait for missing voters has ended, and the shorter limit counts from now.
      promisedSinceMs.put(shard.name(), scheduler.nowMs());
    }
    long sinceMs =
        Math.max(
            Math.max(promisedSinceMs.get(shard.name()), failures.lastFailureMs()),
            Math.max(
                writes.lastSuccessMs(shard.name()), slowness.lastSlowWriteAcknowledgedMs(shard)));
    long outageMs = scheduler.nowMs() - sinceMs;
    if (outageMs > limitMs) {
      throw unavailable(shard.name(), limitMs);
    }
  }

  private AssertionError unavailable(String shard, long limitMs) {
    return new AssertionError(
        String.format(
            Locale.ROOT,
            "UNAVAILABLE: %s has accepted no write for %d ms; %s",
            shard,
            limitMs,
            diagnosis()));
  }

  private String diagnosis() {
    List<String> problems =
        cluster.sentinels().stream()
            .filter(SimProcess::isAlive)
            .flatMap(sentinel -> sentinel.recoveryReport().problems().stream())
            .distinct()
            .toList();
    return "the sentinels report " + problems + "; last errors: " + writes.lastErrors();
  }
}
