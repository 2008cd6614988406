package io.vedette.node.subsystem.control;

import io.vedette.control.message.DownVote;
import io.vedette.control.message.HealthCheck;
import io.vedette.protocol.topology.Endpoint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Records which shard copies each sentinel reports as down in its health checks. Confined to the
 * shard's thread.
 */
public final class DownReports {
  /** How long a report stays valid, since its sentinel may have failed. */
  static final long VALID_MS = 5_000;

  private record Report(List<DownVote> down, long atMs) {}

  private final Map<Endpoint, Report> bySentinel = new HashMap<>();

  void on(HealthCheck check, long nowMs) {
    if (!check.down().isEmpty()) {
      bySentinel.put(check.from(), new Report(check.down(), nowMs));
    } else if (!bySentinel.isEmpty()) {
      bySentinel.remove(check.from());
    }
  }

  /** Returns how many sentinels report the copy as down. */
  public int count(String shard, String node, long nowMs) {
    int count = 0;
    for (Report report : bySentinel.values()) {
      boolean reportsDown =
          report.down().stream()
              .anyMatch(copy -> copy.shard().equals(shard) && copy.node().equals(node));
      count += reportsDown && nowMs - report.atMs() < VALID_MS ? 1 : 0;
    }
    return count;
  }
}
