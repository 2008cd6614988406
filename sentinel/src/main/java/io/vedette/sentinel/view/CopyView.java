package io.vedette.sentinel.view;

import io.vedette.control.message.CopyWeight;
import io.vedette.control.message.HealthReport;
import java.util.Optional;

/**
 * A shard copy as this sentinel sees it.
 *
 * @param isLeaseOverdue for a master, whether it has lacked a lease for longer than a handover
 * @param report its latest health report
 * @param weight its size and load; empty until it reports them
 */
public record CopyView(
    String node,
    boolean down,
    boolean isLeaseOverdue,
    Optional<HealthReport> report,
    Optional<CopyWeight> weight) {
  /** Longer than a replica needs to follow a new master, or to copy an empty shard. */
  private static final int CONNECT_MS = 3_000;

  /** Returns whether this replica's link is down, and for longer than a planned change explains. */
  public boolean isLinkOverdue() {
    return report.filter(it -> !it.linkUp() && it.linkDownMs() >= CONNECT_MS).isPresent();
  }
}
