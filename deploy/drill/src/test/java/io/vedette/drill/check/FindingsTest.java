package io.vedette.drill.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.drill.check.Findings.Result;
import io.vedette.drill.check.Findings.Status;
import org.junit.jupiter.api.Test;

class FindingsTest {
  private final Findings findings = new Findings(() -> 0, _ -> {});

  private Result result(Check check) {
    return findings.results().get(check.ordinal());
  }

  @Test
  void countsAllViolationsButKeepsFewExamples() {
    for (int i = 0; i < 100; i++) {
      findings.add(new Violation(Check.DURABILITY, "write " + i));
    }
    assertThat(result(Check.DURABILITY).violations()).isEqualTo(100);
    assertThat(result(Check.DURABILITY).details()).hasSize(Findings.MAX_EXAMPLES);
    assertThat(result(Check.ATOMICITY).status()).isEqualTo(Status.PASSED);
  }

  @Test
  void aViolationFailsACheckEvenIfItWasSkippedOnOneShard() {
    findings.skip(Check.LOCK_TABLES, "shard-0 runs an earlier release");
    assertThat(result(Check.LOCK_TABLES).status()).isEqualTo(Status.NOT_CHECKED);
    findings.add(new Violation(Check.LOCK_TABLES, "shard-1 has a lock"));
    assertThat(result(Check.LOCK_TABLES).status()).isEqualTo(Status.FAILED);
  }
}
