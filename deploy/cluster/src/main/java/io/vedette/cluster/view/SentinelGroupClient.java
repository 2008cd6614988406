package io.vedette.cluster.view;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.Timeout;
import io.vedette.protocol.topology.GroupView;
import java.util.function.Consumer;

/** Changes the voting sentinels, and waits for the result. Blocking and not thread-safe. */
public final class SentinelGroupClient {

  private final ClusterInventory inventory;
  private final SentinelRequests sentinels;

  public SentinelGroupClient(
      ClusterInventory inventory, Timeout timeout, Consumer<String> progress) {
    this.inventory = inventory;
    this.sentinels = new SentinelRequests(inventory, timeout, progress);
  }

  /** Returns whether this name or control address identifies a sentinel and not a node. */
  public boolean isSentinel(String name) {
    boolean isNode =
        inventory.members(ProcessRole.NODE).stream().anyMatch(it -> it.name().equals(name));
    return !isNode
        && (inventory.members(ProcessRole.SENTINEL).stream().anyMatch(it -> it.name().equals(name))
            || sentinels.awaitReports().stream()
                .anyMatch(report -> report.document().sentinels().contains(name)));
  }

  /** Returns the voters according to the sentinel with the newest topology. */
  public GroupView group() {
    return SentinelReport.newestDocument(sentinels.awaitReports()).sentinels();
  }

  /** Takes a sentinel's vote away. It then stops by itself. */
  public void remove(String sentinel) {
    GroupView before = group();
    ClusterException.require(!before.voters().isEmpty(), "no sentinel responds");
    ClusterException.require(
        before.contains(sentinel),
        sentinel + " is not a voting sentinel; to remove it, stop its process");
    sentinels.commit(
        _ -> true,
        report -> !report.document().sentinels().contains(sentinel),
        "SENTINEL",
        "LEAVE",
        sentinel);
  }

  /** Makes the running sentinels the only voters. */
  public void forgetStopped() {
    SentinelReport before =
        SentinelReport.newest(sentinels.reports())
            .orElseThrow(() -> new ClusterException("no sentinel responds"));
    sentinels.commit(
        _ -> true,
        report ->
            report.document().sentinels().hasMajority()
                && SentinelReport.AGE.compare(report, before) > 0,
        "SENTINEL",
        "RECOVER",
        "SENTINELS");
  }
}
