package io.vedette.sentinel.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.CopyRole;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.ReplicationProgress;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OverdueLinkTest {
  @ParameterizedTest
  @CsvSource({
    "REPLICA, true, 0, 60000, false",
    "REPLICA, false, 200, 60000, false",
    "REPLICA, false, 3000, 0, true",
    "NONE, false, 0, 200, false",
    "NONE, false, 0, 3000, true"
  })
  void aCopyHasTimeToGetItsRoleAndToConnect(
      CopyRole role, boolean isLinkUp, long downMs, long inRoleMs, boolean isOverdue) {
    HealthReport report =
        new HealthReport(
            new Endpoint("node", 1),
            "shard-0",
            "node-1",
            1,
            "",
            1,
            0,
            role,
            1,
            TopologyVersion.NONE,
            ReplicationProgress.EMPTY,
            isLinkUp,
            downMs,
            Optional.empty(),
            HealthReport.DEFAULT_PRIORITY,
            false,
            List.of(),
            new HealthReport.More(true, List.of(), Optional.empty()));
    CopyLocation location = new CopyLocation("node-1", new Endpoint("node", 2), report.from());
    CopyFailureDetector copy = new CopyFailureDetector("shard-0", location, 0, 0);
    copy.nextSeq(10_000);
    copy.onReport(report, 10_000, 10_000);
    assertThat(copy.isLinkOverdue(10_000 + inRoleMs)).isEqualTo(isOverdue);
  }
}
