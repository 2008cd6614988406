package io.vedette.drill.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.drill.check.Receipts.Write;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReceiptsTest {
  private final Receipts receipts = new Receipts();

  private static Write write(Outcome outcome, long atMs) {
    return new Write("w" + atMs, List.of("a", "b"), outcome, atMs);
  }

  @ParameterizedTest
  @CsvSource({
    "CONFIRMED, 1, 1,",
    "REFUSED, 0, 0,",
    "UNKNOWN, 0, 0,",
    "UNKNOWN, 1, 1,",
    "CONFIRMED, 1, 0, ATOMICITY",
    "REFUSED, 0, 1, ATOMICITY",
    "UNKNOWN, 0, 1, ATOMICITY",
    "CONFIRMED, 0, 0, DURABILITY",
    "CONFIRMED, 1, 2, AT_MOST_ONCE",
    "UNKNOWN, 2, 2, AT_MOST_ONCE",
    "REFUSED, 1, 1, AT_MOST_ONCE"
  })
  void comparesReceiptsWithTheOutcome(Outcome outcome, long first, long second, Check failed) {
    assertThat(write(outcome, 0).verify(List.of(first, second)).map(Violation::check).orElse(null))
        .isEqualTo(failed);
  }

  @Test
  void verifiesAWriteOnlyAfterTheDelay() {
    Write older = write(Outcome.CONFIRMED, 0);
    receipts.add(older);
    receipts.add(write(Outcome.CONFIRMED, 1));
    assertThat(receipts.due(Receipts.DELAY_MS, 10)).containsExactly(older);
  }

  @Test
  void keepsAnUnknownWriteUntilTheEnd() {
    Write unknown = write(Outcome.UNKNOWN, 0);
    receipts.add(unknown);
    assertThat(receipts.due(Long.MAX_VALUE, 10)).isEmpty();
    assertThat(receipts.remaining(10)).containsExactly(unknown);
  }

  @Test
  void isFullUntilWritesAreVerified() {
    for (int i = 0; i < Receipts.MAX_PENDING; i++) {
      receipts.add(write(Outcome.CONFIRMED, i));
    }
    assertThat(receipts.isFull()).isTrue();
    receipts.due(Long.MAX_VALUE, 1).forEach(receipts::remove);
    assertThat(receipts.isFull()).isFalse();
  }
}
