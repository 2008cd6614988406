package io.vedette.cluster.view;

import io.vedette.client.Reply;
import io.vedette.protocol.health.Problem;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * A sentinel's report of the problems that block automatic recovery.
 *
 * @param offeredTopology the version that the nodes have, if the sentinel has none; otherwise empty
 * @param silentNodes the nodes that keep the sentinel from adopting that topology
 */
public record RecoveryView(
    List<Problem> findings,
    List<String> dataLosses,
    List<BlockedShard> blocked,
    String offeredTopology,
    List<String> silentNodes) {
  static final RecoveryView NONE = new RecoveryView(List.of(), List.of(), List.of(), "", List.of());

  /**
   * A shard without a master, or with a master that lacks a majority of its voters or is cut off.
   *
   * @param cutOffMaster the node of a master that runs, but does not answer a proxy; otherwise
   *     empty
   */
  public record BlockedShard(
      String name, boolean hasMaster, String cutOffMaster, List<Holding> copies) {
    public boolean needsMaster() {
      return !hasMaster || !cutOffMaster.isEmpty();
    }
  }

  /**
   * The data of one copy, as it last reported.
   *
   * @param dataEpoch the epoch of the master that wrote its newest data; -1 if unknown
   * @param offsetBytes its replication offset; -1 if unknown
   * @param lostBytes the data that it had in an earlier directory, and lacks now
   */
  public record Holding(
      String node,
      String state,
      boolean isVoter,
      long dataEpoch,
      long offsetBytes,
      long lostBytes) {
    /** Orders copies from the oldest data to the newest. */
    public static final Comparator<Holding> AGE =
        Comparator.comparingLong(Holding::dataEpoch).thenComparingLong(Holding::offsetBytes);

    public boolean isRunning() {
      return state.equals("running");
    }

    public boolean isLoading() {
      return state.equals("loading");
    }

    public boolean isDown() {
      return !isRunning() && !isLoading();
    }
  }

  /** Returns one sentence per finding. */
  public List<String> problems() {
    return Problem.sentences(findings);
  }

  /** Reads the field {@code recovery} of {@code SENTINEL TOPOLOGY}, which earlier releases lack. */
  static RecoveryView of(Reply reply) {
    if (reply == null) {
      return NONE;
    }
    Map<String, Reply> fields = reply.fields();
    return new RecoveryView(
        HealthReplies.findings(fields),
        texts(fields.get("data-losses")),
        fields.get("blocked").items().stream().map(it -> shard(it.fields())).toList(),
        fields.get("offered-topology").text(),
        texts(fields.get("silent-nodes")));
  }

  private static BlockedShard shard(Map<String, Reply> fields) {
    return new BlockedShard(
        fields.get("name").text(),
        number(fields, "has-master") == 1,
        fields.containsKey("cut-off-master") ? fields.get("cut-off-master").text() : "",
        fields.get("copies").items().stream().map(it -> holding(it.fields())).toList());
  }

  private static Holding holding(Map<String, Reply> fields) {
    return new Holding(
        fields.get("node").text(),
        fields.get("state").text(),
        number(fields, "voter") == 1,
        number(fields, "data-epoch"),
        number(fields, "offset"),
        fields.containsKey("lost-bytes") ? number(fields, "lost-bytes") : 0);
  }

  private static long number(Map<String, Reply> fields, String name) {
    return Long.parseLong(fields.get(name).text());
  }

  private static List<String> texts(Reply list) {
    return list.items().stream().map(Reply::text).toList();
  }
}
