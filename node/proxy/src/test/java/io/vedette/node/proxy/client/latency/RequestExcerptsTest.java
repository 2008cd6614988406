package io.vedette.node.proxy.client.latency;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.resp.CommandText;
import io.vedette.store.client.SlowLogRules;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestExcerptsTest {
  @ParameterizedTest
  @CsvSource({
    "CONFIG SET requirepass secret, CONFIG SET requirepass (redacted)",
    "MIGRATE h 1 k 0 5 AUTH secret COPY, MIGRATE h 1 k 0 5 AUTH (redacted) COPY",
    "MIGRATE h 1 k 0 5 AUTH2 me secret, MIGRATE h 1 k 0 5 AUTH2 (redacted) (redacted)",
    "VEDETTE FOR me rules EVAL script 0, EVAL script 0"
  })
  void secretsAndAclRulesAreLeftOut(String request, String shown) {
    byte[][] excerpt =
        RequestExcerpts.of(CommandText.of(request.split(" ")), false, new SlowLogRules(0, 32, 128))
            .getFirst();
    assertThat(List.of(excerpt))
        .map(bytes -> new String(bytes, StandardCharsets.US_ASCII))
        .containsExactly(shown.split(" "));
  }

  @Test
  void generousSettingsDoNotMakeALargeReport() {
    SlowLogRules rules = new SlowLogRules(0, Integer.MAX_VALUE, Integer.MAX_VALUE);
    byte[] large = CommandText.of("SET", "a", "x".repeat(100_000));
    assertThat(RequestExcerpts.of(large, false, rules).getFirst()[2].length).isLessThan(200);
    byte[] many = CommandText.of(("DEL" + " a".repeat(20_000)).split(" "));
    assertThat(RequestExcerpts.of(many, false, rules).getFirst().length).isEqualTo(32);
    byte[] small = CommandText.of("SET", "a", "x".repeat(1_000));
    assertThat(RequestExcerpts.of(small, false, rules).getFirst()[2]).hasSize(1_000);
  }
}
