package io.vedette.protocol.health;

import io.vedette.runtime.json.Document;
import java.util.Comparator;
import java.util.List;

/**
 * A sentinel's report of the problems that block automatic recovery.
 *
 * @param findings causes before their effects
 * @param dataLosses the recorded losses that no operator has acknowledged
 * @param offeredTopology the version that the nodes have, if the sentinel has none; otherwise empty
 * @param silentNodes the nodes that keep the sentinel from adopting that topology
 */
public record RecoveryView(
    List<Problem> findings,
    List<String> dataLosses,
    List<BlockedShard> blocked,
    String offeredTopology,
    List<String> silentNodes)
    implements Document {
  /**
   * A shard without a master, or with a master that lacks a majority of its voters or is cut off.
   *
   * @param cutOffMaster the node of a master that runs, but does not answer a proxy; otherwise
   *     empty
   */
  public record BlockedShard(
      String name, boolean hasMaster, String cutOffMaster, List<Holding> copies)
      implements Document {
    public boolean needsMaster() {
      return !hasMaster || !cutOffMaster.isEmpty();
    }
  }

  /**
   * The data of one copy, as it last reported.
   *
   * @param state {@code running}, {@code loading}, {@code stopped}, {@code damaged files} or {@code
   *     unreachable}
   * @param dataEpoch the epoch of the master that wrote its newest data; -1 if unknown
   * @param offset its replication offset; -1 if unknown
   * @param lostBytes the data that it had in an earlier directory, and lacks now
   */
  public record Holding(
      String node, String state, boolean isVoter, long dataEpoch, long offset, long lostBytes)
      implements Document {
    /** Orders copies from the oldest data to the newest. */
    public static final Comparator<Holding> AGE =
        Comparator.comparingLong(Holding::dataEpoch).thenComparingLong(Holding::offset);

    public boolean isRunning() {
      return state.equals("running");
    }

    public boolean isLoading() {
      return state.equals("loading");
    }

    public boolean isUnreachable() {
      return state.equals("unreachable");
    }

    public boolean isDown() {
      return !isRunning() && !isLoading();
    }
  }

  /** Returns one sentence per finding. */
  public List<String> problems() {
    return Problem.sentences(findings);
  }
}
