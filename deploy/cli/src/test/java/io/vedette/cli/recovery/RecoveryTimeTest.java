package io.vedette.cli.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecoveryTimeTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-12-26T18:00:00.250Z",
        "2026-12-26T20:00:00.25+02:00",
        "2026-12-26T20:00:00.25+0200",
        "2026-12-26 19:00:00.250",
        "1798308000.25",
        "1798308000250"
      })
  void parsesEverySupportedTimeFormat(String text) {
    assertThat(RecoveryTime.format(RecoveryTime.parse(text, BERLIN).orElseThrow()))
        .isEqualTo("2026-12-26T18:00:00.250Z");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "yesterday", "2026-12-26", "20261226", "2026-02-30T10:00:00Z"})
  void rejectsTextThatIsNotATime(String text) {
    assertThatThrownBy(() -> RecoveryTime.parse(text, BERLIN))
        .hasMessageContaining("is not a time");
  }

  @Test
  void rejectsALocalTimeThatOccursTwice() {
    assertThatThrownBy(() -> RecoveryTime.parse("2026-10-25T02:30", BERLIN))
        .hasMessageContaining("add an offset");
  }
}
