package io.vedette.node.subsystem.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class LolwutCommandTest {
  private static final String VERSION = "Redis ver. 8.6.2";

  private final ShardRig.Connection redis = connect();

  private static ShardRig.Connection connect() {
    ShardRig rig = new ShardRig(DebugAccess.NO);
    LolwutCommand.register(rig.commands);
    return rig.connect();
  }

  private String drawing(String arguments) {
    String reply = redis.send("LOLWUT VERSION 5 " + arguments);
    return new String(reply.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
  }

  @Test
  void reportsTheVersion() {
    assertThat(redis.send("LOLWUT")).isEqualTo("$17 " + VERSION);
    assertThat(redis.send("LOLWUT VERSION 9 1 1")).isEqualTo("$17 " + VERSION);
    assertThat(redis.send("LOLWUT VERSION")).isEqualTo("$17 " + VERSION);
    assertThat(redis.send("LOLWUT VERSION x")).startsWith("-ERR value is not an integer");
    assertThat(redis.send("LOLWUT VERSION 5 x")).startsWith("-ERR value is not an integer");
  }

  @Test
  void drawsTheFirstSquaresUnrotated() {
    assertThat(drawing("4 1 1")).contains("⠀⡤⠤⡄\n⠀⠧⠤⠇").endsWith(VERSION);
  }

  @Test
  void clampsTheRequestedSizeToItsLimits() {
    assertThat(drawing("10 2 4").lines().filter(line -> line.matches(".*[\u2800-\u28ff]{10}")))
        .hasSizeBetween(8, 10);
    assertThat(drawing("-5 0 0").length()).isBetween(40, 80);
    assertThat(drawing("99999 1 99999").length()).isBetween(100_000, 3_000_000);
    assertThat(drawing("1 200 200").length()).isBetween(40, 80);
  }
}
