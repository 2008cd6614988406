package io.vedette.drill.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutcomeTest {
  @ParameterizedTest
  @CsvSource({
    "TRYAGAIN, REFUSED",
    "MASTERDOWN, REFUSED",
    "NOREPLICAS, REFUSED",
    "EXECABORT, REFUSED",
    "UNKNOWN, UNKNOWN",
    "UNBLOCKED, UNKNOWN",
    "ERR, UNKNOWN"
  })
  void classifiesErrorsByTheirCode(String code, Outcome expected) {
    assertThat(Outcome.of(new Reply.Failure(code + " some text"))).isEqualTo(expected);
  }

  @Test
  void anErrorInsideExecIsNotARefusalOfTheTransaction() {
    Reply one = new Reply.Number(1);
    assertThat(Outcome.of(new Reply.Many(List.of(one, one)))).isEqualTo(Outcome.CONFIRMED);
    assertThat(Outcome.of(new Reply.Many(List.of(one, new Reply.Failure("NOREPLICAS x")))))
        .isEqualTo(Outcome.UNKNOWN);
  }
}
