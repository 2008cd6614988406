package io.vedette.cli.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.protocol.resp.CommandText;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StreamImportTest {
  private static final ModuleData REFUSED = new ModuleData(false, Set.of("vadd"));

  private final List<String> sent = new ArrayList<>();
  private final CommandSink database =
      new CommandSink() {
        @Override
        public void send(byte[]... words) {
          sent.add(
              String.join(
                  " ",
                  Arrays.stream(words)
                      .map(word -> new String(word, StandardCharsets.UTF_8))
                      .toList()));
        }

        @Override
        public void flush() {
          assertThat(sent).isNotEmpty();
        }
      };

  private static byte[] stream(String... commands) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (String command : commands) {
      out.writeBytes(CommandText.of(command.split(" ")));
    }
    return out.toByteArray();
  }

  @Test
  void transactionsBeginBehindTheDatabaseThatTheySelect() {
    byte[] stream =
        stream(
            "SET a 1",
            "MULTI",
            "SELECT 2",
            "SET b 2",
            "SET c 3",
            "EXEC",
            "PING",
            "MULTI",
            "SET d 4",
            "SELECT 0",
            "SET e 5",
            "EXEC",
            "MULTI",
            "EXEC",
            "REPLCONF GETACK *",
            "SET f 6");
    for (int step : new int[] {1, 10, stream.length}) {
      sent.clear();
      StreamImport copy = new StreamImport(database, REFUSED, true, 100, 0);
      for (int at = 0; at < stream.length; at += step) {
        copy.take(stream, at, Math.min(step, stream.length - at));
      }
      assertThat(sent)
          .as("in pieces of " + step)
          .containsExactly(
              "SELECT 0",
              "SET a 1",
              "SELECT 2",
              "MULTI",
              "SET b 2",
              "SET c 3",
              "EXEC",
              "MULTI",
              "SET d 4",
              "EXEC",
              "SELECT 0",
              "MULTI",
              "SET e 5",
              "EXEC",
              "SET f 6");
      assertThat(copy.offset()).isEqualTo(100 + stream.length);
    }
  }

  @Test
  void whatOneOfSeveralMastersDoesToAllItsKeysCannotBeCopied() {
    StreamImport copy = new StreamImport(database, REFUSED, false, 0, 0);
    byte[] stream = stream("FLUSHALL");
    assertThatThrownBy(() -> copy.take(stream, 0, stream.length)).hasMessageContaining("flushall");
  }

  private List<String> copied(ModuleData modules, String... commands) {
    byte[] stream = stream(commands);
    new StreamImport(database, modules, true, 0, 0).take(stream, 0, stream.length);
    return sent.subList(1, sent.size());
  }

  @Test
  void whatOnlyMastersMaySayOfStreamsIsLeftOut() {
    assertThat(
            copied(
                REFUSED,
                "xtrim s maxlen = 5 limit 100 acked",
                "xadd limit MINID 3 LIMIT 10 4-0 limit *",
                "xadd s idmp p * 5-0 a b",
                "xadd s maxlen ~ 9 idmp p * * a b",
                "xadd s maxlen 10 idmpauto p 6-0 a b",
                "XCFGSET s idmp-duration 50"))
        .containsExactly(
            "xtrim s maxlen = 5 acked",
            "xadd limit MINID 3 4-0 limit *",
            "xadd s 5-0 a b",
            "xadd s maxlen 10 6-0 a b");
  }

  @Test
  void whatModulesWriteIsLeftOutOnlyIfWished() {
    ModuleData skipped = new ModuleData(true, REFUSED.commands());
    assertThat(copied(skipped, "MULTI", "VADD v 1", "EXEC", "RENAME v w", "RESTORE u 0 \7"))
        .containsExactly("DEL w", "COPY v w", "DEL v", "DEL u");
    assertThatThrownBy(() -> copied(REFUSED, "VADD v 1")).hasMessageContaining("--skip-modules");
  }
}
