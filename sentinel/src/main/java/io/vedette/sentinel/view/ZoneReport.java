package io.vedette.sentinel.view;

import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.health.ZoneView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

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

  static ZoneReport of(FailureModel model) {
    Map<String, Set<String>> names = model.zones();
    Set<String> unlabeled = names.getOrDefault("", Set.of());
    names.remove("");
    List<ZoneView> zones = new ArrayList<>();
    names.forEach((zone, members) ->
        zones.add(
            new ZoneView(
                zone,
                List.copyOf(members),
                model.shardsAtRisk(members),
                model.isQuorumAtRisk(members),
                model.shardsWithoutMajority(members),
                model.servesWithoutSentinels(members))));
    return zones.isEmpty() ? NONE : new ZoneReport(List.copyOf(zones), List.copyOf(unlabeled));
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
        String effect =
            zone.servesWithoutSentinels() ? "would prevent failovers" : "would stop all writes";
        risks.add(risk(zone, effect + ": too few sentinels would remain for a quorum"));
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
