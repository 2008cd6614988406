package io.vedette.tests.simulation;

import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.failover.OperatorRequest;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimSentinel;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.List;

/**
 * Takes a cluster to new placement rules in the background: it shrinks the cluster to one shard,
 * sets the rules, and adds shards again. It also requests the rules too early, and a second
 * operator sends conflicting requests to another sentinel.
 */
final class PlacementOperator {
  private static final long PERIOD_MS = 70;

  private final SimCluster cluster;
  private final Scheduler scheduler;
  private final SimFaultLog log;
  private final KeyPlacement wanted;
  private final KeyPlacement conflicting;
  private final int shards;
  private int conflictsLeft;
  private boolean willCancel;

  PlacementOperator(
      SimCluster cluster,
      Scheduler scheduler,
      SimFaultLog log,
      KeyPlacement wanted,
      KeyPlacement conflicting) {
    this.cluster = cluster;
    this.scheduler = scheduler;
    this.log = log;
    this.wanted = wanted;
    this.conflicting = conflicting;
    shards = scheduler.pick(List.of(2, 3));
    conflictsLeft = scheduler.random().nextInt(3);
    willCancel = scheduler.random().nextInt(3) == 0;
  }

  void start(SimProcess host) {
    log.add("the operator wants " + shards + " shards with the rules [" + wanted + "]");
    host.every(PERIOD_MS, this::sendRequests);
  }

  boolean isDone() {
    Topology topology = cluster.topology();
    return topology.placement().equals(wanted)
        && topology.shards().size() == shards
        && topology.moves().isEmpty();
  }

  private void sendRequests() {
    List<SimSentinel> running = runningSentinels();
    if (isDone() || running.size() < 2) {
      return;
    }
    List<SimSentinel> pair = scheduler.pick(running, 2);
    Topology topology = cluster.topology();
    if (topology.placement().equals(wanted)) {
      pair.getFirst().requestReshard(shards);
    } else {
      pair.getFirst().submit(new OperatorRequest.SetPlacement(wanted));
      if (topology.shards().size() > 1) {
        pair.getFirst().requestReshard(1);
      }
    }
    interfere(pair.getLast(), topology);
  }

  private List<SimSentinel> runningSentinels() {
    return cluster.sentinels().stream().filter(it -> it.isAlive() && !it.isFrozen()).toList();
  }

  private void interfere(SimSentinel sentinel, Topology topology) {
    if (willCancel && !topology.moves().isEmpty() && scheduler.random().nextInt(15) == 0) {
      willCancel = false;
      log.add("cancel the reshard at " + sentinel.host());
      sentinel.cancelReshard();
    } else if (conflictsLeft > 0
        && topology.shards().size() == 1
        && scheduler.random().nextBoolean()) {
      conflictsLeft--;
      if (scheduler.random().nextBoolean()) {
        log.add("request the rules [" + conflicting + "] at " + sentinel.host());
        sentinel.submit(new OperatorRequest.SetPlacement(conflicting));
      } else {
        log.add("request 2 shards at " + sentinel.host());
        sentinel.requestReshard(2);
      }
    }
  }
}
