package io.vedette.sentinel.sim;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.sentinel.failover.OperatorRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * Injects random faults of the chosen kinds into a cluster. Unless double faults are enabled, a
 * node crashes only while every copy is up and has all acknowledged writes, so none may be lost.
 */
final class Chaos {
  enum Fault {
    CRASH_NODE,
    CRASH_ANY_NODE,
    CRASH_ALL_NODES,
    CRASH_SENTINEL,
    RESTART,
    PAUSE_NODE,
    PAUSE_SENTINEL,
    /** Two nodes pause, each for about the time after which a copy is considered failed. */
    STUTTER,
    /** A node's machine is suspended. */
    SLEEP_NODE,
    RESUME,
    ISOLATE,
    CUT_ONE_WAY,
    HEAL_NETWORK,
    LOSSY_NETWORK,
    HANDOVER,
    /** Messages are as slow as the election timeout, so several candidates run in one epoch. */
    SLOW_NETWORK,
    /** All sentinels receive handover requests at once and compete for leadership. */
    RIVAL_HANDOVERS,
    /** A sentinel restarts in milliseconds, with nothing but what is on its disk. */
    BLINK_SENTINEL,
    /** A sentinel is starved of CPU time. */
    STARVE_SENTINEL,
    /** A sentinel's writes take up to three seconds. */
    SLOW_DISK,
    /** A sentinel's disk writes never complete. */
    FULL_DISK,
    ALL_DISKS_SLOW,
    ALL_DISKS_FULL,
    HEAL_DISKS,
    /** A node's copies are busy with slow commands. */
    BUSY_NODE,
    /** One or two sentinels start, each with an arbitrary part of the others as its contacts. */
    ADD_SENTINELS,
    /** Every sentinel is asked to remove an arbitrary one. */
    REMOVE_SENTINELS,
    /** See {@link StaleTail}. */
    STALE_TAIL,
    /** The number of shards changes. */
    RESHARD,
    /** All slot migrations are canceled. */
    CANCEL_RESHARD,
    /** From now on, slot migrations randomly lose their position and must restart. */
    FORGETFUL_MASTERS,
    /** From now on, other faults occur just as slot ownership is being transferred. */
    AT_PROMISES
  }

  private static final List<Fault> AT_PROMISE =
      List.of(
          Fault.CRASH_NODE,
          Fault.CRASH_SENTINEL,
          Fault.BLINK_SENTINEL,
          Fault.PAUSE_NODE,
          Fault.PAUSE_SENTINEL,
          Fault.ISOLATE,
          Fault.CUT_ONE_WAY,
          Fault.SLOW_NETWORK,
          Fault.HANDOVER);

  private static final int MAX_SENTINELS = 7;

  private final Cluster cluster;
  private final List<Fault> faults;

  Chaos(Cluster cluster, List<Fault> faults) {
    this.cluster = cluster;
    this.faults = faults;
  }

  /** Injects faults over a few seconds, some in quick succession. */
  void injectFault(int count) {
    World world = cluster.world;
    for (int i = 0; i < count; i++) {
      Fault fault = faults.get(world.random.nextInt(faults.size()));
      world.note(fault);
      injectFault(fault);
      world.runFor(world.random.nextInt(3) == 0 ? world.random.nextInt(20) : 1_000);
    }
  }

