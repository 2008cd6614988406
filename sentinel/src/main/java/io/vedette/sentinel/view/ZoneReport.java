package io.vedette.sentinel.view;

import io.vedette.control.message.Role;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * Describes what the loss of each zone would cost now, in addition to the copies and sentinels that
 * are already down.
 *
 * @param zones ordered by name; empty if no process has a zone
 * @param unlabeled the nodes and sentinels without a zone, if any process has one
 */
public record ZoneReport(List<Zone> zones, List<String> unlabeled) {
  public static final ZoneReport NONE = new ZoneReport(List.of(), List.of());

  private static final int MAX_LISTED_NAMES = 5;

  /**
   * One zone.
   *
   * @param shardsAtRisk shards that would keep fewer than half of their voters. They could not fail
   *     over, and could lose writes that a majority confirmed
   * @param shardsWithoutMajority shards of more than two voters that would keep exactly half of
   *     them. They would lose nothing, but could confirm no write
   * @param isQuorumAtRisk whether too few sentinels would remain for leases and failovers
   */
  public record Zone(
      String name,
      List<String> processes,
      List<String> shardsAtRisk,
      List<String> shardsWithoutMajority,
      boolean isQuorumAtRisk) {}

  /**
   * @param isDown whether a copy of a shard is down or has no data yet
   * @param neededSentinels the larger of the quorum and the majority
   */
  static ZoneReport of(
      Topology topology,
      List<ProcessView> processes,
      BiPredicate<Shard, CopyLocation> isDown,
      int neededSentinels) {
    Map<String, Set<String>> names = new TreeMap<>();
    for (CopyLocation copy : topology.copies()) {
      names.computeIfAbsent(copy.zone(), _ -> new TreeSet<>()).add(copy.node());
    }
    for (ProcessView process : processes) {
      if (process.role() != Role.PROXY || !process.zone().isEmpty()) {
        names.computeIfAbsent(process.zone(), _ -> new TreeSet<>()).add(process.name());
      }
    }
    Set<String> unlabeled = names.getOrDefault("", Set.of());
    names.remove("");
    List<Zone> zones = new ArrayList<>();
    names.forEach(
        (zone, members) ->
            zones.add(
                new Zone(
                    zone,
                    List.copyOf(members),
                    shardsLeftWith(topology, zone, isDown, (left, voters) -> 2 * left < voters),
                    shardsLeftWith(
                        topology, zone, isDown, (left, voters) -> 2 * left == voters && voters > 2),
                    isQuorumAtRisk(processes, zone, neededSentinels))));
    return zones.isEmpty() ? NONE : new ZoneReport(List.copyOf(zones), List.copyOf(unlabeled));
  }

  /**
   * Returns the shards that the loss of the zone would affect.
   *
   * @param test takes the number of voters that would remain, and the number of all voters
   */
  private static List<String> shardsLeftWith(
      Topology topology,
      String zone,
      BiPredicate<Shard, CopyLocation> isDown,
      BiPredicate<Long, Integer> test) {
    List<String> names = new ArrayList<>();
    for (Shard shard : topology.shards()) {
      List<CopyLocation> up =
          shard.copies().stream()
              .filter(it -> shard.voters().contains(it.node()) && !isDown.test(shard, it))
              .toList();
      long remaining = up.stream().filter(copy -> !copy.zone().equals(zone)).count();
      if (remaining < up.size() && test.test(remaining, shard.voters().nodes().size())) {
        names.add(shard.name());
      }
    }
    return names;
  }

  private static boolean isQuorumAtRisk(List<ProcessView> processes, String zone, int needed) {
    List<ProcessView> up =
        processes.stream().filter(it -> it.role() == Role.SENTINEL && it.alive()).toList();
    long remaining = up.stream().filter(sentinel -> !sentinel.zone().equals(zone)).count();
    return remaining < up.size() && remaining < needed;
  }

  /** Returns one sentence per risk, for the operator. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    for (Zone zone : zones) {
      String loss = "the loss of zone " + zone.name;
      if (!zone.shardsAtRisk.isEmpty()) {
        warnings.add(
            loss
                + " could lose data: it would leave fewer than half of the copies of "
                + abbreviate(zone.shardsAtRisk));
      }
      if (!zone.shardsWithoutMajority.isEmpty()) {
        warnings.add(
            loss
                + " would stop confirmed and cross-shard writes: it would leave no majority of the copies of "
                + abbreviate(zone.shardsWithoutMajority));
      }
      if (zone.isQuorumAtRisk) {
        warnings.add(loss + " would stop all writes: too few sentinels would remain for a quorum");
      }
    }
    if (!unlabeled.isEmpty()) {
      warnings.add("availability-zone is not set on " + abbreviate(unlabeled));
    }
    return warnings;
  }

  private static String abbreviate(List<String> names) {
    int omitted = names.size() - MAX_LISTED_NAMES;
    return omitted <= 0
        ? String.join(", ", names)
        : String.join(", ", names.subList(0, MAX_LISTED_NAMES)) + " and " + omitted + " more";
  }
}
