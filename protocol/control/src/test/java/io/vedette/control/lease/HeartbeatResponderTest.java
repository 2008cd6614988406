package io.vedette.control.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.CopyRole;
import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.ReplicationProgress;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HeartbeatResponderTest {
  private static final Endpoint ANY = new Endpoint("h", 1);

  private final HeartbeatResponder responder = new HeartbeatResponder();

  private static HealthCheck check(long seq) {
    return new HealthCheck(ANY, "shard-0", seq, 1, -1, 1_000);
  }

  private static HealthReport report(long seq, long clockMs) {
    return new HealthReport(
        ANY,
        "shard-0",
        "node-1",
        5,
        "r".repeat(40),
        seq,
        clockMs,
        CopyRole.MASTER,
        1,
        TopologyVersion.NONE,
        ReplicationProgress.EMPTY,
        true,
        0,
        Optional.empty(),
        100,
        true,
        List.of(),
        HealthReport.More.NOTHING);
  }

  @Test
  void nobodyAnswersForACopyThatHasNeverDoneSo() {
    responder.onCheck(check(1), 0);
    assertThat(responder.onCheck(check(2), HeartbeatResponder.BUSY_MS)).isEmpty();
  }

  @Test
  void aBusyCopyIsAnsweredForUntilItAnswersOrIsGivenUp() {
    responder.onReport(report(1, 0));
    assertThat(responder.onCheck(check(2), 100)).isEmpty();
    assertThat(responder.onCheck(check(3), 100 + HeartbeatResponder.BUSY_MS))
        .contains(report(3, 100 + HeartbeatResponder.BUSY_MS));
    assertThat(responder.onCheck(check(4), 100 + HeartbeatResponder.LIMIT_MS)).isEmpty();
    responder.onReport(report(4, 11_000));
    assertThat(responder.onCheck(check(5), 12_000)).isEmpty();
    assertThat(responder.onCheck(check(6), 12_000 + HeartbeatResponder.BUSY_MS)).isPresent();
  }

  @Test
  void grantsThatWaitInTheQueueOfABusyCopyCount() {
    Lease lease = new Lease(1);
    lease.appoint(1);
    responder.onCheck(new HealthCheck(ANY, "shard-0", 1, 1, 5_000, 1_000), 5_010);
    responder.onCheck(new HealthCheck(ANY, "shard-0", 2, 1, -1, 1_000), 5_020);
    assertThat(lease.isHeld(5_500)).isFalse();
    responder.renew(lease, 5_500);
    assertThat(lease.isHeld(5_500)).isTrue();
    assertThat(lease.isHeld(5_950)).as("from the echoed clock, less the drift").isFalse();
  }
}
