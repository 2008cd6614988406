package io.vedette.drill.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InvariantsTest {
  private static final List<String> JOBS = List.of("a", "b");

  @Test
  void findsHalfATransfer() {
    assertThat(Invariants.total(List.of(93L, 107L), 200)).isEmpty();
    assertThat(Invariants.total(List.of(100L, 107L), 200))
        .contains(new Violation(Check.ATOMICITY, "the accounts total 207 instead of 200"));
  }

  @Test
  void findsMissingAndDuplicatedJobs() {
    assertThat(Invariants.jobs(List.of("b", "a"), JOBS)).isEmpty();
    assertThat(Invariants.jobs(List.of("a"), JOBS)).isPresent();
    assertThat(Invariants.jobs(List.of("a", "b", "b"), JOBS)).isPresent();
    assertThat(Invariants.jobs(List.of("a", "a"), JOBS).orElseThrow().detail())
        .isEqualTo("the job lists lack [b] and have extra copies of [a]");
  }

  @ParameterizedTest
  @CsvSource({
    "CONFIRMED, false, true,",
    "REFUSED, true, false,",
    "UNKNOWN, true, false,",
    "UNKNOWN, false, true,",
    "CONFIRMED, true, true, ATOMICITY",
    "UNKNOWN, false, false, ATOMICITY",
    "CONFIRMED, true, false, DURABILITY",
    "REFUSED, false, true, AT_MOST_ONCE"
  })
  void checksBothKeysOfARenameAgainstItsOutcome(
      Outcome outcome, boolean hasOld, boolean hasNew, Check failed) {
    assertThat(
            Invariants.rename("a", "b", outcome, hasOld, hasNew).map(Violation::check).orElse(null))
        .isEqualTo(failed);
  }
}
