package io.vedette.drill.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class UnknownOutcomesTest {
  @Test
  void onlyNewIndeterminateErrorsCount() {
    Map<String, Long> before = Map.of("UNKNOWN", 2L);

    assertThat(UnknownOutcomes.between(before, Map.of("UNKNOWN", 2L, "TRYAGAIN", 5L), "handover"))
        .isEmpty();
    assertThat(UnknownOutcomes.between(before, Map.of("UNKNOWN", 3L, "UNBLOCKED", 1L), "handover"))
        .map(Violation::detail)
        .contains("2 commands got -UNKNOWN or -UNBLOCKED during handover");
  }
}
