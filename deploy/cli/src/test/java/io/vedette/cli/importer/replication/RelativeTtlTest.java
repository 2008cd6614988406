package io.vedette.cli.importer.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cli.importer.source.WriteTimeline;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class RelativeTtlTest {
  private static String adjusted(String text, OptionalLong ageMs) {
    byte[][] command = Latin1.command(List.of(text.split(" ")));
    byte[][] result = RelativeTtl.adjust(Latin1.lowerCase(command[0]), command, () -> ageMs);
    return result == null
        ? null
        : Arrays.stream(result).map(Latin1::text).collect(Collectors.joining(" "));
  }

  @Test
  void ttlsAreShortenedByTheAgeOfTheWrite() {
    Map.of(
            "SET ex ex NX ex 10", "SET ex ex NX PX 7000",
            "SET k v PX 5000", "SET k v PX 2000",
            "SETEX k 10 v", "PSETEX k 7000 v",
            "EXPIRE k 2", "PEXPIRE k 1",
            "RESTORE k 4000 p REPLACE", "RESTORE k 1000 p REPLACE")
        .forEach((command, expected) -> {
          assertThat(adjusted(command, OptionalLong.of(3_000))).isEqualTo(expected);
          assertThat(adjusted(command, OptionalLong.empty())).isNull();
        });
  }

  @Test
  void commandsWithoutARelativeTtlAreUnchanged() {
    for (String command :
        List.of(
            "SET k ex",
            "SET k v PXAT 9",
            "PEXPIREAT k 9",
            "RESTORE k 0 p",
            "RESTORE k 9 p ABSTTL")) {
      assertThat(adjusted(command, OptionalLong.empty())).isEqualTo(command);
    }
  }

  @Test
  void theAgeOfAWriteIsKnownOnlyBetweenCloseSamples() {
    WriteTimeline timeline = new WriteTimeline();
    timeline.record(100, 0, 1);
    timeline.record(100, 4_950, 4_951);
    timeline.record(200, 5_000, 5_001);
    timeline.record(300, 9_000, 9_001);
    assertThat(timeline.ageMs(200, 9_101)).hasValue(4_100);
    assertThat(timeline.ageMs(201, 9_101)).isEmpty();
    assertThat(timeline.ageMs(301, 9_101)).hasValue(0);
    assertThat(timeline.ageMs(302, 11_000)).isEmpty();
  }
}
