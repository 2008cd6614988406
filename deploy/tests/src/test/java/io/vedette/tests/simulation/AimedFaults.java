package io.vedette.tests.simulation;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.server.SimCluster;
import java.util.List;
import java.util.function.Consumer;
import java.util.ArrayList;
import io.vedette.tests.simulation.world.FaultScheduler;
import io.vedette.protocol.topology.Shard;
import io.vedette.tests.simulation.server.SimSentinel;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.world.SimProcess;
import io.vedette.tests.simulation.world.ProtocolEvent;
import io.vedette.protocol.topology.CopyLocation;
import java.util.function.BiFunction;

/**
 * Injects a round of overlapping faults into a healthy cluster. The first ones start a recovery or
 * a planned change, and the others hit the processes that take part in its steps. Each seed uses
 * only a few kinds of fault.
 */
final class AimedFaults {
  /** A round ends when the cluster is healthy and has had no fault for this long. */
  private static final long QUIET_MS = 100;
  private static final long MAX_ROUND_MS = 30_000;
  private static final List<Integer> MAX_DURATIONS_MS = List.of(3, 3, 100, 800, 1_600, 1_600);

  private enum Fault {
    KILL,
    POWER_OFF,
    WIPE,
    SHUT_DOWN,
    FREEZE,
    /** The event loop is busy, but the control thread runs. */
    LONG_COMMAND,
    SLOW_DISK,
    ISOLATE,
    CUT_FROM_SENTINELS,
    /** Only the sentinels still reach the process. */
    CUT_DATA_LINKS,
    CUT_SOME_ROUTES,
    DELAY_SOME_ROUTES,
    RESET_CONNECTIONS,
    POWER_OFF_ALL,
    HAND_OVER,
    RESHARD,
    MOVE_COPIES
  }

  /** The faults of a master that make the sentinels act. */
  private static final List<Fault> OPENING_FAULTS = List.of(Fault.KILL, Fault.POWER_OFF, Fault.FREEZE, Fault.ISOLATE, Fault.CUT_FROM_SENTINELS, Fault.CUT_DATA_LINKS, Fault.HAND_OVER, Fault.RESHARD, Fault.RESHARD, Fault.MOVE_COPIES);

  private final Scenario scenario;
  private final SimCluster cluster;
  private final SimNetwork network;
  private final Scheduler scheduler;
  private final FaultScheduler timing;
  private final SimFaultLog log;
  private final List<Fault> openings;
  private final List<Fault> followUps;
  private final List<Runnable> triggerCancellations = new ArrayList<>();

  /** The node that has lost unsynced writes or all its data in this round; null if none has. */
  private SimProcess damaged;
  private boolean hasLostAllPower;
  private int activeFaults;
  private long lastChangeMs;

  AimedFaults(Scenario scenario, SimCluster cluster, FaultScheduler timing, SimFaultLog log) {
    this.scenario = scenario;
    this.cluster = cluster;
    this.timing = timing;
    this.log = log;
    network = cluster.network();
    scheduler = network.scheduler();
    openings = scheduler.pick(OPENING_FAULTS, 3);
    List<Fault> all = new ArrayList<>(List.of(Fault.values()));
    // A restart erases the promises in a process's memory, so it is drawn more often.
    all.addAll(List.of(Fault.KILL, Fault.KILL, Fault.KILL, Fault.CUT_SOME_ROUTES, Fault.DELAY_SOME_ROUTES));
    followUps = scheduler.pick(all, between(2, 6));
  }

  boolean hasLostAllPower() { return hasLostAllPower; }

