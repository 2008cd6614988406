package io.vedette.node.proxy.upstream.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HandoverCheckTest {
  private final HandoverCheck check = new HandoverCheck();

  @BeforeEach
  void appointTheFirstMaster() {
    check.onMasterChanged(false, 2);
  }

  @Test
  void writesSurviveASeriesOfHandovers() {
    check.onMasterChanged(true, 3);
    check.onMasterChanged(true, 4);

    assertThat(check.covers(2, 4)).isTrue();
    assertThat(check.covers(2, 5)).as("a connection was lost since").isFalse();
  }

  @Test
  void writesBeforeAFailoverAreNotCoveredByLaterHandovers() {
    check.onMasterChanged(false, 3);
    assertThat(check.covers(2, 3)).isFalse();
    check.onMasterChanged(true, 4);

    assertThat(check.covers(2, 4)).isFalse();
    assertThat(check.covers(3, 4)).isTrue();
  }

  @Test
  void aReportOfAnAbortedHandoverDoesNotCoverALaterFailover() {
    byte[] report = ReplyBytes.ascii(">2\r\n$8\r\nhandover\r\n:1\r\n");
    assertThat(check.onPush(report, 0, report.length)).isTrue();
    check.onMasterChanged(false, 3);

    assertThat(check.covers(2, 3)).isFalse();
  }
}
