package io.vedette.sentinel.view;

import io.vedette.control.message.ReplicationProgress;
import io.vedette.protocol.health.Problem;
import java.util.List;
import java.util.Optional;

/**
 * The problems that prevent a cluster from recovering automatically, as one sentinel sees them.
 *
 * @param findings causes before their effects
 * @param dataLosses the recorded losses that no operator has acknowledged
 * @param blocked the shards that have no master, or no majority of voters
 * @param offeredTopology the version that this sentinel, which has no topology, has received from a
 *     node; otherwise empty
 * @param silentNodes the nodes that keep the sentinel from adopting that topology
 */
public record RecoveryReport(
    List<Problem> findings,
    List<String> dataLosses,
    List<BlockedShard> blocked,
    String offeredTopology,
    List<String> silentNodes) {
  public static final RecoveryReport NONE =
      new RecoveryReport(List.of(), List.of(), List.of(), "", List.of());

  /**
   * A shard that accepts no writes, or has lost its redundancy.
   *
   * @param cutOffMaster the node of a master that runs, but does not answer a proxy; otherwise
   *     empty
   */
  public record BlockedShard(
      String name, boolean hasMaster, String cutOffMaster, List<CopyHolding> copies) {}

  /**
   * The data of one copy, as it last reported.
   *
   * @param state {@code running}, {@code loading}, {@code stopped} or {@code unreachable}
   * @param progress empty if the copy has never reported to this sentinel
   * @param lostBytes the fsynced data that the copy had in an earlier directory, and lacks now
   */
  public record CopyHolding(
      String node,
      String state,
      boolean isVoter,
      Optional<ReplicationProgress> progress,
      long lostBytes) {}

  /** Returns one sentence per finding. */
  public List<String> problems() {
    return Problem.sentences(findings);
  }
}
