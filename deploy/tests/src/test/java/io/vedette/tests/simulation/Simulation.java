package io.vedette.tests.simulation;

import io.vedette.client.Reply;
import io.vedette.tests.simulation.bystander.Bystanders;
import io.vedette.tests.simulation.invariant.AcknowledgedAppends;
import io.vedette.tests.simulation.invariant.CacheElections;
import io.vedette.tests.simulation.invariant.ClusterInvariants;
import io.vedette.tests.simulation.invariant.HealthInvariants;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimProxy;
import io.vedette.tests.simulation.server.SimSentinel;
import io.vedette.tests.simulation.workload.AppendWorkload;
import io.vedette.tests.simulation.workload.History;
import io.vedette.tests.simulation.workload.PipelineWorkload;
import io.vedette.tests.simulation.workload.QueueWorkload;
import io.vedette.tests.simulation.workload.SessionWorkload;
import io.vedette.tests.simulation.workload.SimClients;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.workload.SimViolation;
import io.vedette.tests.simulation.workload.SimWorkload;
import io.vedette.tests.simulation.workload.TransferWorkload;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** One run: starts a cluster, injects faults under load, heals the cluster and checks it. */
final class Simulation {
  private static final long TIMEOUT_MS = 30_000;
  private static final int FINAL_CROSS_SHARD_COMMITS = 5;

  /**
   * The shortest time limit of exactly-once writes: the default {@code confirm-timeout-ms}, which
   * counts from the last tick before the command.
   */
  private static final long MIN_INDETERMINATE_MS = 1_000 - 100;

  /**
   * The quiet period at the end of a run. It is longer than the timeout of the blocking commands
   * that lost connections leave behind.
   */
  private static final long QUIET_MS = 300;

  /**
   * The result of a run.
   *
   * @param fingerprint equal for two runs of the same seed
   */
  record Result(
      long seed,
      Scenario scenario,
      List<String> faults,
      List<SimViolation> violations,
      int operations,
      int crossShardCommits,
      long durationMs,
      long fingerprint) {
    /** Describes the run and how to replay it. */
    String report() {
      return SimSeeds.report("ClusterSimTest", seed, scenario, faults, violations);
    }
  }

  private final Scheduler scheduler;
  private final Scenario scenario;
  private final SimCluster cluster;
  private final SimClients clients;
  private final History history;
  private final AppendWorkload appends;
  private final AcknowledgedAppends acknowledged;
  private final List<SimWorkload> workloads;
  private final SimFaultInjector faults;
  private final List<String> keys;
  private final SimBackups backups;
  private final boolean takesBackups;
  private final Bystanders bystanders;

  private Simulation(long seed, Function<Scheduler, Scenario> draw) {
    scheduler = new Scheduler(seed);
    scenario = draw.apply(scheduler);
    SimNetwork network = new SimNetwork(scheduler, scenario.maxNetworkLatencyUs());
    cluster = new SimCluster(network, scenario.layout());
    clients = new SimClients(network);
    history = new History(scheduler, key -> cluster.shardOf(key).name());
    appends = new AppendWorkload(scheduler, history, !scenario.probesUnrelatedKeys());
    acknowledged = new AcknowledgedAppends(cluster, clients, this::isLinearizable);
    workloads =
        List.of(
            appends,
            acknowledged,
            new QueueWorkload(scheduler, history),
            new SessionWorkload(scheduler, history, this::connectToAnyProxy),
            new PipelineWorkload(scheduler, history, scenario.isExactlyOnce()),
            TransferWorkload.moves(scheduler, history),
            TransferWorkload.renames(scheduler, history));
    keys = workloads.stream().flatMap(workload -> workload.keys().stream()).toList();
    backups = new SimBackups(cluster, clients, history, keys);
    takesBackups = !scenario.isAimed() || scheduler.random().nextInt(4) == 0;
    AvailabilityProbe probe = new AvailabilityProbe(cluster, clients, appends, history);
    bystanders = new Bystanders(cluster);
    faults = new SimFaultInjector(scenario, cluster, clients, probe, bystanders);
  }

  static Result run(long seed, Function<Scheduler, Scenario> draw) {
    Simulation simulation = new Simulation(seed, draw);
    History history = simulation.history;
    try {
      simulation.start();
      simulation.scenario.faults().forEach(simulation.faults::inject);
      simulation.finish();
      simulation.check();
    } catch (SimulationAborted e) {
      history.report(e.kind(), simulation.scheduler.nowMs() + " ms: " + e.getMessage());
    } catch (RuntimeException | AssertionError e) {
      history.report(
          SimViolation.Kind.EXCEPTION,
          simulation.scheduler.nowMs() + " ms: " + SimSeeds.describe(e));
    }
    return new Result(
        seed,
        simulation.scenario,
        simulation.faults.log().lines(),
        history.violations(),
        history.operations().size(),
        history.crossShardCommits(),
        simulation.scheduler.nowMs(),
        simulation.scheduler.fingerprint());
  }

  private boolean isLinearizable() {
    return scenario.confirmsWrites() && faults.isLossless();
  }

