package io.vedette.protocol.health;

import io.vedette.runtime.json.Document;
import java.util.List;

/**
 * An availability zone and what its loss would cost, as a sentinel reports it.
 *
 * @param processes the names of the processes in the zone
 * @param shardsAtRisk shards that would keep fewer than half of their voters. They could not fail
 *     over, and could lose writes that a majority confirmed
 * @param shardsWithoutMajority shards of more than two voters that would keep exactly half of them.
 *     They would lose nothing, but could confirm no write
 * @param isQuorumAtRisk whether too few sentinels would remain
 * @param servesWithoutSentinels whether the masters would get leases from their replicas
 */
public record ZoneView(
    String name,
    List<String> processes,
    List<String> shardsAtRisk,
    boolean isQuorumAtRisk,
    List<String> shardsWithoutMajority,
    boolean servesWithoutSentinels)
    implements Document {

  /** Returns whether the cluster keeps its data and keeps serving without this zone. */
  public boolean isLossTolerated() {
    return shardsAtRisk.isEmpty() && (!isQuorumAtRisk || servesWithoutSentinels);
  }
}
