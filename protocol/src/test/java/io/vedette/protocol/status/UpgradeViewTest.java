package io.vedette.protocol.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.FeatureLevel;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UpgradeViewTest {
  @Test
  void aRollbackNeedsAHold() {
    UpgradeView view =
        new UpgradeView(
            FeatureLevel.RELEASE_0_10,
            FeatureLevel.SUPPORTED,
            false,
            0,
            List.of(),
            Map.of(),
            false);
    assertThat(view.summary())
        .isEqualTo("feature level 5; a rollback to 0.10 needs 'vedette upgrade hold' first");
  }

  @Test
  void aLevelAboveThatOfThePreviousReleasePreventsARollback() {
    FeatureLevel next = new FeatureLevel(FeatureLevel.PREVIOUS_RELEASE.number() + 1);
    UpgradeView view = new UpgradeView(next, next, false, 0, List.of(), Map.of(), false);
    assertThat(view.isRollbackPossible()).isFalse();
    assertThat(view.summary()).endsWith(", which needs release 0.11 or later");
  }
}
