package io.vedette.node.subsystem.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LinkErrorLogFilterTest {
  private final LinkErrorLogFilter reasons = new LinkErrorLogFilter();

  @Test
  void eachKindIsToldOnceAMinute() {
    assertThat(reasons.isNews("Connection refused", 0)).isTrue();
    assertThat(reasons.isNews("WRONGPASS", 50)).isTrue();
    assertThat(reasons.isNews("Connection refused", 100)).isFalse();
    assertThat(reasons.isNews("damaged at byte 17", 150)).isTrue();
    assertThat(reasons.isNews("damaged at byte 9345", 200)).isFalse();
    assertThat(reasons.isNews("Connection refused", LinkErrorLogFilter.AGAIN_MS)).isTrue();
    reasons.forget();
    assertThat(reasons.isNews("WRONGPASS", LinkErrorLogFilter.AGAIN_MS)).isTrue();
  }
}
