package io.vedette.tests.simulation.healing;

import io.vedette.protocol.topology.Shard;
import io.vedette.tests.simulation.SimSeeds;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.server.SimSentinel;
import io.vedette.tests.simulation.world.FaultScheduler;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The script that a seed selects: one round of slowness or of overlapping failures. The property
 * {@code sim.faults} restricts the faults.
 */
final class RandomRound {
  private final HealingSimulation simulation;
  private final Scheduler scheduler;
  private final SimCluster cluster;
  private final FailureInjector failures;
  private final SlownessInjector slowness;
  private final FaultScheduler timing;

  /** The repairs that have not run yet. */
  private final List<Runnable> repairs = new ArrayList<>();

  private boolean hasEmptiedSentinel;

  private RandomRound(HealingSimulation simulation) {
    this.simulation = simulation;
    this.scheduler = simulation.scheduler();
    this.cluster = simulation.cluster();
    this.failures = simulation.failures();
    this.slowness = simulation.slowness();
    this.timing = new FaultScheduler(simulation.network());
  }

  static void run(HealingSimulation simulation) {
    new RandomRound(simulation).run();
  }

  private void run() {
    List<String> names = new ArrayList<>(Stream.of(HealingFault.values()).map(Enum::name).toList());
    // These failures cause elections, so they are drawn more often.
    Stream.of(HealingFault.STOPPED_NODE, HealingFault.STOPPED_MASTER, HealingFault.STOPPED_CLUSTER)
        .forEach(fault -> names.addAll(List.of(fault.name(), fault.name())));
    List<HealingFault> all =
        SimSeeds.choices("sim.faults", names).stream().map(HealingFault::valueOf).toList();
    if (scheduler.pick(all).isFailure()) {
      runFailures(draw(all.stream().filter(HealingFault::isFailure).toList(), between(1, 4)));
    } else {
      runSlowness(draw(all.stream().filter(it -> !it.isFailure()).toList(), between(1, 2)));
    }
  }

  private List<HealingFault> draw(List<HealingFault> choices, int count) {
    return Stream.generate(() -> scheduler.pick(choices)).limit(count).toList();
  }

  /** A crash of the master directly after the slowness must be an ordinary failover. */
  private void runSlowness(List<HealingFault> faults) {
    // Lossy links come first, and remain during the other fault.
    faults.stream().sorted(Comparator.naturalOrder()).forEach(this::inject);
    if (simulation.hasDiskFailure()) {
      simulation.requireHealthy();
    }
    SimNode master = anyMaster();
    failures.stop(StopMode.CRASH, master);
    if (!simulation.scenario().toleratesOneFailure()) {
      failures.start(master);
    }
    simulation.requireWrites(AvailabilityPromise.MAX_OUTAGE_MS);
    simulation.requireNoReportedLoss();
  }

  private void runFailures(List<HealingFault> faults) {
    for (HealingFault fault : faults) {
      simulation.writes().burst();
      scheduler.runFor(between(0, 7));
      inject(fault);
      pause();
      repairSome(3);
    }
    repairSome(2);
    // The remaining hosts stay away for as long as the cluster could wait for them.
    simulation.awaitPromisedWrites();
    if (!repairs.isEmpty()) {
      scheduler.runFor(scheduler.pick(List.of(0, 0, 2_000, 8_000, 40_000)));
      simulation.awaitPromisedWrites();
    }
  }

  /** Runs each open repair with a probability of one in {@code odds}. */
  private void repairSome(int odds) {
    for (Runnable repair : scheduler.pick(repairs, repairs.size())) {
      if (scheduler.random().nextInt(odds) == 0) {
        repairs.remove(repair);
        repair.run();
        pause();
      }
    }
  }

  /** Most pauses are short. A few are long enough for the exclusion of a dead voter. */
  private void pause() {
    timing.pause(between(0, scheduler.pick(List.of(1, 20, 300, 1_500, 1_500, 9_000))));
  }

