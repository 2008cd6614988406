package io.vedette.tests.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The checker accepts a correct history and recognizes each anomaly. */
class AppendCheckerTest {
  private final List<ListTransaction> history = new ArrayList<>();

  private void add(
      long startUs,
      long endUs,
      SimOutcome outcome,
      Map<String, String> appends,
      Map<String, List<String>> reads) {
    SimOperation operation = new SimOperation("operation " + history.size(), startUs);
    operation.complete(endUs, outcome, new Reply.Nil());
    history.add(new ListTransaction(operation, appends, Map.of(), reads));
  }

  private List<SimViolation.Kind> check(List<String> a, List<String> b, boolean isLossless) {
    List<SimViolation.Kind> found = new ArrayList<>();
    new AppendChecker(history, Map.of("a", a, "b", b), _ -> false, (kind, _) -> found.add(kind))
        .check(isLossless);
    return found;
  }

  @Test
  void anUnknownWriteMayTakeEffectAfterItsReplyOrNever() {
    add(0, 1, SimOutcome.UNKNOWN, Map.of("a", "1", "b", "2"), Map.of());
    add(2, 3, SimOutcome.EXECUTED, Map.of(), Map.of("a", List.of()));

    assertThat(check(List.of("1"), List.of("2"), true)).isEmpty();
    assertThat(check(List.of(), List.of(), true)).isEmpty();
  }

  @Test
  void aWeakPolicyMayLoseAWholeTransactionButNotHalfOfIt() {
    add(0, 1, SimOutcome.EXECUTED, Map.of("a", "1", "b", "2"), Map.of());

    assertThat(check(List.of(), List.of(), false)).isEmpty();
    assertThat(check(List.of(), List.of(), true)).containsExactly(SimViolation.Kind.LOST_WRITE);
    assertThat(check(List.of("1"), List.of(), false))
        .containsExactly(SimViolation.Kind.TORN_TRANSACTION);
  }

  @Test
  void findsRejectedAndDuplicatedWrites() {
    add(0, 1, SimOutcome.REJECTED, Map.of("a", "1"), Map.of());

    assertThat(check(List.of("1", "1"), List.of(), false))
        .containsExactly(
            SimViolation.Kind.DUPLICATED_WRITE, SimViolation.Kind.REJECTED_WRITE_APPLIED);
  }

  @Test
  void findsAStaleRead() {
    add(0, 1, SimOutcome.EXECUTED, Map.of("a", "1"), Map.of());
    add(2, 3, SimOutcome.EXECUTED, Map.of(), Map.of("a", List.of()));

    assertThat(check(List.of("1"), List.of(), true))
        .containsExactly(SimViolation.Kind.NOT_SERIALIZABLE);
  }

  @Test
  void findsAReadOfHalfATransaction() {
    add(0, 9, SimOutcome.EXECUTED, Map.of("a", "1", "b", "2"), Map.of());
    add(0, 9, SimOutcome.EXECUTED, Map.of(), Map.of("a", List.of("1"), "b", List.of()));

    assertThat(check(List.of("1"), List.of("2"), true))
        .containsExactly(SimViolation.Kind.NOT_SERIALIZABLE);
  }

  @Test
  void findsWriteSkew() {
    add(0, 9, SimOutcome.EXECUTED, Map.of("a", "1"), Map.of("b", List.of()));
    add(0, 9, SimOutcome.EXECUTED, Map.of("b", "2"), Map.of("a", List.of()));

    assertThat(check(List.of("1"), List.of("2"), true))
        .containsExactly(SimViolation.Kind.NOT_SERIALIZABLE);
  }
}
