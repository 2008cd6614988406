package io.vedette.tests.simulation;

import io.vedette.control.message.Fence;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.server.SimSentinel;
import io.vedette.tests.simulation.world.FaultScheduler;
import io.vedette.tests.simulation.world.ProtocolEvent;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Injects a round of overlapping faults into a healthy cluster. The first ones start a recovery or
 * a planned change, and the others hit the processes that take part in its steps. Each seed uses
 * only a few kinds of fault.
 */
final class AimedFaults {
  /** A round ends when the cluster is healthy and has had no fault for this long. */
  private static final long QUIET_MS = 100;

  private static final long MAX_ROUND_MS = 30_000;

  /** The sentinels replace a master that they can reach only after several seconds. */
  private static final int MAX_OPENING_MS = 6_000;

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
    /** The sentinels lose the process one after the other, and may restart at that moment. */
    CUT_FROM_SENTINELS_IN_TURN,
    /** Only the sentinels still reach the process. */
    CUT_DATA_LINKS,
    /** The sentinels reach no node at first, and later only some replicas. */
    CUT_OFF_SENTINELS,
    CUT_SOME_ROUTES,
    DELAY_SOME_ROUTES,
    RESET_CONNECTIONS,
    POWER_OFF_ALL,
    HAND_OVER,
    RESHARD,
    MOVE_COPIES
  }

  private static final List<Fault> STOPS = List.of(Fault.KILL, Fault.POWER_OFF, Fault.ISOLATE);

  /** The faults that start a recovery or a planned change. */
  private static final List<Fault> OPENING_FAULTS =
      List.of(
          Fault.KILL,
          Fault.POWER_OFF,
          Fault.FREEZE,
          Fault.ISOLATE,
          Fault.CUT_FROM_SENTINELS,
          Fault.CUT_FROM_SENTINELS_IN_TURN,
          Fault.CUT_DATA_LINKS,
          Fault.CUT_OFF_SENTINELS,
          Fault.CUT_OFF_SENTINELS,
          Fault.HAND_OVER,
          Fault.RESHARD,
          Fault.RESHARD,
          Fault.MOVE_COPIES,
          Fault.RESET_CONNECTIONS,
          Fault.KILL,
          Fault.ISOLATE);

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
  private int remainingImportResets;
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
    all.addAll(
        List.of(
            Fault.KILL, Fault.KILL, Fault.KILL, Fault.CUT_SOME_ROUTES, Fault.DELAY_SOME_ROUTES));
    followUps = scheduler.pick(all, between(2, 6));
    network.observe(this::resetImport);
    if (scenario.isAimed()
        && (between(0, 3) == 0 || openings.contains(Fault.CUT_FROM_SENTINELS_IN_TURN))) {
      // One sentinel can then start a failover, so that only the leases protect a running master.
      log.add("quorum 1");
      cluster.sentinels().forEach(sentinel -> sentinel.setQuorum(1));
    }
  }

  boolean hasLostAllPower() {
    return hasLostAllPower;
  }

  void runRound() {
    damaged = null;
    Shard shard = scheduler.pick(cluster.topology().shards());
    weaken(shard);
    scheduler.runFor(between(0, 150));
    Fault opening = scheduler.pick(openings);
    List<Runnable> repairs = new ArrayList<>();
    for (SimProcess victim : openingVictims(opening, shard)) {
      repairs.add(inject(opening, victim, MAX_OPENING_MS, ""));
    }
    if (between(0, 2) == 0) {
      injectBriefly(
          scheduler.pick(followUps),
          cluster.node(scheduler.pick(shard.copies()).node()),
          between(300, 1_600),
          "");
    }
    for (int i = between(1, 3); i > 0; i--) {
      aim(between(1, 3));
    }
    endOpening(opening, shard, all(repairs));
    if (between(0, 1) == 0) {
      weaken(current(shard));
    }
    scheduler.runUntil(
        () ->
            activeFaults == 0
                && scheduler.nowMs() > lastChangeMs + QUIET_MS
                && cluster.topology().moves().isEmpty()
                && cluster.problem(lastChangeMs).isEmpty(),
        MAX_ROUND_MS);
    remainingImportResets = 0;
    triggerCancellations.forEach(Runnable::run);
    triggerCancellations.clear();
    scheduler.runUntil(() -> activeFaults == 0, MAX_ROUND_MS);
  }

  private List<? extends SimProcess> openingVictims(Fault opening, Shard shard) {
    if (opening == Fault.RESET_CONNECTIONS) {
      return cluster.proxies();
    }
    // Without its replicas, a master under in-sync gets a change of the voters.
    boolean hitsReplicas =
        scenario.policy().equals("in-sync") && STOPS.contains(opening) && between(0, 1) == 0;
    return hitsReplicas
        ? shard.replicas().stream().map(it -> cluster.node(it.node())).toList()
        : List.of(masterOf(shard));
  }

  /**
   * Ends the first fault during the sentinels' reaction or soon after it. The master may fail then.
   */
  private void endOpening(Fault opening, Shard shard, Runnable repair) {
    if (opening == Fault.RESHARD) {
      int handovers = cluster.topology().handovers();
      scheduler.runUntil(() -> cluster.topology().handovers() != handovers, MAX_OPENING_MS);
    } else if (between(0, 3) == 0
        || List.of(Fault.MOVE_COPIES, Fault.RESET_CONNECTIONS).contains(opening)) {
      timing.pause(between(100, 1_200));
    } else {
      scheduler.runUntil(
          () -> current(shard).epoch() != shard.epoch() || current(shard).voters().isMasterAlone(),
          switch (opening) {
            case CUT_DATA_LINKS -> MAX_OPENING_MS;
            case CUT_OFF_SENTINELS -> 4_000;
            default -> 1_500;
          });
      timing.pause(between(0, 300));
    }
    if (between(0, 1) == 0) {
      injectBriefly(scheduler.pick(STOPS), masterOf(shard), between(100, 1_200), "");
    }
    repair.run();
  }

  private Shard current(Shard shard) {
    return cluster.topology().shard(shard.name()).orElse(shard);
  }

  private SimNode masterOf(Shard shard) {
    return cluster.node(current(shard).master());
  }

  /** Makes the copies of a shard differ, and the sentinels disagree. */
  private void weaken(Shard shard) {
    SimNode master = cluster.node(shard.master());
    for (CopyLocation replica :
        scheduler.pick(shard.replicas(), between(0, shard.replicas().size()))) {
      SimNode node = cluster.node(replica.node());
      Runnable repair =
          switch (between(0, 3)) {
            case 0 -> network.block(master, node);
            case 1 -> delay(node, master);
            default -> delay(master, node);
          };
      timing.within(
          between(300, 1_800), track("lag of " + node.host() + " behind " + master.host(), repair));
    }
    if (between(0, 2) == 0) {
      Runnable repair = all(cluster.sentinels().stream().map(it -> delay(it, master)).toList());
      timing.within(between(300, 1_200), track("late topologies at " + master.host(), repair));
    }
    if (between(0, 2) == 0) {
      injectBriefly(
          scheduler.pick(List.of(Fault.CUT_SOME_ROUTES, Fault.DELAY_SOME_ROUTES, Fault.SLOW_DISK)),
          scheduler.pick(cluster.sentinels()),
          between(500, 1_800),
          "");
    }
  }

  /** Injects a fault at an event, and then aims the remaining ones at the recovery from it. */
  private void aim(int faults) {
    Consumer<ProtocolEvent> action =
        event -> {
          injectBriefly(
              scheduler.pick(followUps),
              victimOf(event),
              between(0, scheduler.pick(MAX_DURATIONS_MS)),
              " at " + event);
          if (faults > 1) {
            aim(faults - 1);
          }
        };
    triggerCancellations.add(
        between(0, 3) == 0 ? timing.atRoutineEvent(action) : timing.atRecoveryEvent(action));
  }

  private SimProcess victimOf(ProtocolEvent event) {
    return switch (between(0, 5)) {
      case 0, 1 -> event.sender();
      case 2, 3 -> event.receiver();
      case 4 -> scheduler.pick(cluster.nodes());
      default -> scheduler.pick(cluster.processes());
    };
  }

  private void injectBriefly(Fault fault, SimProcess victim, int durationMs, String occasion) {
    timing.within(durationMs, inject(fault, victim, durationMs, occasion));
  }

  /** Returns the repair. */
  private Runnable inject(Fault fault, SimProcess victim, int durationMs, String occasion) {
    if (!victim.isAlive()) {
      return () -> {};
    }
    Fault allowed = reserveDamage(fault, victim) ? fault : Fault.FREEZE;
    return track(allowed + " of " + victim.host() + occasion, begin(allowed, victim, durationMs));
  }

  private Runnable track(String fault, Runnable repair) {
    log.add(fault);
    activeFaults++;
    return () -> {
      log.add("  end of " + fault);
      repair.run();
      activeFaults--;
      lastChangeMs = scheduler.nowMs();
    };
  }

  /** Returns whether the guarantees cover the fault: only one node may lose data in a round. */
  private boolean reserveDamage(Fault fault, SimProcess victim) {
    if (fault == Fault.POWER_OFF_ALL) {
      boolean isAllowed = scenario.isAppendOnly() && damaged == null;
      damaged = isAllowed ? cluster.sentinels().getFirst() : damaged;
      return isAllowed;
    }
    boolean losesAll =
        fault == Fault.WIPE
            || !scenario.isAppendOnly()
                && List.of(Fault.KILL, Fault.SHUT_DOWN, Fault.POWER_OFF).contains(fault);
    if (!(victim instanceof SimNode) || !losesAll && fault != Fault.POWER_OFF) {
      return true;
    }
    boolean isRedundant =
        cluster.topology().shardsOn(victim.host()).stream()
            .allMatch(it -> it.voters().nodes().size() > 1 && !it.voters().isChanging());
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
        yield () -> {
          if (victim.isFrozen()) {
            victim.thaw();
          }
        };
      }
      case LONG_COMMAND -> {
        if (victim instanceof SimNode) {
          victim.occupyEventLoop(durationMs);
        }
        yield () -> {};
      }
      case SLOW_DISK -> slowDownDisk(victim, durationMs);
      case ISOLATE -> network.partition(victim, cluster.processes());
      case CUT_FROM_SENTINELS -> network.partition(victim, cluster.sentinels());
      case CUT_FROM_SENTINELS_IN_TURN -> cutFromSentinelsInTurn(victim);
      case CUT_DATA_LINKS ->
          all(
              List.of(
                  network.partition(victim, cluster.nodes()),
                  network.partition(
                      victim, scheduler.pick(cluster.proxies(), between(0, 3) == 0 ? 1 : 2))));
      case CUT_OFF_SENTINELS -> cutOffSentinels(victim);
      case CUT_SOME_ROUTES -> onSomeRoutes(victim, network::block);
      case DELAY_SOME_ROUTES -> onSomeRoutes(victim, this::delay);
      case RESET_CONNECTIONS -> resetConnections(victim);
      case POWER_OFF_ALL -> {
        hasLostAllPower = true;
        cluster.processes().forEach(SimProcess::powerOff);
        yield cluster::startAll;
      }
      case HAND_OVER -> request(sentinel -> sentinel.requestFailover(shardOf(victim).name()));
      case RESHARD -> reshard();
      case MOVE_COPIES -> {
        request(sentinel -> cluster.requestLeave(sentinel, scheduler.pick(cluster.nodes())));
        yield cluster::cancelLeaves;
      }
    };
  }

  private Runnable stop(Fault fault, SimProcess victim) {
    long incarnation = victim.incarnation();
    // During its shutdown, a master could become the only voter, whose data nothing protects.
    boolean mayStopSlowly = scenario.isAppendOnly() || !scenario.policy().equals("in-sync");
    if (fault == Fault.SHUT_DOWN && mayStopSlowly && victim instanceof SimNode node) {
      node.terminate();
    } else if (fault == Fault.POWER_OFF) {
      victim.powerOff();
    } else {
      victim.kill();
    }
    if (fault == Fault.WIPE && victim instanceof SimNode node) {
      node.wipeDirectory();
    }
    return () -> {
      // A service manager kills a process whose shutdown takes too long.
      if (victim.incarnation() == incarnation) {
        victim.kill();
      }
      if (!victim.isAlive()) {
        victim.start();
      }
    };
  }

  /** The master gets a lease from its replicas, and then a failover reaches some of them. */
  private Runnable cutOffSentinels(SimProcess master) {
    List<Runnable> repairs = new ArrayList<>();
    for (SimNode node : cluster.nodes()) {
      List<SimSentinel> returning =
          scheduler.pick(
              cluster.sentinels(), node == master ? 0 : scheduler.pick(List.of(0, 1, 1, 3, 3)));
      Runnable reconnect = network.partition(node, returning);
      scheduler.after(between(700, 1_500) * 1000L, reconnect);
      repairs.add(reconnect);
      repairs.add(
          network.partition(
              node, cluster.sentinels().stream().filter(it -> !returning.contains(it)).toList()));
      if (!returning.isEmpty() && between(0, 2) == 0) {
        // The restart erases the replica's last grant.
        triggerCancellations.add(
            timing.atEvent(
                ProtocolEvent.Kind.FENCE, _ -> injectBriefly(Fault.KILL, node, 0, " at a fence")));
      }
    }
    if (between(0, 1) == 0) {
      triggerCancellations.add(
          timing.atEvent(
              ProtocolEvent.Kind.FENCE_ACK,
              event -> {
                // The restart erases the fence, and the sentinels do not repeat it.
                injectBriefly(Fault.KILL, event.sender(), 0, " at " + event);
                network.dropMessages((_, message) -> message instanceof Fence);
                timing.within(
                    between(900, 1_500),
                    track("loss of fences", () -> network.dropMessages((_, _) -> false)));
              }));
    }
    return all(repairs);
  }

  /** One sentinel then finds a master down while the grants of the others are still valid. */
  private Runnable cutFromSentinelsInTurn(SimProcess victim) {
    List<Runnable> repairs = new ArrayList<>();
    AtomicBoolean isOver = new AtomicBoolean();
    int delayMs = 0;
    for (SimSentinel sentinel : scheduler.pick(cluster.sentinels(), cluster.sentinels().size())) {
      scheduler.after(
          delayMs * 1000L,
          () -> {
            if (!isOver.get()) {
              repairs.add(network.partition(victim, List.of(sentinel)));
              if (repairs.size() > 1 && between(0, 1) == 0) {
                injectBriefly(Fault.KILL, sentinel, between(0, 3), "");
              }
            }
          });
      delayMs += between(200, 800);
    }
    return () -> {
      isOver.set(true);
      repairs.forEach(Runnable::run);
    };
  }

  /** The new connections overtake the bytes that are still in flight on the old ones. */
  private Runnable resetConnections(SimProcess victim) {
    Runnable endDelays = all(cluster.nodes().stream().map(node -> delay(victim, node)).toList());
    timing.within(
        between(0, 150),
        () -> {
          endDelays.run();
          network.resetOneEnd(
              socket -> socket.owner() == victim && socket.remote() instanceof SimNode);
        });
    return () -> {};
  }

  /** Slow links between the nodes keep writes in flight while the slots change their owner. */
  private Runnable reshard() {
    remainingImportResets = between(0, 1) * between(1, 4);
    List<Runnable> repairs = new ArrayList<>();
    for (SimNode from : cluster.nodes()) {
      for (SimNode to : cluster.nodes()) {
        network.delay(from, to, between(0, 1) * between(20, 120));
        repairs.add(() -> network.delay(from, to, 0));
      }
    }
    request(sentinel -> sentinel.requestReshard(cluster.topology().shards().size() == 2 ? 3 : 2));
    return all(repairs);
  }

  /** Interrupts a slot import as if the source's backlog had been overwritten meanwhile. */
  private void resetImport(ProtocolEvent event) {
    if (remainingImportResets > 0
        && event.kind() == ProtocolEvent.Kind.RESYNC
        && event.sender() instanceof SimNode node
        && cluster
            .topology()
            .shard(event.shard())
            .filter(it -> it.master().equals(node.host()))
            .isPresent()) {
      remainingImportResets--;
      timing.within(
          between(5, 300),
          track(
              "import on " + node.host() + " that will need a full resync",
              () -> {
                node.forceFullSync(event.shard());
                network.reset(it -> it.owner() == node && it.remote() == event.receiver());
              }));
    }
  }

  private Runnable slowDownDisk(SimProcess victim, int durationMs) {
    if (victim instanceof SimSentinel sentinel) {
      sentinel.slowDownFsyncs(between(5, 200));
      return () -> sentinel.slowDownFsyncs(0);
    }
    if (victim instanceof SimNode node) {
      node.stallFsyncs(durationMs);
    }
    return () -> {};
  }

  private Runnable onSomeRoutes(
      SimProcess victim, BiFunction<SimProcess, SimProcess, Runnable> fault) {
    List<Runnable> repairs = new ArrayList<>();
    for (SimProcess peer : cluster.processes()) {
      int directions = peer == victim || scheduler.random().nextBoolean() ? 0 : between(1, 4);
      if (directions == 1 || directions > 2) {
        repairs.add(fault.apply(victim, peer));
      }
      if (directions > 1) {
        repairs.add(fault.apply(peer, victim));
      }
    }
    return all(repairs);
  }

  private Runnable delay(SimProcess from, SimProcess to) {
    network.delay(from, to, between(5, scheduler.pick(List.of(60, 300, 1_200))));
    return () -> network.delay(from, to, 0);
  }

  private Runnable request(Consumer<SimSentinel> request) {
    SimSentinel sentinel = scheduler.pick(cluster.sentinels());
    if (sentinel.isAlive() && !sentinel.isFrozen()) {
      request.accept(sentinel);
    }
    return () -> {};
  }

  private Shard shardOf(SimProcess master) {
    List<Shard> shards = cluster.topology().shards();
    return shards.stream()
        .filter(it -> it.master().equals(master.host()))
        .findFirst()
        .orElse(scheduler.pick(shards));
  }

  private static Runnable all(List<Runnable> actions) {
    return () -> actions.forEach(Runnable::run);
  }

  private int between(int min, int max) {
    return scheduler.random().nextInt(min, max + 1);
  }
}
