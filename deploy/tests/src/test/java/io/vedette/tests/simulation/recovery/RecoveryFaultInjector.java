package io.vedette.tests.simulation.recovery;

import io.vedette.tests.simulation.SimFaultLog;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.server.SimStatefulProcess;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Injects faults that overlap. Each fault returns its repairs, which may run in any order. */
final class RecoveryFaultInjector {
  static final int MAX_LOAD_DELAY_MS = 6_000;

  private record DirectoryBackup(long atMs, Runnable restore) {}

  private final SimCluster cluster;
  private final SimNetwork network;
  private final Scheduler scheduler;
  private final SimOperator operator;
  private final DurabilityChecker checker;
  private final SimFaultLog log;
  private final Map<SimProcess, List<DirectoryBackup>> backups = new HashMap<>();

  RecoveryFaultInjector(
      SimCluster cluster,
      SimNetwork network,
      SimOperator operator,
      DurabilityChecker checker,
      SimFaultLog log) {
    this.cluster = cluster;
    this.network = network;
    this.scheduler = network.scheduler();
    this.operator = operator;
    this.checker = checker;
    this.log = log;
  }

  /** Copies every directory, for later rollbacks. */
  void backUpDirectories() {
    Stream.concat(cluster.nodes().stream(), cluster.sentinels().stream()).forEach(this::backUp);
  }

  /** Injects a fault and returns its repairs. */
  List<Runnable> inject(RecoveryFault fault) {
    return switch (fault) {
      case STOPPED_NODE -> stop(List.of(anyNode()));
      case STOPPED_NODES -> stop(List.copyOf(cluster.nodes()));
      case STOPPED_SENTINEL -> stop(List.of(scheduler.pick(cluster.sentinels())));
      case WIPED_NODE -> wipe(anyNode());
      case WIPED_SENTINEL -> wipe(scheduler.pick(cluster.sentinels()));
      case DELETED_FILES -> deleteFiles();
      case ROLLED_BACK_NODE -> rollBack(anyNode());
      case ROLLED_BACK_SENTINEL -> rollBack(scheduler.pick(cluster.sentinels()));
      case SLOW_LOADING -> restartSlowly(anyNode());
      case HUNG_DISK -> hangDisk(anyNode());
      case FULL_DISK -> fillDisk(anyNode());
      case FROZEN_NODE -> freeze(anyNode());
      case PARTITIONED_NODE -> partition(anyNode(), cluster.processes());
      case ISOLATED_MASTER -> isolateMaster();
      case LEAVE -> {
        operator.leave(anyNode());
        yield List.of();
      }
      case JOIN -> {
        operator.join();
        yield List.of();
      }
      case LOST_NODE -> lose(anyNode());
    };
  }

  void kill(List<? extends SimProcess> victims) {
    destroy(
        "kill",
        victims,
        process -> {
          if (process.isAlive()) {
            process.kill();
          }
        });
  }

  /** Starts a process, unless it runs or is gone for good. */
  void start(SimProcess process) {
    if (!process.isAlive() && cluster.processes().contains(process)) {
      log.add("start " + process.host());
      process.start();
    }
  }

  /** Stops a process and deletes its files. */
  List<Runnable> wipe(SimStatefulProcess process) {
    List<Runnable> repairs = stop(List.of(process));
    destroy("wipe", List.of(process), SimStatefulProcess::wipeDirectory);
    return repairs;
  }

  private List<Runnable> deleteFiles() {
    List<SimNode> victims =
        scheduler.random().nextBoolean() ? List.copyOf(cluster.nodes()) : List.of(anyNode());
    String pattern = scheduler.pick(List.of(".*/appendonlydir(/.*)?", ".*manifest"));
    destroy("delete " + pattern + " on", victims, node -> node.disk().deleteAll(pattern));
    return List.of();
  }

  void slowDownLoading(SimNode node, long delayMs) {
    log.add("delay the loads of " + node.host() + " by " + delayMs + " ms");
    node.setLoadDelayMs(delayMs);
  }

