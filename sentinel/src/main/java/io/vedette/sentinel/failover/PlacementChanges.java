package io.vedette.sentinel.failover;

import io.vedette.control.message.Announce;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.monitor.HealthMonitor;
import java.util.List;
import java.util.Optional;

/**
 * Holds the change of the placement rules that this sentinel is to propose. The rules change only
 * while one shard owns all slots and nothing migrates, so a change moves no key.
 */
final class PlacementChanges {

  private static final int REQUEST_MS = 10_000;

  /** A compare-and-set, so that requests at different sentinels do not undo each other. */
  private record Change(KeyPlacement from, KeyPlacement to, long untilMs) {

    boolean appliesTo(Topology topology) {
      return topology.placement().equals(from) && obstacle(topology).isEmpty();
    }
  }

  private final HealthMonitor monitor;
  private Optional<Change> requested = Optional.empty();

  PlacementChanges(HealthMonitor monitor) {
    this.monitor = monitor;
  }

  /** Returns the error reply; empty if the request is accepted. */
  Optional<Refusal> request(Topology committed, KeyPlacement placement, long nowMs) {
    if (!committed.isNone() && committed.placement().equals(placement)) {
      requested = Optional.empty();
      return Optional.empty();
    }
    Optional<Refusal> refusal = obstacle(committed).or(() -> conflict(placement, nowMs));
    if (refusal.isEmpty()) {
      long untilMs = monitor.journalLatency().requestClockMs(nowMs) + REQUEST_MS;
      requested = Optional.of(new Change(committed.placement(), placement, untilMs));
    }
    return refusal;
  }

  private static Optional<Refusal> obstacle(Topology topology) {
    if (topology.isNone()) {
      return Optional.of(Refusal.error("the database has no shards yet"));
    }
    if (topology.site().role() != SiteRole.PRIMARY) {
      return Optional.of(
          Refusal.error(
              "only the primary site can change the placement rules; a standby takes them from"
                  + " the archive"));
    }
    if (topology.shards().size() == 1) {
      return Optional.empty();
    }
    return Optional.of(
        Refusal.error(
            "placement rules can change only while one shard owns all slots and no slots migrate."
                + " Shrink the cluster with 'vedette reshard --shards 1' first, or restore a backup"
                + " into a new cluster that was created with --together"));
  }

  private Optional<Refusal> conflict(KeyPlacement placement, long nowMs) {
    List<String> nodes =
        monitor.members().availableNodes(nowMs).stream()
            .filter(node -> node.clientAddress().isPresent())
            .map(Announce::name)
            .toList();
    return nodes.isEmpty() || !placement.hasRules()
        ? Optional.empty()
        : Optional.of(
            Refusal.error(
                "placement rules cannot be combined with 'cluster-clients yes', which is set on "
                    + String.join(", ", nodes)
                    + ": Redis Cluster clients compute slots without the rules. Turn it off, or"
                    + " use hash tags"));
  }

  boolean isRequested() {
    return requested.isPresent();
  }

  /** Drops a request that is done, outdated or too old. */
  void expire(Topology committed, long nowMs) {
    long clockMs = monitor.journalLatency().requestClockMs(nowMs);
    requested =
        requested
            .filter(change -> change.appliesTo(committed) && clockMs < change.untilMs)
            .filter(change -> conflict(change.to, nowMs).isEmpty());
  }

  /** Returns the topology with the requested rules; empty if no request applies to it. */
  Optional<Topology> next(Topology base) {
    return requested
        .filter(change -> change.appliesTo(base))
        .map(change -> base.withPlacement(change.to));
  }
}
