package io.vedette.sentinel.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.CopyRole;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.ReplicationProgress;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyViewTest {
  @ParameterizedTest
  @CsvSource({"true, 0, false", "false, 200, false", "false, 3000, true"})
  void aReplicaHasTimeToConnectToANewMaster(boolean isLinkUp, long downMs, boolean isOverdue) {
    HealthReport report =
        new HealthReport(
            new Endpoint("node", 1),
            "shard-0",
            "node-1",
            1,
            "",
            1,
            0,
            CopyRole.REPLICA,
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
    CopyView copy = new CopyView("node-1", false, false, Optional.of(report), Optional.empty());
    assertThat(copy.isLinkOverdue()).isEqualTo(isOverdue);
  }
}
