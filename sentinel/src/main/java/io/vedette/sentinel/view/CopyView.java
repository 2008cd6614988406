package io.vedette.sentinel.view;

import io.vedette.control.message.CopyWeight;
import io.vedette.control.message.HealthReport;
import java.util.Optional;

/**
 * A shard copy as this sentinel sees it.
 *
 * @param isLeaseOverdue for a master, whether it has lacked a lease for longer than a handover
 * @param isLinkOverdue for a replica, whether it has lacked a link for longer than a planned change
 * @param report its latest health report
 * @param weight its size and load; empty until it reports them
 */
public record CopyView(
    String node,
    boolean down,
    boolean isLeaseOverdue,
    boolean isLinkOverdue,
    Optional<HealthReport> report,
    Optional<CopyWeight> weight) {}
