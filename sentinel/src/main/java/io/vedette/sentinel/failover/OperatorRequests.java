package io.vedette.sentinel.failover;

import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.monitor.CopyFailureDetector;
import io.vedette.sentinel.monitor.HealthMonitor;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks an operator's {@link OperatorRequest}s, and holds them until a leader has carried them
 * out. A request applies only to the state that the operator saw, and expires, so that it cannot
 * take effect in a later failure.
 */
public final class OperatorRequests {
  private static final int REQUEST_MS = 10_000;

  private record Promotion(OperatorRequest.Promote request, long shardEpoch, long untilMs) {}

  private final VoteLedger ledger;
  private final HealthMonitor monitor;
  private final TopologyRecovery topologyRecovery;
  private final GroupChanges groupChanges;
  private final UpgradeChanges upgradeChanges;
  private final ReshardRequests reshardRequests;
  private final Map<String, Promotion> promotions = new HashMap<>();
  private final Map<String, Long> forgottenUntilMs = new HashMap<>();
  private final Map<String, String> acknowledgedLosses = new HashMap<>();

  OperatorRequests(
      VoteLedger ledger,
      HealthMonitor monitor,
      TopologyRecovery topologyRecovery,
      GroupChanges groupChanges,
      UpgradeChanges upgradeChanges,
      ReshardRequests reshardRequests) {
    this.reshardRequests = reshardRequests;
    this.upgradeChanges = upgradeChanges;
    this.groupChanges = groupChanges;
    this.ledger = ledger;
    this.monitor = monitor;
    this.topologyRecovery = topologyRecovery;
  }

  /** Returns the error reply; empty if the request is accepted. */
  public Optional<Refusal> request(OperatorRequest request, long nowMs) {
    return switch (request) {
      case OperatorRequest.Promote promote -> promote(promote, nowMs);
      case OperatorRequest.Forget(Set<String> nodes) -> forget(nodes, nowMs);
      case OperatorRequest.AdoptTopology _ -> adoptTopology();
      case OperatorRequest.RemoveSentinel(String name) -> groupChanges.requestRemoval(name, nowMs);
      case OperatorRequest.ForgetProxy(String name) ->
          monitor.members().tryForgetProxy(name, nowMs)
              ? Optional.empty()
              : Optional.of(Refusal.error(name + " is running: stop it, and it leaves by itself"));
      case OperatorRequest.ForceSentinels _ -> groupChanges.force(nowMs);
      case OperatorRequest.Upgrade(UpgradeStep step) -> upgradeChanges.request(step, nowMs);
      case OperatorRequest.DrillReshard(int shards) ->
          reshardRequests.request(ledger.committed(), shards, ReshardRequests.Origin.DRILL, nowMs);
      case OperatorRequest.SetPlacement(KeyPlacement placement) ->
          reshardRequests.requestPlacement(ledger.committed(), placement, nowMs);
      case OperatorRequest.Acknowledge _ -> {
        ledger.committed().shards().forEach(it -> acknowledgedLosses.put(it.name(), it.dataLoss()));
        yield Optional.empty();
      }
    };
  }

  private Optional<Refusal> promote(OperatorRequest.Promote request, long nowMs) {
    String name = request.shard();
    Shard shard = ledger.committed().shard(name).orElse(null);
    if (shard == null) {
      return Optional.of(Refusal.error("No such master with that name"));
    }
    if (!monitor.downQuorum().isDown(shard) && !monitor.replicas().isCutOffFromAProxy(shard)) {
      return Optional.of(
          Refusal.error(
              "a quorum of sentinels does not consider the master of "
                  + name
                  + " down: use SENTINEL FAILOVER to replace a running master"));
    }

    if (monitor.copy(name, request.node()).filter(CopyFailureDetector::isRunning).isEmpty()) {
      return Optional.of(Refusal.error(request.node() + " has no running copy of " + name));
    }
    Set<String> down = new TreeSet<>();
    for (CopyLocation place : shard.copies()) {
      CopyFailureDetector copy = monitor.copy(name, place.node()).orElseThrow();
      if (!copy.isRunning()) {
        down.add(place.node());
      } else if (copy.isLoading()) {
        return Optional.of(
            Refusal.tryAgain(place.node() + " is still loading its copy of " + name));
      }
    }
    if (!down.equals(request.lostNodes())) {
      return Optional.of(
          Refusal.error(
              "the copies of "
                  + name
                  + " that are down are now "
                  + down
                  + ", not "
                  + new TreeSet<>(request.lostNodes())
                  + ": run 'vedette recover' again"));
    }
    promotions.put(name, new Promotion(request, shard.epoch(), deadlineMs(nowMs)));
    return Optional.empty();
  }

  private Optional<Refusal> forget(Set<String> nodes, long nowMs) {
    for (String node : new TreeSet<>(nodes)) {
      if (ledger.committed().shardsOn(node).isEmpty()) {
        return Optional.of(Refusal.error(node + " has no shard copies"));
      }
      if (!isDown(node)) {
        return Optional.of(Refusal.error(node + " is running: use SENTINEL LEAVE to remove it"));
      }
    }
    nodes.forEach(node -> forgottenUntilMs.put(node, deadlineMs(nowMs)));
    return Optional.empty();
  }

  private long deadlineMs(long nowMs) {
    return monitor.journalLatency().requestClockMs(nowMs) + REQUEST_MS;
  }

  private boolean isDown(String node) {
    return ledger.committed().shardsOn(node).stream()
        .allMatch(shard ->
            monitor.copy(shard.name(), node).filter(CopyFailureDetector::isRunning).isEmpty());
  }

  private Optional<Refusal> adoptTopology() {
    if (topologyRecovery.offered().isEmpty()) {
      return Optional.of(
          Refusal.error(
              ledger.accepted().isNone()
                  ? "no running node has sent a topology"
                  : "this sentinel already has a topology"));
    }
    topologyRecovery.force();
    return Optional.empty();
  }

  /** Drops the requests that are done, have expired, or concern a state that has changed. */
  void expire(Topology committed, long nowMs) {
    long clockMs = monitor.journalLatency().requestClockMs(nowMs);
    promotions
        .entrySet()
        .removeIf(entry ->
            clockMs >= entry.getValue().untilMs
                || committed
                    .shard(entry.getKey())
                    .filter(shard -> shard.epoch() == entry.getValue().shardEpoch)
                    .isEmpty());
    forgottenUntilMs.entrySet().removeIf(it -> clockMs >= it.getValue() || !isDown(it.getKey()));
    acknowledgedLosses
        .keySet()
        .removeIf(name -> committed.shard(name).filter(this::isAcknowledged).isEmpty());
  }

  boolean hasPromotions() {
    return !promotions.isEmpty();
  }

  Optional<OperatorRequest.Promote> promotion(String shard) {
    return Optional.ofNullable(promotions.get(shard)).map(Promotion::request);
  }

  Set<String> forgottenNodes() {
    return forgottenUntilMs.keySet();
  }

  boolean isAcknowledged(Shard shard) {
    return !shard.dataLoss().isEmpty()
        && shard.dataLoss().equals(acknowledgedLosses.get(shard.name()));
  }
}
