package io.vedette.tests.simulation.recovery;

import io.vedette.protocol.topology.Shard;
import io.vedette.tests.simulation.SimFaultLog;
import io.vedette.tests.simulation.SimSeeds;
import io.vedette.tests.simulation.SimulationAborted;
import io.vedette.tests.simulation.bystander.Bystanders;
import io.vedette.tests.simulation.recovery.WriteLocator.Holder;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimVerification;
import io.vedette.tests.simulation.workload.SimViolation;
import io.vedette.tests.simulation.world.FaultScheduler;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** One run: injects rounds of overlapping faults under load, repairs them and checks the data. */
final class RecoverySimulation {
  private static final int MAX_NETWORK_LATENCY_US = 1_000;
  private static final long TIMEOUT_MS = 30_000;
  private static final long POLL_MS = 50;
  private static final int MAX_WRITE_PAUSE_MS = 600;

  /** How long the operator waits for a failover before running {@code recover}. */
  private static final long RECOVER_AFTER_MS = 5_000;

  private static final int MAX_RECOVER_COMMANDS = 3;

  /**
   * The result of a run.
   *
   * @param fingerprint equal for two runs of the same seed
   */
  record Result(
      long seed,
      RecoveryScenario scenario,
      List<String> faults,
      List<SimViolation> violations,
      long fingerprint) {
    /** Describes the run and how to replay it with the given test. */
    String report(Class<?> test) {
      return SimSeeds.report(test.getSimpleName(), seed, scenario, faults, violations);
    }
  }

  private final long seed;
  private final Scheduler scheduler;
  private final RecoveryScenario scenario;
  private final SimCluster cluster;
  private final SimProcess clients;
  private final SimFaultLog log;
  private final NumberedWrites writes;
  private final WriteLocator locator;
  private final DurabilityChecker checker;
  private final SimOperator operator;
  private final RecoveryFaultInjector faults;
  private final FaultScheduler timing;
  private final List<SimViolation> violations = new ArrayList<>();

  RecoverySimulation(long seed, Function<Scheduler, RecoveryScenario> drawScenario) {
    this.seed = seed;
    scheduler = new Scheduler(seed);
    scenario = drawScenario.apply(scheduler);
    SimNetwork network = new SimNetwork(scheduler, MAX_NETWORK_LATENCY_US);
    cluster = new SimCluster(network, scenario.layout());
    clients = new SimProcess(network, "clients");
    log = new SimFaultLog(scheduler);
    writes = new NumberedWrites(cluster, clients, MAX_WRITE_PAUSE_MS);
    locator = new WriteLocator(cluster, writes.keys());
    checker = new DurabilityChecker(scenario, locator);
    operator = new SimOperator(cluster, clients, checker, log);
    faults = new RecoveryFaultInjector(cluster, network, operator, checker, log);
    timing = new FaultScheduler(network);
  }

  /** Runs the scenario that a seed selects. */
  static Result runRandom(long seed) {
    RecoverySimulation simulation = new RecoverySimulation(seed, RecoveryScenario::draw);
    return simulation.run(simulation::runRounds);
  }

  /** Starts the cluster, runs a script, and turns a failure of either into a violation. */
  Result run(Runnable script) {
    try {
      clients.start();
      cluster.startAll();
      operator.start();
      requireHealthy();
      script.run();
    } catch (SimulationAborted e) {
      violations.add(new SimViolation(e.kind(), e.getMessage()));
      violations.addAll(checker.checkUnhealed());
    } catch (RuntimeException | AssertionError e) {
      String detail = scheduler.nowMs() + " ms: " + SimSeeds.describe(e);
      violations.add(new SimViolation(SimViolation.Kind.EXCEPTION, detail));
    }
    return new Result(seed, scenario, log.lines(), violations, scheduler.fingerprint());
  }

  Scheduler scheduler() {
    return scheduler;
  }

  SimCluster cluster() {
    return cluster;
  }

  SimOperator operator() {
    return operator;
  }

  RecoveryFaultInjector faults() {
    return faults;
  }

  /** Starts the workload. The number of shards must not change afterwards. */
  void startWrites() {
    writes.start(checker::onAcknowledged);
  }

  /** Waits for a healthy cluster that accepts writes, and checks its data. */
  void checkRecovery() {
    requireHealthy();
    log.add("the cluster is healthy");
    violations.addAll(checker.checkHealed());
    if (violations.isEmpty() && !writes.awaitProgress(TIMEOUT_MS)) {
      throw new SimulationAborted(
          SimViolation.Kind.NO_PROGRESS, "writes fail; last errors: " + writes.lastErrors());
    }
  }