  private void inject(HealingFault fault) {
    switch (fault) {
      case LOSSY_LINKS -> {
        slowness.degradeLinks(
            scheduler.random().nextBoolean() ? cluster.nodes() : cluster.processes(),
            scheduler.pick(List.of(20, 80, 80)),
            scheduler.pick(List.of(0.005, 0.02, 0.02)));
        scheduler.runFor(between(3_000, 20_000));
      }
      case LARGE_VALUES -> {
        slowness.limitBandwidth(anyBandwidth());
        slowness.writeLargeValues(anyShard(), between(1, 6));
      }
      case SLOW_COMMAND -> slowness.runSlowWrite(anyShard(), between(300, 5_000));
      case CPU_STALLS -> slowness.stall(someOf(cluster.processes()), between(2_000, 10_000));
      case OVERLOAD -> slowness.overload(someOf(cluster.nodes()), between(2_000, 10_000));
      case SLOW_FSYNC -> slowness.stallFsyncs(someOf(cluster.nodes()), between(600, 8_000));
      case FULL_SYNC -> forceFullSync();
      case FIRST_SYNC -> {
        slowness.writeLargeValues(anyShard(), between(1, 6));
        slowness.replaceNode(scheduler.pick(cluster.nodes()), anyBandwidth());
        simulation.requireHealthy();
      }
      case STOPPED_NODE -> stop(List.of(scheduler.pick(cluster.nodes())));
      case STOPPED_MASTER -> stop(List.of(anyMaster()));
      case STOPPED_CLUSTER -> stopCluster();
      case STOPPED_SENTINEL -> stop(List.of(scheduler.pick(cluster.sentinels())));
      case EMPTY_SENTINEL -> emptySentinel();
      case PARTITIONED_NODE -> {
        SimNode node = scheduler.pick(cluster.nodes());
        failures.partition(node);
        repairs.add(() -> failures.reconnect(node));
      }
      case CUT_OFF_MASTER -> cutOffMaster();
    }
  }

  private void forceFullSync() {
    slowness.writeLargeValues(anyShard(), between(1, 6));
    slowness.limitBandwidth(anyBandwidth());
    Shard shard = anyShard();
    someOf(simulation.replicasOf(shard)).forEach(replica -> slowness.forceFullSync(shard, replica));
    // The first reports may be from before the replicas have noticed.
    scheduler.runFor(500);
    simulation.requireHealthy();
  }

  private void stop(List<? extends SimProcess> victims) {
    failures.stop(scheduler.pick(List.of(StopMode.values())), victims);
    victims.forEach(victim -> repairs.add(() -> failures.start(victim)));
  }

  private void stopCluster() {
    if (scheduler.random().nextBoolean()) {
      stop(cluster.nodes());
      return;
    }
    failures.stop(scheduler.pick(List.of(StopMode.values())), cluster.processes());
    pause();
    cluster.proxies().forEach(failures::start);
    // Two hosts return, each with its node and its sentinel. The third may stay away.
    int late = between(0, 2);
    for (int host = 0; host < cluster.sentinels().size(); host++) {
      List<SimProcess> processes = new ArrayList<>(List.of(cluster.sentinels().get(host)));
      cluster.nodes().stream().skip(host).limit(1).forEach(processes::add);
      Runnable repair = () -> processes.forEach(failures::start);
      if (host == late) {
        repairs.add(repair);
      } else {
        repair.run();
        pause();
      }
    }
  }

  /** Two empty sentinels can lose a committed topology, so a run has only one. */
  private void emptySentinel() {
    if (!hasEmptiedSentinel) {
      hasEmptiedSentinel = true;
      SimSentinel sentinel = scheduler.pick(cluster.sentinels());
      failures.stop(StopMode.CRASH, sentinel);
      failures.wipe(sentinel);
      failures.start(sentinel);
    }
  }

  private void cutOffMaster() {
    boolean mustBeReplaced = !failures.hasInjected() && simulation.scenario().toleratesOneFailure();
    SimNode master = anyMaster();
    failures.cutOffDataPort(master);
    repairs.add(() -> failures.reconnect(master));
    if (mustBeReplaced && scheduler.random().nextBoolean()) {
      simulation.requireWrites(AvailabilityPromise.MAX_OUTAGE_MS);
    }
  }

  private Shard anyShard() {
    return scheduler.pick(simulation.shards());
  }

  private SimNode anyMaster() {
    return simulation.masterOf(anyShard());
  }

  private long anyBandwidth() {
    return scheduler.pick(List.of(125_000, 250_000, 1_000_000));
  }

  private <T> List<T> someOf(List<T> all) {
    return scheduler.pick(all, between(1, all.size()));
  }

  private int between(int min, int max) {
    return scheduler.random().nextInt(min, max + 1);
  }
}
