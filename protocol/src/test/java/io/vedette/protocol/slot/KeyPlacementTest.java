package io.vedette.protocol.slot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyPlacementTest {
  @Test
  void crcHasTheCheckValueOfItsVariant() {
    assertThat(Slots.crc16(bytes("123456789"), 0, 9)).isEqualTo(0x31C3);
  }

  /** The expected slots come from CLUSTER KEYSLOT of redis-server 7.0.15. */
  @ParameterizedTest
  @CsvSource({
    "foo, 12182",
    "bar, 5061",
    "123456789, 12739",
    "{user1000}.following, 3443",
    "foo{}{bar}, 8363",
    "foo{{bar}}zap, 4015",
    "foo{bar}{zap}, 5061",
    "a{b, 13340",
    "{}x, 10595",
    "}{a}, 15495",
    "'', 0",
  })
  void keysFallIntoTheSlotsOfRedis(String key, int slot) {
    assertThat(KeyPlacement.DEFAULT.slotOf(bytes(key))).isEqualTo(slot);
  }

  @Test
  void hashesOnlyTheGivenByteRange() {
    byte[] request = bytes("}xfoo{");
    assertThat(KeyPlacement.DEFAULT.slotOf(request, 2, 3)).isEqualTo(12182);
  }

  @ParameterizedTest
  @CsvSource({
    "rq:job:1, rq:",
    "rq:, rq:",
    "rq, rq",
    "bull:mails:7:lock, bull:mails",
    "bull:mails, bull:mails",
    "bull::1, bull:",
    "bullet:1, bullet:1",
    "lock:{bull:mails:7}, bull:mails",
    "rq:{user}:1, user",
    "rq:{}:1, rq:",
    "'', ''"
  })
  void rulesApplyAfterTheHashTag(String key, String hashed) {
    assertThat(KeyPlacement.parse("rq:,bull:*").slotOf(bytes("{" + key + ":}"), 1, key.length()))
        .isEqualTo(KeyPlacement.DEFAULT.slotOf(bytes(hashed)));
  }

  @Test
  void onlyAHashTagConfinesAPrefix() {
    KeyPlacement placement = KeyPlacement.parse("rq:");
    assertThat(placement.slotOfPrefix(bytes("rq:job:"), 0, 7)).isEqualTo(KeyPlacement.ANY_SLOT);
    assertThat(placement.slotOfPrefix(bytes("{rq:a}:"), 0, 7))
        .isEqualTo(placement.slotOf(bytes("rq:b")));
  }

  @Test
  void theOrderOfRulesDoesNotMatter() {
    assertThat(KeyPlacement.parse("rq:,bull:*,rq:"))
        .isEqualTo(KeyPlacement.parse("bull:*,rq:"))
        .hasToString("bull:*,rq:");
  }

  @ParameterizedTest
  @CsvSource({
    "'rq:,rq:job:', overlap",
    "'bull:,bull:*', overlap",
    "*, invalid",
    "a*:b, invalid",
    "{a}, invalid",
    "'a,', invalid",
    "a b, without spaces",
    "pub, reserved"
  })
  void refusesInvalidRules(String rules, String reason) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> KeyPlacement.parse(rules))
        .withMessageContaining(reason);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }
}