  void requireHealthy() {
    awaitHealthy(TIMEOUT_MS)
        .ifPresent(problem -> {
          throw new SimulationAborted(SimViolation.Kind.NO_RECOVERY, problem);
        });
  }

  private void runRounds() {
    Bystanders bystanders = new Bystanders(cluster);
    bystanders.expectBusyMasters(shard -> operator.awaitsSave(shard.masterCopy()));
    bystanders.start();
    startWrites();
    operator.saveRepeatedly(scenario.persistence());
    for (List<RecoveryFault> round : scenario.rounds()) {
      injectAndRepair(round);
      // The loss of one node alone is an ordinary failover, which must not need an operator.
      if (round.size() > 1 && round.contains(RecoveryFault.LOST_NODE)) {
        recoverFromLostNodes(round);
      }
      if (scenario.policy().equals("in-sync")
          && awaitHealthy(TIMEOUT_MS).isPresent()
          && operator.seesExcludedCopyAhead()) {
        operator.recover();
      }
      checkRecovery();
      if (!violations.isEmpty()) {
        return;
      }
      cluster.nodes().forEach(node -> node.setLoadDelayMs(0));
    }
    bystanders.finish();
    checkFinalState();
    new SimVerification(cluster, clients)
        .findFault()
        .ifPresent(it -> violations.add(new SimViolation(SimViolation.Kind.REPLICA_DIFFERS, it)));
  }

  private void injectAndRepair(List<RecoveryFault> round) {
    scheduler.runFor(scheduler.random().nextInt(50, 700));
    faults.backUpDirectories();
    scheduler.runFor(scheduler.random().nextInt(50, 1_000));
    List<Runnable> repairs = new ArrayList<>();
    for (RecoveryFault fault : round) {
      writes.burst();
      scheduler.runFor(scheduler.random().nextInt(8));
      repairs.addAll(faults.inject(fault));
      pause();
    }
    if (round.contains(RecoveryFault.ISOLATED_MASTER) || round.contains(RecoveryFault.HUNG_DISK)) {
      // A gray failure takes longer to detect than a crash.
      scheduler.runFor(scheduler.random().nextInt(1_000, 5_000));
    }
    for (Runnable repair : scheduler.pick(repairs, repairs.size())) {
      pause();
      repair.run();
    }
  }

  /** Most pauses are short, which keeps a run cheap. A few last for several failover timeouts. */
  private void pause() {
    int maxMs = scheduler.pick(List.of(1, 1, 20, 20, 300, 300, 1_500, 1_500, 9_000));
    timing.pause(scheduler.random().nextInt(maxMs));
  }

  /** Adopting a topology, promoting a copy and forgetting others can each take one command. */
  private void recoverFromLostNodes(List<RecoveryFault> round) {
    long loadMs =
        round.contains(RecoveryFault.SLOW_LOADING) ? RecoveryFaultInjector.MAX_LOAD_DELAY_MS : 0;
    for (int i = 0;
        i < MAX_RECOVER_COMMANDS && awaitHealthy(loadMs + RECOVER_AFTER_MS).isPresent();
        i++) {
      operator.recover();
    }
  }

  /** Returns the problem that remains at the timeout, if any. */
  private Optional<String> awaitHealthy(long timeoutMs) {
    long sinceMs = scheduler.nowMs();
    Optional<String> problem;
    do {
      scheduler.runFor(POLL_MS);
      List<String> leaving = operator.leavingNodes();
      problem =
          leaving.isEmpty() ? cluster.problem(sinceMs) : Optional.of(leaving + " cannot leave");
    } while (problem.isPresent() && scheduler.nowMs() - sinceMs < timeoutMs);
    return problem;
  }

  private void checkFinalState() {
    writes.stop();
    if (!scheduler.runUntil(() -> findDifferentReplica().isEmpty(), TIMEOUT_MS)) {
      String detail = findDifferentReplica().orElseThrow() + " differs from its master";
      violations.add(new SimViolation(SimViolation.Kind.REPLICA_DIFFERS, detail));
    }
    requireHealthy();
    violations.addAll(checker.checkHealed());
  }

  private Optional<Holder> findDifferentReplica() {
    for (Shard shard : cluster.topology().shards()) {
      Holder master = new Holder(cluster.node(shard.master()), shard.name());
      for (Holder copy : locator.copiesOf(shard)) {
        if (!locator.lists(copy).equals(locator.lists(master))) {
          return Optional.of(copy);
        }
      }
    }
    return Optional.empty();
  }
}
