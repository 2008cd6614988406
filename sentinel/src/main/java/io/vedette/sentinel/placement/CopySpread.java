package io.vedette.sentinel.placement;

import io.vedette.control.message.Announce;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.Voters;
import io.vedette.protocol.topology.Zones;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Chooses the nodes that gain and lose shard copies. All choices minimize the same three costs, in
 * this order: pairs of a shard's copies in one zone, pairs on one host, and the imbalance of the
 * nodes' copy counts. Every move lowers these costs, so rebalancing terminates.
 */
final class CopySpread {
  /** A copy to add. {@link #surplus} then selects the copy that it replaces. */
  record Move(Shard shard, CopyLocation to) {}

  /** The numbers of a shard's other copies that share a copy's zone and host. */
  record Crowding(int inZone, int onHost) implements Comparable<Crowding> {
    static Crowding of(CopyLocation copy, List<CopyLocation> others) {
      int inZone = 0;
      int onHost = 0;
      for (CopyLocation other : others) {
        if (!other.node().equals(copy.node())) {
          inZone += Zones.areSame(copy.zone(), other.zone()) ? 1 : 0;
          onHost += copy.endpoint().host().equals(other.endpoint().host()) ? 1 : 0;
        }
      }
      return new Crowding(inZone, onHost);
    }

    @Override
    public int compareTo(Crowding other) {
      return inZone != other.inZone ? inZone - other.inZone : onHost - other.onHost;
    }
  }

  private record Candidate(Move move, int zoneGain, int fromCopies, int toCopies) {}

  private static final Comparator<Candidate> BENEFIT =
      Comparator.comparingInt(Candidate::zoneGain)
          .thenComparing(Candidate::toCopies, Comparator.reverseOrder())
          .thenComparing(candidate -> candidate.move.to.node(), Comparator.reverseOrder())
          .thenComparingInt(Candidate::fromCopies)
          .thenComparing(candidate -> candidate.move.shard.name());

  private final Topology topology;
  private final Map<String, Integer> copiesByNode = new HashMap<>();

  CopySpread(Topology topology) {
    this.topology = topology;
    for (Shard shard : topology.shards()) {
      Voters voters = shard.voters();
      shard.copies().stream()
          .map(CopyLocation::node)
          .filter(node -> !voters.isRemoving(node))
          .forEach(node -> copiesByNode.merge(node, 1, Integer::sum));
    }
  }

  /**
   * Chooses the location of a missing copy.
   *
   * @param staying the shard's copies that are neither lost nor on a leaving node
   * @param isPreferred breaks ties before the nodes' copy counts do
   */
  Optional<CopyLocation> missing(
      Shard shard,
      List<CopyLocation> staying,
      List<Announce> nodes,
      Predicate<String> isPreferred) {
    int k = topology.shards().indexOf(shard);
    return nodes.stream()
        .filter(node -> shard.copy(node.name()).isEmpty())
        .map(node -> InitialPlacement.copyOn(node, k))
        .min(
            Comparator.comparing((CopyLocation copy) -> Crowding.of(copy, staying))
                .thenComparing(copy -> !isPreferred.test(copy.node()))
                .thenComparing(copy -> copiesOn(copy.node()))
                .thenComparing(CopyLocation::node));
  }

  /** Chooses the replica to remove from a shard that has too many copies. */
  Optional<CopyLocation> surplus(Shard shard) {
    return shard.replicas().stream()
        .max(
            Comparator.comparing((CopyLocation copy) -> Crowding.of(copy, shard.copies()))
                .thenComparing(copy -> copiesOn(copy.node()))
                .thenComparing(CopyLocation::node));
  }

  /**
   * Chooses a replica's move to one of these nodes. The move either spreads its shard better over
   * zones, or goes to a node with at least two copies fewer without crowding a zone or host.
   */
  Optional<Move> nextMove(List<Announce> nodes) {
    int minCopies = nodes.stream().mapToInt(node -> copiesOn(node.name())).min().orElse(0);
    Candidate best = null;
    for (int k = 0; k < topology.shards().size(); k++) {
      Shard shard = topology.shards().get(k);
      for (CopyLocation from : shard.replicas()) {
        Crowding before = Crowding.of(from, shard.copies());
        int fromCopies = copiesOn(from.node());
        if (before.inZone == 0 && fromCopies < minCopies + 2) {
          continue;
        }
        List<CopyLocation> others = shard.withoutCopy(from.node()).copies();
        for (Announce node : nodes) {
          CopyLocation to = InitialPlacement.copyOn(node, k);
          Crowding after = Crowding.of(to, others);
          int zoneGain = before.inZone - after.inZone;
          int toCopies = copiesOn(to.node());
          // A node without a zone label may in fact be in the zone of another copy.
          boolean losesLabel = !from.zone().isEmpty() && to.zone().isEmpty();
          boolean balancesNodes =
              !losesLabel && after.compareTo(before) <= 0 && fromCopies >= toCopies + 2;
          if ((zoneGain > 0 || balancesNodes) && shard.copy(to.node()).isEmpty()) {
            Candidate next = new Candidate(new Move(shard, to), zoneGain, fromCopies, toCopies);
            best = best == null || BENEFIT.compare(next, best) > 0 ? next : best;
          }
        }
      }
    }
    return Optional.ofNullable(best).map(Candidate::move);
  }

  private int copiesOn(String node) {
    return copiesByNode.getOrDefault(node, 0);
  }
}
