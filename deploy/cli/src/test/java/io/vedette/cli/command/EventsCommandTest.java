package io.vedette.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.client.Reply;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EventsCommandTest {
  private static final ZonedDateTime NOW = ZonedDateTime.parse("2026-12-26T18:00:00+01:00");

  @ParameterizedTest
  @CsvSource({
    "90s,2026-12-26T16:58:30Z",
    "30m,2026-12-26T16:30:00Z",
    "12h,2026-12-26T05:00:00Z",
    "7d,2026-12-19T17:00:00Z",
    "2026-12-24,2026-12-23T23:00:00Z",
    "2026-12-24 03:12:07,2026-12-24T02:12:07Z",
    "2026-12-24T03:00Z,2026-12-24T03:00:00Z"
  })
  void parsesAgesAndTimes(String text, Instant expected) {
    assertThat(EventsCommand.parseSince(text, NOW)).isEqualTo(expected.toEpochMilli());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "12", "-1h", "yesterday", "99999999999999999999d", "2026-13-01"})
  void rejectsOtherText(String text) {
    assertThatThrownBy(() -> EventsCommand.parseSince(text, NOW))
        .hasMessageContaining("--since " + text + " is not");
  }

  @Test
  void listsEachChangeOfAnySentinelOnce() {
    List<Reply> histories =
        List.of(
            new Reply.Many(List.of(event("3.1", 30), event("1.1", 99))),
            new Reply.Many(List.of(event("1.1", 10), event("2.1", 20), event("3.1", 31))));
    assertThat(EventsCommand.merge(histories, 20))
        .extracting(it -> it.get("atMs"))
        .containsExactly(20L, 30L);
  }

  private static Reply event(String version, long atMs) {
    Stream<Reply> texts =
        Stream.of("version", version, "subject", "shard-0", "change", "a -> b", "atMs")
            .map(Reply.Text::new);
    return new Reply.Many(Stream.concat(texts, Stream.of(new Reply.Number(atMs))).toList());
  }
}