  /** Prefers masters, whose faults matter most. */
  private SimNode anyNode() {
    SimNode master = anyMaster();
    boolean isChosen = scheduler.random().nextInt(4) == 0 && cluster.nodes().contains(master);
    return isChosen ? master : scheduler.pick(cluster.nodes());
  }

  private SimNode anyMaster() {
    return cluster.node(scheduler.pick(cluster.newestTopologyEver().shards()).master());
  }

  private List<Runnable> stop(List<? extends SimProcess> victims) {
    if (scheduler.random().nextBoolean()) {
      kill(victims);
    } else {
      destroy("power off", victims, SimProcess::powerOff);
    }
    return victims.stream().<Runnable>map(victim -> () -> start(victim)).toList();
  }

  private void backUp(SimStatefulProcess process) {
    backups
        .computeIfAbsent(process, _ -> new ArrayList<>())
        .add(new DirectoryBackup(scheduler.nowMs(), process.backUpDirectory()));
  }

  private List<Runnable> rollBack(SimStatefulProcess process) {
    if (!backups.containsKey(process)) {
      // The node has just joined, so its only earlier directory is the empty one.
      return wipe(process);
    }
    DirectoryBackup backup = scheduler.pick(backups.get(process));
    List<Runnable> repairs = stop(List.of(process));
    destroy("roll back to " + backup.atMs() + " ms", List.of(process), _ -> backup.restore().run());
    return repairs;
  }

  private List<Runnable> restartSlowly(SimNode node) {
    slowDownLoading(node, scheduler.random().nextInt(1_000, MAX_LOAD_DELAY_MS));
    return stop(List.of(node));
  }

  private List<Runnable> hangDisk(SimNode node) {
    return breakDisk(node, "hang", node::setDiskHung);
  }

  List<Runnable> fillDisk(SimNode node) {
    return breakDisk(node, "fill", node::setDiskFull);
  }

  private List<Runnable> breakDisk(SimNode node, String action, Consumer<Boolean> setBroken) {
    log.add(action + " the disk of " + node.host());
    setBroken.accept(true);
    return List.of(() -> {
      log.add("repair the disk of " + node.host());
      setBroken.accept(false);
    });
  }

  private List<Runnable> freeze(SimNode node) {
    if (!node.isAlive()) {
      return List.of();
    }
    log.add("freeze " + node.host());
    node.freeze();
    return List.of(() -> {
      if (node.isFrozen()) {
        log.add("thaw " + node.host());
        node.thaw();
      }
    });
  }

  private List<Runnable> isolateMaster() {
    List<SimProcess> peers = new ArrayList<>(cluster.nodes());
    peers.addAll(cluster.proxies());
    return partition(anyMaster(), peers);
  }

  private List<Runnable> partition(SimNode node, List<SimProcess> processes) {
    log.add("cut " + node.host() + " off from " + SimProcess.hosts(processes));
    Runnable repair = network.partition(node, processes);
    return List.of(() -> {
      log.add("reconnect " + node.host());
      repair.run();
    });
  }

  private List<Runnable> lose(SimNode node) {
    if (cluster.nodes().size() == 1) {
      // Keep the last node, so that later faults have a target.
      return List.of();
    }
    if (hasLastCopy(node)) {
      // The recover command tells the operator to start such a node with an empty directory.
      return wipe(node);
    }
    destroy("lose for good", List.of(node), cluster::removeNode);
    return List.of(() -> operator.leave(node));
  }

  private boolean hasLastCopy(SimNode node) {
    return cluster.newestTopologyEver().shardsOn(node.host()).stream()
        .anyMatch(shard ->
            cluster.nodes().stream()
                .noneMatch(other -> other != node && shard.copy(other.host()).isPresent()));
  }

  /** Every step that destroys memory or files must run here, so that the checker sees it. */
  private <P extends SimProcess> void destroy(String action, List<P> victims, Consumer<P> step) {
    log.add(action + " " + SimProcess.hosts(victims));
    checker.runDestructive(
        cluster.nodes().stream().filter(victims::contains).toList(), () -> victims.forEach(step));
  }
}
