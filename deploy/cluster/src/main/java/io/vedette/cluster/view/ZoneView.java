package io.vedette.cluster.view;

import io.vedette.client.Reply;
import java.util.List;
import java.util.Map;

/**
 * An availability zone and what its loss would cost, as a sentinel reports it.
 *
 * @param processes the names of the processes in the zone
 * @param shardsAtRisk shards that would keep fewer than half of their copies
 * @param isQuorumAtRisk whether too few sentinels would remain
 */
public record ZoneView(
    String name, List<String> processes, List<String> shardsAtRisk, boolean isQuorumAtRisk) {

  static ZoneView of(Reply zone) {
    Map<String, Reply> fields = zone.fields();
    return new ZoneView(
        fields.get("name").text(),
        fields.get("processes").items().stream().map(Reply::text).toList(),
        fields.get("shards-at-risk").items().stream().map(Reply::text).toList(),
        fields.get("quorum-at-risk").equals(new Reply.Number(1)));
  }

  /** Returns whether the cluster keeps its data and its sentinel quorum without this zone. */
  public boolean isLossTolerated() {
    return shardsAtRisk.isEmpty() && !isQuorumAtRisk;
  }
}
