package io.vedette.drill.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.drill.site.SiteWrites.Transaction;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SiteWritesTest {
  private final Transaction first = new Transaction(1, 10, 20);
  private final Transaction second = new Transaction(2, 30, 40);
  private final SiteWrites writes = new SiteWrites();

  @BeforeEach
  void send() {
    writes.add(first);
    writes.add(second);
  }

  private static Map<String, List<String>> listsOf(Transaction only) {
    return Map.of("a", List.of(only.value()), "b", List.of(only.value()));
  }

  @Test
  void losingTheLastWritesIsNoViolation() {
    assertThat(writes.check(listsOf(first), List.of()))
        .isEqualTo(new SiteWrites.Verdict(List.of(second), List.of()));
  }

  @Test
  void aMissingEarlierWriteIsAViolationUnlessAnEarlierPromotionLostIt() {
    assertThat(writes.check(listsOf(second), List.of()).violations())
        .containsExactly("write-2; is there, but the earlier write-1; is not");
    assertThat(writes.check(listsOf(second), List.of(first)).violations()).isEmpty();
  }

  @Test
  void aTornTransactionIsAViolation() {
    assertThat(writes.check(Map.of("a", List.of(first.value())), List.of()).violations())
        .containsExactly("write-1; is in 1 lists instead of 2");
  }
}
