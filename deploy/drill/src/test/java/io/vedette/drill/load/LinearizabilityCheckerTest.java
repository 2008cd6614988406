package io.vedette.drill.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LinearizabilityCheckerTest {
  /** An empty value means a read before any write. */
  private record Operation(boolean isWrite, String value, long call, long answer) {}

  private final LinearizabilityChecker history = new LinearizabilityChecker();

  @Test
  void aLostWriteIsAViolation() {
    history.wrote("a", 1, 2);
    history.wrote("b", 3, 4);
    history.read("b", 5, 6);
    assertThat(history.contradiction()).isEmpty();
    history.read("a", 7, 8);
    assertThat(history.contradiction()).hasValueSatisfying(why -> assertThat(why).contains("'b'"));
  }

  @Test
  void anIndeterminateWriteMayTakeEffectLateOrNever() {
    history.wrote("a", 1, LinearizabilityChecker.NEVER);
    history.read(LinearizabilityChecker.NOTHING, 10, 11);
    assertThat(history.contradiction()).isEmpty();
    history.read("a", 20, 21);
    assertThat(history.contradiction()).isEmpty();
    history.read(LinearizabilityChecker.NOTHING, 30, 31);
    assertThat(history.contradiction()).isPresent();
  }

  @Test
  void readingAnUnwrittenValueIsAViolation() {
    history.read("a", 1, 2);
    assertThat(history.contradiction()).isPresent();
  }

  /** Compares the checker with a brute-force search of all orders. */
  @Test
  void agreesWithBruteForceOnSmallHistories() {
    Random random = new Random(5);
    int explained = 0;
    for (int round = 0; round < 20_000; round++) {
      List<Operation> operations = draw(random);
      LinearizabilityChecker judged = new LinearizabilityChecker();
      for (Operation one : operations) {
        if (one.isWrite) {
          judged.wrote(one.value, one.call, one.answer);
        } else {
          judged.read(one.value, one.call, one.answer);
        }
      }
      boolean expected = hasOrder(operations, LinearizabilityChecker.NOTHING);
      explained += expected ? 1 : 0;
      assertThat(judged.contradiction().isEmpty()).as("%s", operations).isEqualTo(expected);
    }
    assertThat(explained).isBetween(2_000, 18_000);
  }

  private static List<Operation> draw(Random random) {
    List<Operation> operations = new ArrayList<>();
    int writes = 1 + random.nextInt(3);
    int reads = random.nextInt(4);
    // Timestamps are distinct, like real nanosecond timestamps.
    List<Long> instants = new ArrayList<>();
    for (long i = 0; i < 2L * (writes + reads); i++) {
      instants.add(i);
    }
    Collections.shuffle(instants, random);
    for (int i = 0; i < writes + reads; i++) {
      long one = instants.get(2 * i);
      long other = instants.get(2 * i + 1);
      boolean isWrite = i < writes;
      int value = isWrite ? i : random.nextInt(writes + 1) - 1;
      boolean isUnknown = isWrite && random.nextInt(4) == 0;
      operations.add(
          new Operation(
              isWrite,
              value < 0 ? LinearizabilityChecker.NOTHING : "v" + value,
              Math.min(one, other),
              isUnknown ? LinearizabilityChecker.NEVER : Math.max(one, other)));
    }
    return operations;
  }

  private static boolean hasOrder(List<Operation> left, String value) {
    if (left.stream().allMatch(one -> one.answer == LinearizabilityChecker.NEVER)) {
      return true;
    }
    for (Operation next : left) {
      boolean isDue = left.stream().noneMatch(other -> other.answer < next.call);
      if (isDue && (next.isWrite || next.value.equals(value))) {
        List<Operation> rest = new ArrayList<>(left);
        rest.remove(next);
        if (hasOrder(rest, next.isWrite ? next.value : value)) {
          return true;
        }
      }
    }
    return false;
  }
}
