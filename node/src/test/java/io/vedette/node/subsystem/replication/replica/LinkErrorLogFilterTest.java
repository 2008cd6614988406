package io.vedette.node.subsystem.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LinkErrorLogFilterTest {
  private final LinkErrorLogFilter reasons = new LinkErrorLogFilter();

  @Test
  void logsEachKindOfErrorOncePerMinute() {
    assertThat(reasons.tryRecordError("Connection refused", 0)).isTrue();
    assertThat(reasons.tryRecordError("WRONGPASS", 50)).isTrue();
    assertThat(reasons.tryRecordError("Connection refused", 100)).isFalse();
    assertThat(reasons.tryRecordError("damaged at byte 17", 150)).isTrue();
    assertThat(reasons.tryRecordError("damaged at byte 9345", 200)).isFalse();
    assertThat(reasons.tryRecordError("Connection refused", LinkErrorLogFilter.LOG_INTERVAL_MS))
        .isTrue();
    reasons.forget();
    assertThat(reasons.tryRecordError("WRONGPASS", LinkErrorLogFilter.LOG_INTERVAL_MS)).isTrue();
  }
}
