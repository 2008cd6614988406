package io.vedette.sentinel.view;

import io.vedette.control.message.CopyWeight;
import io.vedette.control.message.HealthReport;
import java.util.Optional;

/**
 * A copy as this sentinel knows it.
 *
 * @param report its last word
 * @param weight what it holds; empty as long as it has not said
 */
public record CopyView(
    String node, boolean down, Optional<HealthReport> report, Optional<CopyWeight> weight) {}
