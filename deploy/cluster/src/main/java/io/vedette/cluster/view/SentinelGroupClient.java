package io.vedette.cluster.view;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.Timeout;
import io.vedette.protocol.topology.GroupView;
import java.util.List;
import java.util.function.Consumer;

/** Changes the voting sentinels, and waits for the result. Blocking and not thread-safe. */
public final class SentinelGroupClient {

  private final ClusterInventory inventory;
  private final SentinelRequests sentinels;
  private final Timeout timeout;
  private final Consumer<String> progress;

  public SentinelGroupClient(
      ClusterInventory inventory, Timeout timeout, Consumer<String> progress) {
    this.inventory = inventory;
    this.timeout = timeout;
    this.progress = progress;
    this.sentinels = new SentinelRequests(inventory);
  }

  /** Returns whether this name or control address identifies a sentinel and not a node. */
  public boolean isSentinel(String name) {
    boolean isNode =
        inventory.members(ProcessRole.NODE).stream().anyMatch(it -> it.name().equals(name));
    return !isNode
        && (inventory.members(ProcessRole.SENTINEL).stream().anyMatch(it -> it.name().equals(name))
            || awaitReports().stream().anyMatch(report -> report.group().contains(name)));
  }

  /** Returns the voters according to the sentinel with the newest topology. */
  public GroupView group() {
    return SentinelReport.newest(awaitReports()).map(SentinelReport::group).orElse(GroupView.NONE);
  }

  private List<SentinelReport> awaitReports() {
    List<SentinelReport> reports = sentinels.reports();
    if (!reports.isEmpty()) {
      return reports;
    }
    new SentinelCaller(inventory, timeout, progress).awaitResponse();
    return sentinels.reports();
  }

  /** Takes a sentinel's vote away. It then stops by itself. */
  public void remove(String sentinel) {
    GroupView before = group();
    if (before.voters().isEmpty()) {
      throw new ClusterException("no sentinel responds");
    }
    if (!before.contains(sentinel)) {
      throw new ClusterException(
          sentinel + " is not a voting sentinel; to remove it, stop its process");
    }
    sentinels.commit(
        _ -> true,
        report -> !report.group().contains(sentinel),
        timeout,
        progress,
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
        report -> report.group().hasMajority() && SentinelReport.AGE.compare(report, before) > 0,
        timeout,
        progress,
        "SENTINEL",
        "RECOVER",
        "SENTINELS");
  }
}
