package io.vedette.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ElectionWarmUpTest {
  @Test
  void theScratchSentinelsReplaceTheirMaster() {
    assertThat(new ElectionWarmUp().run()).isTrue();
  }
}
