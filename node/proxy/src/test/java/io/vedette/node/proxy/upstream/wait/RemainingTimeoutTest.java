package io.vedette.node.proxy.upstream.wait;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.resp.CommandText;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemainingTimeoutTest {
  @ParameterizedTest
  @CsvSource({
    "BLPOP a b 2, BLPOP a b 1.500",
    "brpop a 0.5, brpop a 0.001",
    "BLPOP a 0, BLPOP a 0",
    "BLMOVE a b LEFT RIGHT 10, BLMOVE a b LEFT RIGHT 9.500",
    "BLMPOP 1 1 a LEFT, BLMPOP 0.500 1 a LEFT",
    "BZMPOP 1.25 1 a MIN COUNT 3, BZMPOP 0.750 1 a MIN COUNT 3",
    "XREAD COUNT 1 BLOCK 900 STREAMS block 0, XREAD COUNT 1 BLOCK 400 STREAMS block 0",
    "XREADGROUP GROUP g c block 0 STREAMS a >, XREADGROUP GROUP g c block 0 STREAMS a >"
  })
  void subtractsTheElapsedTimeFromTheTimeout(String asked, String left) {
    byte[] request = CommandText.of(asked.split(" "));
    assertThat(RemainingTimeout.in(request, 500)).isEqualTo(CommandText.of(left.split(" ")));
  }

  @ParameterizedTest
  @CsvSource({"BLPOP a 0, BLPOP a 0.001", "XREAD BLOCK 0 STREAMS a 0, XREAD BLOCK 1 STREAMS a 0"})
  void anExpiredTimeoutDoesNotBlockAgain(String asked, String left) {
    byte[] request = CommandText.of(asked.split(" "));
    assertThat(RemainingTimeout.in(request, Long.MAX_VALUE))
        .isEqualTo(CommandText.of(left.split(" ")));
  }
}