  void runRound() {
    damaged = null;
    Shard shard = scheduler.pick(cluster.topology().shards());
    weaken(shard);
    scheduler.runFor(between(0, 150));
    SimNode master = cluster.node(shard.master());
    Fault opening = scheduler.pick(openings);
    // The sentinels replace a master that they can reach only after several seconds.
    inject(opening, master, between(300, opening == Fault.CUT_DATA_LINKS ? 6_000 : 1_800), "");
    for (int i = between(1, 3); i > 0; i--) { aim(between(1, 3)); }
    scheduler.runUntil(() -> activeFaults == 0 && scheduler.nowMs() > lastChangeMs + QUIET_MS && cluster.topology().moves().isEmpty() && cluster.problem(lastChangeMs).isEmpty(), MAX_ROUND_MS);
    triggerCancellations.forEach(Runnable::run);
    triggerCancellations.clear();
    scheduler.runUntil(() -> activeFaults == 0, MAX_ROUND_MS);
  }

  /** Makes the copies of a shard differ, and the sentinels disagree. */
  private void weaken(Shard shard) {
    SimNode master = cluster.node(shard.master());
    for (CopyLocation replica : shard.replicas()) {
      if (between(0, 2) == 0) { schedule("lag of " + replica.node(), between(500, 2_500), delay(master, cluster.node(replica.node()))); }
    }
    if (between(0, 2) == 0) {
      inject(scheduler.pick(List.of(Fault.CUT_SOME_ROUTES, Fault.DELAY_SOME_ROUTES, Fault.SLOW_DISK)), scheduler.pick(cluster.sentinels()), between(500, 2_500), "");
    }
  }

  /** Injects a fault at an event, and then aims the remaining ones at the recovery from it. */
  private void aim(int faults) {
    Consumer<ProtocolEvent> action = event -> {
      inject(scheduler.pick(followUps), victimOf(event), between(0, scheduler.pick(MAX_DURATIONS_MS)), " at " + event);
      if (faults > 1) { aim(faults - 1); }
    };
    triggerCancellations.add(between(0, 3) == 0 ? timing.atRoutineEvent(action) : timing.atRecoveryEvent(action));
  }

  private SimProcess victimOf(ProtocolEvent event) {
    return switch (between(0, 5)) {
      case 0, 1 -> event.sender();
      case 2, 3 -> event.receiver();
      case 4 -> scheduler.pick(cluster.nodes());
      default -> scheduler.pick(cluster.processes());
    };
  }

  private void inject(Fault fault, SimProcess victim, int durationMs, String occasion) {
    if (victim.isAlive()) {
      Fault allowed = reserveDamage(fault, victim) ? fault : Fault.FREEZE;
      schedule(allowed + " of " + victim.host() + occasion, durationMs, begin(allowed, victim, durationMs));
    }
  }

  private void schedule(String fault, int durationMs, Runnable repair) {
    log.add(fault);
    activeFaults++;
    timing.within(durationMs, () -> {
      log.add("  end of " + fault);
      repair.run();
      activeFaults--;
      lastChangeMs = scheduler.nowMs();
    });
  }

  /** Returns whether the guarantees cover the fault: only one node may lose data in a round. */
  private boolean reserveDamage(Fault fault, SimProcess victim) {
    if (fault == Fault.POWER_OFF_ALL) {
      boolean isAllowed = scenario.isAppendOnly() && damaged == null;
      damaged = isAllowed ? cluster.sentinels().getFirst() : damaged;
      return isAllowed;
    }
    boolean losesAll = fault == Fault.WIPE || !scenario.isAppendOnly() && List.of(Fault.KILL, Fault.SHUT_DOWN, Fault.POWER_OFF).contains(fault);
    if (!(victim instanceof SimNode) || !losesAll && fault != Fault.POWER_OFF) { return true; }
    boolean isRedundant = cluster.topology().shardsOn(victim.host()).stream().allMatch(it -> it.voters().nodes().size() > 1 && !it.voters().isChanging());
    boolean isAllowed = (damaged == null || damaged == victim) && (isRedundant || !losesAll);
    damaged = isAllowed ? victim : damaged;
    return isAllowed;
  }

