package io.vedette.protocol.resp;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusalTest {
  @ParameterizedTest
  @CsvSource({
    "READONLY No lease., IN_ORDER",
    "VEDETTELOCKED, IN_ORDER",
    "MOVED 1 host:7000, BY_CLUSTER_CLIENT",
    "ERR  two spaces, NONE",
    "READONLYISH is another prefix, NONE",
    "UNKNOWN The command was executed, NONE"
  })
  void parsingAnErrorReplyKeepsItsTextAndDerivesItsRetryPolicy(
      String reply, ErrorCode.Retry retry) {
    assertThat(Refusal.parse(reply).reply()).isEqualTo(reply);
    assertThat(Refusal.parse(reply).retry()).isEqualTo(retry);
  }

  @Test
  void aCommandThatMayHaveTakenEffectIsNeverResent() {
    Refusal refusal = new Refusal.Unconfirmed("READONLY");
    assertThat(refusal.retry()).isEqualTo(ErrorCode.Retry.NONE);
    assertThat(refusal.is(ErrorCode.READONLY)).isFalse();
  }
}
