package io.vedette.sentinel.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.sentinel.redis.core.StateLine;
import java.util.List;
import org.junit.jupiter.api.Test;

class StateFileTest {
  private static StateLine line(String words) {
    return new StateLine(List.of(words.split(" ")), false);
  }

  @Test
  void keepsOtherLinesAndUpdatesChangedLinesInPlace() {
    String present =
        """
        # ours
        port 26379
        sentinel monitor m 10.0.0.1 6379 2
        # quick
        sentinel down-after-milliseconds m 500
        sentinel known-slave m 10.0.0.2 6379
        sentinel known-replica m 10.0.0.3 6379
        user default on nopass ~* &* +@all
        """;
    List<StateLine> state =
        List.of(
            line("myid abc"),
            line("monitor m 10.0.0.2 6379 2"),
            line("down-after-milliseconds m 500"),
            new StateLine(List.of("parallel-syncs", "m", "1"), true),
            line("known-replica m 10.0.0.1 6379"),
            line("known-replica m 10.0.0.3 6379"),
            line("auth-pass m a#b"));
    assertThat(StateFile.rewrite(present, state))
        .isEqualTo(
            """
            # ours
            port 26379
            sentinel monitor m 10.0.0.2 6379 2
            # quick
            sentinel down-after-milliseconds m 500
            sentinel known-replica m 10.0.0.3 6379
            user default on nopass ~* &* +@all
            sentinel myid abc
            sentinel known-replica m 10.0.0.1 6379
            sentinel auth-pass m "a#b"
            """);
  }

  @Test
  void rewritingIsIdempotent() {
    List<StateLine> state = List.of(line("myid abc"), line("rename-command m CONFIG guess"));
    String once = StateFile.rewrite("", state);
    assertThat(StateFile.rewrite(once, state)).isEqualTo(once);
  }

  @Test
  void replacesAllLinesOfADirective() {
    String present = "USER a on\nport 1\n# user c\nuser b on\n";
    assertThat(StateFile.replace(present, "user", List.of("user b off")))
        .isEqualTo("user b off\nport 1\n# user c\n");
  }
}
