package io.vedette.node.subsystem.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RequestedSavesTest {
  @Test
  void onlyASuccessfulSaveThatStartedAfterTheRequestReleasesLastsave() {
    RequestedSaves saves = new RequestedSaves();
    saves.add(2, 100);
    saves.onSaved(1);
    assertThat(saves.isPending()).isTrue();
    saves.onFailed(2);
    assertThat(saves.outcomeOf(2)).isEqualTo(RequestedSaves.Outcome.FAILED);
    assertThat(saves.heldLastSaveSeconds()).hasValue(100);
    saves.onSaved(3);
    assertThat(saves.outcomeOf(2)).isEqualTo(RequestedSaves.Outcome.SAVED);
    assertThat(saves.heldLastSaveSeconds()).isEmpty();
  }
}
