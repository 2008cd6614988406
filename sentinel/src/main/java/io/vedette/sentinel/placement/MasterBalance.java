package io.vedette.sentinel.placement;

import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Selects the next master to move, so that eventually the master counts of any two hosts differ by
 * at most one. If all nodes are on one host, nodes are compared instead.
 *
 * <p>The fullest host may share no shard with the emptiest one. Masters then move along a chain of
 * intermediate hosts, last link first. Each step shortens the chain, so the process terminates.
 *
 * <p>Once the hosts are even, masters move to zones with fewer masters, as far as the hosts stay
 * even. The two goals therefore never undo each other.
 */
public final class MasterBalance {
  /** A master that moves, and the replica that takes over. */
  public record Move(Shard shard, CopyLocation to) {}

  private final List<Shard> shards;
  private final BiPredicate<Shard, CopyLocation> mayTake;
  private final Function<CopyLocation, String> place;
  private final Map<String, Integer> masters = new TreeMap<>();

  private MasterBalance(Topology topology, BiPredicate<Shard, CopyLocation> mayTake) {
    this.shards = topology.shards();
    this.mayTake = mayTake;
    long hosts =
        shards.stream()
            .flatMap(shard -> shard.copies().stream())
            .map(MasterBalance::host)
            .distinct()
            .count();
    this.place = hosts > 1 ? MasterBalance::host : CopyLocation::node;
    for (Shard shard : shards) {
      shard.copies().forEach(copy -> masters.putIfAbsent(place.apply(copy), 0));
      masters.merge(place.apply(shard.masterCopy()), 1, Integer::sum);
    }
  }

  private static String host(CopyLocation copy) {
    return copy.endpoint().host();
  }

  /**
   * Returns the next move; empty if none improves the balance.
   *
   * @param mayTake whether a replica may become the master of its shard
   */
  static Optional<Move> next(Topology topology, BiPredicate<Shard, CopyLocation> mayTake) {
    MasterBalance balance = new MasterBalance(topology, mayTake);
    return balance.masters.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .flatMap(place -> balance.findOffloadMove(place.getKey(), place.getValue()).stream())
        .findFirst()
        .or(balance::evenZones);
  }

  private Optional<Move> evenZones() {
    Map<String, Integer> byZone = new TreeMap<>();
    shards.forEach(shard -> byZone.merge(shard.masterCopy().zone(), 1, Integer::sum));
    for (Shard shard : shards) {
      CopyLocation from = shard.masterCopy();
      for (CopyLocation to : shard.replicas()) {
        if (!from.zone().isEmpty()
            && !to.zone().isEmpty()
            && byZone.get(from.zone()) >= byZone.getOrDefault(to.zone(), 0) + 2
            && masters.get(place.apply(from)) > masters.get(place.apply(to))
            && mayTake.test(shard, to)) {
          return Optional.of(new Move(shard, to));
        }
      }
    }
    return Optional.empty();
  }

  /** Searches for the shortest chain to a host or node with at least two fewer masters. */
  private Optional<Move> findOffloadMove(String full, int count) {
    Map<String, Move> seen = new TreeMap<>();
    ArrayDeque<String> places = new ArrayDeque<>(List.of(full));
    while (!places.isEmpty()) {
      String from = places.remove();
      for (Shard shard : shards) {
        if (!place.apply(shard.masterCopy()).equals(from)) {
          continue;
        }
        for (CopyLocation copy : shard.replicas()) {
          String to = place.apply(copy);
          if (to.equals(full) || seen.containsKey(to) || !mayTake.test(shard, copy)) {
            continue;
          }
          Move move = new Move(shard, copy);
          if (masters.get(to) <= count - 2) {
            return Optional.of(move);
          }
          seen.put(to, move);
          places.add(to);
        }
      }
    }
    return Optional.empty();
  }
}
