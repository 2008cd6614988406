package io.vedette.sentinel.view;

import io.vedette.control.message.CopyWeight;
import io.vedette.control.message.HealthReport;
import java.util.Optional;

/**
 * A shard copy as this sentinel sees it.
 *
 * @param report its latest health report
 * @param weight its size and load; empty until it reports them
 */
public record CopyView(
    String node, boolean down, Optional<HealthReport> report, Optional<CopyWeight> weight) {}
