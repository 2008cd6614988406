package io.vedette.tests.process.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.tests.process.client.TransactionHistory.Transaction;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TransactionHistoryTest {
  private static final String NOTHING = TransactionHistory.NOTHING;
  private static final long NEVER = TransactionHistory.NEVER;

  private final TransactionHistory history = new TransactionHistory();

  private void add(long call, long answer, Map<String, String> seen, Map<String, String> written) {
    history.add(new Transaction(call, answer, seen, written));
  }

  /** Transactions that overlap, executed one after the other; some answers are lost. */
  @Test
  void acceptsASerialHistory() {
    Random random = new Random(3);
    for (int round = 0; round < 300; round++) {
      TransactionHistory one = new TransactionHistory();
      Map<String, String> state = new HashMap<>();
      for (int i = 0; i < 40; i++) {
        Map<String, String> seen = new HashMap<>();
        Map<String, String> written = new HashMap<>();
        for (int j = 0; j < 3; j++) {
          String key = "k" + random.nextInt(5);
          seen.putIfAbsent(key, state.getOrDefault(key, NOTHING));
          if (random.nextBoolean()) {
            written.put(key, "v" + i);
          }
        }
        long executed = 10L * i;
        boolean isLost = i < 39 && random.nextInt(5) == 0;
        if (!isLost || random.nextBoolean()) {
          state.putAll(written);
        }
        one.add(
            new Transaction(
                executed - random.nextInt(60),
                isLost ? NEVER : executed + random.nextInt(60) + 1,
                isLost ? Map.of() : seen,
                written));
      }
      assertThat(one.contradiction()).as("round %s", round).isEmpty();
    }
  }

  @Test
  void detectsAReadOfAPartialTransaction() {
    add(0, 9, Map.of("a", NOTHING, "b", NOTHING), Map.of("a", "1", "b", "1"));
    add(1, 8, Map.of("a", "1", "b", NOTHING), Map.of());
    assertThat(history.contradiction())
        .hasValueSatisfying(why -> assertThat(why).contains("circle"));
  }

  @Test
  void detectsWriteSkew() {
    add(0, 9, Map.of("a", NOTHING, "b", NOTHING), Map.of("a", "1"));
    add(1, 8, Map.of("a", NOTHING, "b", NOTHING), Map.of("b", "1"));
    assertThat(history.contradiction()).isPresent();
  }

  @Test
  void anAcknowledgedWriteIsVisibleToLaterCalls() {
    add(0, 1, Map.of("a", NOTHING), Map.of("a", "1"));
    add(2, 3, Map.of("a", NOTHING), Map.of());
    assertThat(history.contradiction()).isPresent();
  }

  @Test
  void noUpdateMayBeLost() {
    add(0, 9, Map.of("a", NOTHING), Map.of("a", "1"));
    add(0, 9, Map.of("a", NOTHING), Map.of("a", "2"));
    assertThat(history.contradiction())
        .hasValueSatisfying(why -> assertThat(why).contains("replaced"));
  }

  /** The transaction got no reply, but another one read one of its writes. */
  @Test
  void detectsAPartlyAppliedTransaction() {
    add(0, NEVER, Map.of(), Map.of("a", "1", "b", "1"));
    add(2, 3, Map.of("a", "1"), Map.of("a", "2"));
    add(4, 5, Map.of("a", "2", "b", NOTHING), Map.of());
    assertThat(history.contradiction()).isPresent();
  }
}
