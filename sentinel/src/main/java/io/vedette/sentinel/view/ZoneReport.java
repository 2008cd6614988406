package io.vedette.sentinel.view;

import io.vedette.control.message.Role;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.health.ZoneView;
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
public record ZoneReport(List<ZoneView> zones, List<String> unlabeled) {
  public static final ZoneReport NONE = new ZoneReport(List.of(), List.of());

  private static final int MAX_LISTED_NAMES = 5;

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
    List<ZoneView> zones = new ArrayList<>();
    names.forEach(
        (zone, members) ->
            zones.add(
                new ZoneView(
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
    return Problem.sentences(risks());
  }

  List<Problem> risks() {
    List<Problem> risks = new ArrayList<>();
    for (ZoneView zone : zones) {
      if (!zone.shardsAtRisk().isEmpty()) {
        risks.add(
            risk(
                zone,
                "could lose data: it would leave fewer than half of the copies of "
                    + abbreviate(zone.shardsAtRisk())));
      }
      if (!zone.shardsWithoutMajority().isEmpty()) {
        risks.add(
            risk(
                zone,
                "would stop confirmed and cross-shard writes: it would leave no majority of the copies of "
                    + abbreviate(zone.shardsWithoutMajority())));
      }
      if (zone.isQuorumAtRisk()) {
        risks.add(risk(zone, "would stop all writes: too few sentinels would remain for a quorum"));
      }
    }
    if (!unlabeled.isEmpty()) {
      risks.add(
          ProblemCode.CONFIGURATION.of(
              Problem.CLUSTER, "availability-zone is not set on " + abbreviate(unlabeled)));
    }
    return risks;
  }

  private static Problem risk(ZoneView zone, String effect) {
    return ProblemCode.ZONE_AT_RISK.of(
        zone.name(), "the loss of zone " + zone.name() + " " + effect);
  }

  private static String abbreviate(List<String> names) {
    int omitted = names.size() - MAX_LISTED_NAMES;
    return omitted <= 0
        ? String.join(", ", names)
        : String.join(", ", names.subList(0, MAX_LISTED_NAMES)) + " and " + omitted + " more";
  }
}