  private SimRespConnection connectToAnyProxy() {
    return new SimRespConnection(clients, scheduler.pick(cluster.proxies()).address());
  }

  private void start() {
    new ClusterInvariants(cluster, acknowledged).start();
    if (!scenario.isAppendOnly()) {
      CacheElections elections = new CacheElections(cluster);
      elections.start();
      history.allowTornTransactions(elections::mayHaveTorn);
    }
    if (scheduler.random().nextInt(4) == 0) {
      faults.log().add("real handlers over bounded sockets");
      cluster.useRealHandlers();
    }
    clients.start();
    cluster.startAll();
    awaitStable();
    writeInitialData();
    if (scenario.isAimed()) {
      acknowledged.startOwnClients();
    } else {
      bystanders.start();
    }
    // Each seed has its own mix. All have appends, whose history is checked most strictly.
    List<SimWorkload> mix =
        new ArrayList<>(scheduler.pick(workloads, scheduler.random().nextInt(workloads.size())));
    mix.addAll(List.of(appends, acknowledged));
    clients.run(
        cluster.proxies().stream().map(SimProxy::address).toList(),
        mix,
        scheduler.random().nextInt(1, scenario.isAimed() ? 3 : 5));
    if (takesBackups) {
      backups.start();
    }
    scheduler.runFor(200);
    HealthInvariants health = new HealthInvariants(cluster, clients);
    health.requireCalm();
    health.poll();
  }

  /** The initial data must survive every fault, whatever the policy of the run is. */
  private void writeInitialData() {
    List<List<String>> commands = new ArrayList<>();
    commands.add(
        List.of("CLIENT", "CONFIRM", scenario.isAppendOnly() ? "majority-disk" : "majority"));
    workloads.forEach(workload -> commands.addAll(workload.initialData()));
    SimRespConnection connection =
        new SimRespConnection(clients, cluster.proxies().getFirst().address());
    List<Reply> replies = connection.call(commands, TIMEOUT_MS).orElseThrow();
    connection.close();
    if (replies.stream().anyMatch(reply -> reply instanceof Reply.Failure)) {
      throw new SimulationAborted(SimViolation.Kind.UNEXPECTED_REPLY, "initial data: " + replies);
    }
  }

  /** Lets the workload continue on the healed cluster, which must commit transactions again. */
  private void finish() {
    awaitStable();
    int wanted = history.crossShardCommits() + FINAL_CROSS_SHARD_COMMITS;
    if (!scheduler.runUntil(() -> history.crossShardCommits() >= wanted, TIMEOUT_MS)) {
      history.report(
          SimViolation.Kind.NO_PROGRESS, history.crossShardCommits() + " cross-shard commits");
    }
    int taken = backups.backups().size();
    if (takesBackups && !scheduler.runUntil(() -> backups.backups().size() > taken, TIMEOUT_MS)) {
      history.report(SimViolation.Kind.NO_PROGRESS, "no backup of the healed cluster succeeds");
    }
    backups.stop();
    acknowledged.stopOwnClients();
    if (!clients.finish(TIMEOUT_MS)) {
      history.report(
          SimViolation.Kind.CLIENT_HANGS,
          history.operations().stream().filter(op -> !op.isComplete()).toList().toString());
    }
    bystanders.finish();
    scheduler.runFor(QUIET_MS);
    awaitStable();
  }

  private void check() {
    FinalState state = new FinalState(cluster, clients, history, keys);
    state.checkTablesEmpty();
    Map<String, List<String>> lists = state.readLists();
    workloads.forEach(workload -> workload.check(lists, faults.isLossless()));
    for (Map<String, List<String>> backup : backups.backups()) {
      workloads.forEach(workload -> workload.checkBackup(backup, faults.isLossless()));
    }
    checkDeterminate();
    state.checkKeysWritable();
    state.checkCopies(lists);
  }

  /**
   * With exactly-once writes, an outcome may be unknown only after a timeout or during a slot
   * migration.
   */
  private void checkDeterminate() {
    if (scenario.isExactlyOnce() && scenario.confirmsWrites() && faults.isLossless()) {
      history.indeterminate().stream()
          .filter(result -> result.endMs() - result.startMs() < MIN_INDETERMINATE_MS)
          .filter(result -> !result.error().contains("during a slot migration"))
          .forEach(
              result -> history.report(SimViolation.Kind.INDETERMINATE_RESULT, result.toString()));
    }
  }

  private void awaitStable() {
    long sinceMs = scheduler.nowMs();
    BooleanSupplier isStable =
        () ->
            cluster.topology().moves().isEmpty()
                && cluster.sentinels().stream().noneMatch(SimSentinel::isReshardRequested)
                && cluster.problem(sinceMs).isEmpty();
    if (!scheduler.runUntil(isStable, TIMEOUT_MS)) {
      throw new SimulationAborted(
          SimViolation.Kind.NO_RECOVERY,
          cluster.problem(sinceMs).orElse("slots still move: " + cluster.topology().moves()));
    }
  }
}
