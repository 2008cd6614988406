package io.vedette.node.subsystem.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.DownVote;
import io.vedette.control.message.HealthCheck;
import io.vedette.protocol.topology.Endpoint;
import java.util.List;
import org.junit.jupiter.api.Test;

class DownReportsTest {
  private final DownReports reports = new DownReports();

  private static HealthCheck check(int sentinel, DownVote... down) {
    return new HealthCheck(new Endpoint("s" + sentinel, 1), "shard-0", 1, 1, -1, 1)
        .with(List.of(down));
  }

  @Test
  void countsOneReportPerSentinelUntilItExpires() {
    DownVote down = new DownVote("shard-1", "node-2", 4, false);
    reports.on(check(1, down), 0);
    reports.on(check(1, down), 1_000);
    reports.on(check(2, down), 2_000);
    assertThat(reports.count("shard-1", "node-2", 2_000)).isEqualTo(2);
    assertThat(reports.count("shard-0", "node-2", 2_000)).isZero();
    assertThat(reports.count("shard-1", "node-2", 1_000 + DownReports.VALID_MS)).isOne();
    reports.on(check(2), 2_100);
    assertThat(reports.count("shard-1", "node-2", 2_100)).isOne();
  }
}
