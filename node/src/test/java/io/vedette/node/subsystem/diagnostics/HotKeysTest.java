package io.vedette.node.subsystem.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.protocol.command.CommandSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Expected replies and errors are those of Redis 8.8. */
class HotKeysTest {
  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final ShardRig.Connection client = rig.connect();

  @Test
  void trafficIsDividedAmongTheKeysOfACommand() {
    client.send("HOTKEYS START METRICS 2 CPU NET");
    client.send("MSET a 1 b 22");
    client.send("GET a");
    assertThat(client.send("HOTKEYS GET"))
        .startsWith("*1 *24 $15 tracking-active :1")
        .contains("total-net-bytes :75")
        .endsWith("by-net-bytes *4 $1 a :51 $1 b :24");
  }

  @Test
  void aHotKeyIsFoundAmongMoreKeysThanAreKept() {
    client.send("HOTKEYS START METRICS 1 NET COUNT 1");
    for (int i = 0; i < 3 * TopKeys.MAX_KEYS; i++) {
      client.send("GET " + (i % 100 == 0 ? "hot" : "k" + i));
    }
    assertThat(client.send("HOTKEYS GET")).endsWith("by-net-bytes *2 $3 hot :" + 123 * 27);
  }

  @Test
  void onlySelectedSlotsAreTracked() {
    client.send("HOTKEYS START METRICS 1 NET SLOTS 3 1 2 3300");
    client.send("GET a");
    client.send("GET b");
    assertThat(client.send("HOTKEYS GET"))
        .contains("selected-slots *2 *2 :1 :2 *1 :3300")
        .endsWith("by-net-bytes *2 $1 b :25");
  }

  @Test
  void commandsAreTimedOnlyDuringASession() {
    CommandSpec get = rig.commands.table().find("get");
    assertThat(client.send("HOTKEYS STOP")).isEqualTo("$-1");
    client.send("HOTKEYS START METRICS 1 CPU");
    assertThat(rig.observation.shouldTime(get)).isTrue();
    assertThat(client.send("HOTKEYS START METRICS 1 CPU")).contains("already in progress");
    assertThat(client.send("HOTKEYS RESET")).contains("stop tracking first");
    assertThat(client.send("HOTKEYS STOP")).isEqualTo("+OK");
    assertThat(rig.observation.shouldTime(get)).isFalse();
    assertThat(client.send("HOTKEYS RESET")).isEqualTo("+OK");
    assertThat(client.send("HOTKEYS GET")).isEqualTo("$-1");
  }

  @ParameterizedTest
  @CsvSource({
    "COUNT 1 CPU, METRICS parameter is required",
    "METRICS 2 CPU, METRICS count does not match",
    "METRICS 2 NET NET, METRICS NET defined more than once",
    "METRICS 1 X, METRICS no valid metrics",
    "METRICS 1 CPU COUNT 65, COUNT must be between 1 and 64",
    "METRICS 1 CPU SAMPLE 0, SAMPLE ratio must be positive",
    "METRICS 1 CPU SLOTS 2 1, not enough slot numbers",
    "METRICS 1 CPU SLOTS 2 1 1, duplicate slot number",
    "METRICS 1 CPU FOO, syntax error"
  })
  void invalidArgumentsAreRefused(String arguments, String error) {
    assertThat(client.send("HOTKEYS START " + arguments)).startsWith("-ERR " + error);
  }
}
