package io.vedette.node.proxy.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HandoverCheckTest {
  private final HandoverCheck check = new HandoverCheck();

  @BeforeEach
  void appointTheFirstMaster() {
    check.onMasterChanged(0, 2);
  }

  private void handOver(long epoch, long generation, boolean hasAllWrites) {
    check.onReport(new HandoverCheck.Report(epoch, "history:" + epoch));
    check.onMasterChanged(epoch, generation);
    check.onVerdict(check.toVerify(), hasAllWrites);
  }

  @Test
  void writesSurviveASeriesOfVerifiedHandovers() {
    handOver(1, 3, true);
    handOver(2, 4, true);

    assertThat(check.covers(2, 4)).isTrue();
    assertThat(check.covers(2, 5)).as("a connection was lost since").isFalse();
  }

  @Test
  void aMasterThatLacksWritesEndsTheSeries() {
    handOver(1, 3, false);
    assertThat(check.covers(2, 3)).isFalse();
    handOver(2, 4, true);

    assertThat(check.covers(2, 4)).isFalse();
    assertThat(check.covers(3, 4)).isTrue();
  }

  @Test
  void aReportOfAnAbortedHandoverProvesNothing() {
    check.onReport(new HandoverCheck.Report(1, "history:1"));
    check.onMasterChanged(2, 3);

    assertThat(check.covers(2, 3)).isFalse();
  }
}