  /** Returns the repair. */
  private Runnable begin(Fault fault, SimProcess victim, int durationMs) {
    return switch (fault) {
      case KILL, POWER_OFF, WIPE, SHUT_DOWN -> stop(fault, victim);
      case FREEZE -> {
        victim.freeze();
        yield () -> { if (victim.isFrozen()) { victim.thaw(); } };
      }
      case LONG_COMMAND -> {
        if (victim instanceof SimNode) { victim.occupyEventLoop(durationMs); }
        yield () -> {};
      }
      case SLOW_DISK -> slowDownDisk(victim, durationMs);
      case ISOLATE -> network.partition(victim, cluster.processes());
      case CUT_FROM_SENTINELS -> network.partition(victim, cluster.sentinels());
      case CUT_DATA_LINKS -> all(List.of(network.partition(victim, cluster.nodes()), network.partition(victim, scheduler.pick(cluster.proxies(), between(1, 2)))));
      case CUT_SOME_ROUTES -> onSomeRoutes(victim, network::block);
      case DELAY_SOME_ROUTES -> onSomeRoutes(victim, this::delay);
      case RESET_CONNECTIONS -> {
        network.resetOneEnd(socket -> socket.owner() == victim && scheduler.random().nextBoolean());
        yield () -> {};
      }
      case POWER_OFF_ALL -> {
        hasLostAllPower = true;
        cluster.processes().forEach(SimProcess::powerOff);
        yield cluster::startAll;
      }
      case HAND_OVER -> request(sentinel -> sentinel.requestFailover(shardOf(victim).name()));
      case RESHARD -> request(sentinel -> sentinel.requestReshard(cluster.topology().shards().size() == 2 ? 3 : 2));
      case MOVE_COPIES -> {
        request(sentinel -> cluster.requestLeave(sentinel, scheduler.pick(cluster.nodes())));
        yield cluster::cancelLeaves;
      }
    };
  }

  private Runnable stop(Fault fault, SimProcess victim) {
    long incarnation = victim.incarnation();
    if (fault == Fault.SHUT_DOWN && victim instanceof SimNode node) { node.terminate(); }
    else if (fault == Fault.POWER_OFF) { victim.powerOff(); }
    else { victim.kill(); }
    if (fault == Fault.WIPE && victim instanceof SimNode node) { node.wipeDirectory(); }
    return () -> {
      // A service manager kills a process whose shutdown takes too long.
      if (victim.incarnation() == incarnation) { victim.kill(); }
      if (!victim.isAlive()) { victim.start(); }
    };
  }

  private Runnable slowDownDisk(SimProcess victim, int durationMs) {
    if (victim instanceof SimSentinel sentinel) {
      sentinel.slowDownFsyncs(between(5, 200));
      return () -> sentinel.slowDownFsyncs(0);
    }
    if (victim instanceof SimNode node) { node.stallFsyncs(durationMs); }
    return () -> {};
  }

  private Runnable onSomeRoutes(SimProcess victim, BiFunction<SimProcess, SimProcess, Runnable> fault) {
    List<Runnable> repairs = new ArrayList<>();
    for (SimProcess peer : cluster.processes()) {
      int directions = peer == victim || scheduler.random().nextBoolean() ? 0 : between(1, 4);
      if (directions == 1 || directions > 2) { repairs.add(fault.apply(victim, peer)); }
      if (directions > 1) { repairs.add(fault.apply(peer, victim)); }
    }
    return all(repairs);
  }

  private Runnable delay(SimProcess from, SimProcess to) {
    network.delay(from, to, between(5, scheduler.pick(List.of(60, 300, 1_200))));
    return () -> network.delay(from, to, 0);
  }

  private Runnable request(Consumer<SimSentinel> request) {
    SimSentinel sentinel = scheduler.pick(cluster.sentinels());
    if (sentinel.isAlive() && !sentinel.isFrozen()) { request.accept(sentinel); }
    return () -> {};
  }

  private Shard shardOf(SimProcess master) {
    List<Shard> shards = cluster.topology().shards();
    return shards.stream().filter(it -> it.master().equals(master.host())).findFirst().orElse(scheduler.pick(shards));
  }

  private static Runnable all(List<Runnable> actions) { return () -> actions.forEach(Runnable::run); }

  private int between(int min, int max) { return scheduler.random().nextInt(min, max + 1); }
}
