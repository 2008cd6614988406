package io.vedette.store.type.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.store.command.CommandRunner;
import io.vedette.store.type.stream.command.StreamCommands;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Expects the replies of Redis 8.8, and effects that Redis 7.0 supports. */
class EntryRemovalTest {
  private final CommandRunner redis = new CommandRunner(StreamCommands::register);

  @ParameterizedTest
  @CsvSource({
    "XDELEX s IDS 2 2 9, *2 :1 :-1, XDEL s 2-0",
    "XDELEX s DELREF IDS 1 2, *1 :1, XACK s g 2-0 XACK s h 2-0 XDEL s 2-0",
    "XDELEX s ACKED IDS 4 1 2 5 9, *4 :1 :2 :2 :2, XDEL s 1-0",
    "XDELEX none IDS 1 x, *1 :-1, ''",
    "XDELEX s IDS 2 1 x, -ERR Invalid stream ID specified as stream command argument, ''",
    "XDELEX s ACKED DELREF IDS 1 1, -ERR syntax error, ''",
    "XACKDEL s g ACKED IDS 3 1 2 4, *3 :-1 :2 :1, XACK s g 2-0 4-0 XDEL s 4-0",
    "XACKDEL s none IDS 1 2, *1 :-1, ''",
    "XTRIM s KEEPREF MAXLEN 3, :2, XTRIM s MAXLEN 3",
    "XTRIM s MINID 3 DELREF, :2, XACK s g 2-0 XACK s h 2-0 XTRIM s MAXLEN 3",
    "XTRIM s MAXLEN ~ 0 ACKED, :2, XDEL s 3-0 XTRIM s MAXLEN 3",
    "XADD s ACKED MAXLEN 5 6 a b, $3 6-0, XADD s 6-0 a b XTRIM s MAXLEN 5",
    "XADD s DELREF 6 a b, $3 6-0, XADD s 6-0 a b",
    "XNACK s g SILENT IDS 2 1 2, :1, XCLAIM s g given-back 0 2-0 TIME 0 RETRYCOUNT 0 FORCE JUSTID LASTID 4-0"
  })
  void removalHonoursKeeprefDelrefAndAcked(String command, String reply, String effects) {
    for (int id = 1; id <= 5; id++) {
      redis.run("XADD s " + id + " a b");
    }
    for (String group : List.of("g", "h")) {
      redis.run("XGROUP CREATE s " + group + " 0");
      redis.run("XREADGROUP GROUP " + group + " c COUNT 4 STREAMS s >");
    }
    redis.run("XACK s g 1 3");
    redis.run("XACK s h 1 3 4");
    assertThat(redis.run(command)).isEqualTo(reply);
    assertThat(redis.effects()).isEqualTo(effects);
  }
}