  private void injectFault(Fault fault) {
    World world = cluster.world;
    switch (fault) {
      case CRASH_NODE -> {
        if (isEverythingEverywhere()) {
          any(cluster.nodes.values()).crash();
        }
      }
      case CRASH_ANY_NODE -> {
        SimNode node = any(cluster.nodes.values());
        if (node.isUp()) {
          node.crash();
        }
      }
      case CRASH_ALL_NODES ->
          cluster.nodes.values().stream().filter(Process::isUp).forEach(Process::crash);
      case CRASH_SENTINEL -> {
        SimSentinel sentinel = any(cluster.sentinels.values());
        if (sentinel.isUp()) {
          sentinel.crash();
        }
      }
      case RESTART ->
          world.processes.values().stream().filter(p -> !p.isUp()).forEach(Process::start);
      case PAUSE_NODE -> pause(any(cluster.nodes.values()));
      case PAUSE_SENTINEL -> pause(any(cluster.sentinels.values()));
      case STUTTER -> {
        stutter(any(cluster.nodes.values()));
        world.runFor(world.random.nextInt(500));
        stutter(any(cluster.nodes.values()));
      }
      case SLEEP_NODE -> {
        SimNode node = any(cluster.nodes.values());
        if (node.isUp() && !node.isPaused()) {
          node.sleep();
        }
      }
      case RESUME ->
          world.processes.values().stream().filter(Process::isPaused).forEach(Process::resume);
      case ISOLATE -> world.isolate(any(world.processes.keySet()));
      case CUT_ONE_WAY -> {
        Endpoint from = any(world.processes.keySet());
        Endpoint to = any(world.processes.keySet());
        world.cut(from, to);
      }
      case HEAL_NETWORK -> world.healNetwork();
      case LOSSY_NETWORK -> {
        world.loss = world.random.nextDouble() * 0.3;
        world.duplication = 0.1;
        world.jitterMs = 1 + world.random.nextInt(100);
      }
      case HANDOVER -> handOver(any(cluster.sentinels.values()));
      case SLOW_NETWORK -> world.jitterMs = 100 + world.random.nextInt(200);
      case RIVAL_HANDOVERS -> cluster.sentinels.values().forEach(this::handOver);
      case BLINK_SENTINEL -> {
        SimSentinel sentinel = any(cluster.sentinels.values());
        if (sentinel.isUp()) {
          sentinel.crash();
          world.after(world.random.nextInt(20), sentinel::startIfDown);
        }
      }
      case STARVE_SENTINEL -> {
        SimSentinel sentinel = any(cluster.sentinels.values());
        if (sentinel.isUp() && !sentinel.isPaused()) {
          sentinel.starve(world.random.nextInt(5_000), 900);
        }
      }
      case SLOW_DISK -> any(cluster.sentinels.values()).slowDisk(world.random.nextInt(3_000));
      case FULL_DISK -> any(cluster.sentinels.values()).slowDisk(SimSentinel.NEVER);
      case ALL_DISKS_SLOW -> {
        int jitterMs = world.random.nextInt(2_900);
        cluster.sentinels.values().forEach(it -> it.slowDisk(100, jitterMs));
      }
      case ALL_DISKS_FULL ->
          cluster.sentinels.values().forEach(it -> it.slowDisk(SimSentinel.NEVER));
      case HEAL_DISKS -> cluster.sentinels.values().forEach(SimSentinel::healDisk);
      case BUSY_NODE -> {
        SimNode node = any(cluster.nodes.values());
        if (node.isUp() && !node.isBusy()) {
          node.beBusy(world.random.nextInt(6_000));
        }
      }
      case RESHARD -> {
        SimSentinel sentinel = any(cluster.sentinels.values());
        if (sentinel.isUp() && !sentinel.isPaused()) {
          sentinel.core.requestReshard(1 + world.random.nextInt(5), sentinel.clockMs());
        }
      }
      case CANCEL_RESHARD -> {
        SimSentinel sentinel = any(cluster.sentinels.values());
        if (sentinel.isUp() && !sentinel.isPaused()) {
          sentinel.core.cancelReshard(sentinel.clockMs());
        }
      }
      case ADD_SENTINELS -> {
        for (int i = world.random.nextInt(2);
            i < 2 && cluster.sentinels.size() < MAX_SENTINELS;
            i++) {
          Endpoint sure = any(cluster.sentinels.keySet());
          List<Endpoint> contacts =
              cluster.sentinels.keySet().stream()
                  .filter(it -> it.equals(sure) || world.random.nextBoolean())
                  .toList();
          cluster.addSentinel("sentinel-" + (cluster.sentinels.size() + 1), contacts, 2).start();
        }
      }
      case REMOVE_SENTINELS -> {
        for (SimSentinel sentinel : cluster.sentinels.values()) {
          if (sentinel.isUp() && !sentinel.isPaused()) {
            String address = any(cluster.sentinels.keySet()).toString();
            sentinel.core.submit(new OperatorRequest.RemoveSentinel(address), sentinel.clockMs());
          }
        }
      }
      case FORGETFUL_MASTERS -> cluster.forgetting = 0.1;
      case AT_PROMISES -> cluster.onPromise = this::strikeSoon;
      case STALE_TAIL -> {
        if (isEverythingEverywhere()) {
          new StaleTail(cluster, any(cluster.topology().shards())).injectFault();
        }
      }
    }
  }

  /** May inject a fault just before or after the ownership transfer. */
  private void strikeSoon() {
    World world = cluster.world;
    Fault fault = AT_PROMISE.get(world.random.nextInt(AT_PROMISE.size()));
    if (world.random.nextBoolean()) {
      world.after(world.random.nextInt(5), () -> injectFault(fault));
    }
  }

  private void handOver(SimSentinel sentinel) {
    if (sentinel.isUp() && !sentinel.isPaused()) {
      String shard = "shard-" + cluster.world.random.nextInt(cluster.shards);
      sentinel.core.requestFailover(shard, sentinel.clockMs());
    }
  }

  private void stutter(SimNode node) {
    if (node.isUp() && !node.isPaused()) {
      node.pause();
      cluster.world.after(900 + cluster.world.random.nextInt(2_200), node::resume);
    }
  }

  private static void pause(Process process) {
    if (process.isUp() && !process.isPaused()) {
      process.pause();
    }
  }

  private <T> T any(Collection<T> all) {
    return new ArrayList<>(all).get(cluster.world.random.nextInt(all.size()));
  }

  private boolean isEverythingEverywhere() {
    for (Shard shard : cluster.topology().shards()) {
      Set<Long> acknowledged =
          cluster.topology().hasMoved()
              ? cluster.invariants.acknowledged(shard.slots())
              : cluster.invariants.acknowledged(shard.name());
      for (SimNode node : cluster.nodes.values()) {
        if (shard.copy(node.name).isEmpty()) {
          continue;
        }
        SimCopy copy = node.copies.get(shard.name());
        if (!node.isUp()
            || copy == null
            || !copy.intact
            || copy.dataEpoch() != shard.epoch()
            || !copy.missing(acknowledged).isEmpty()) {
          return false;
        }
      }
    }
    return !cluster.topology().isNone();
  }
}
