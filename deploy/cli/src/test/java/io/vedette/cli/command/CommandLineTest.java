package io.vedette.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.text.TextTable;
import io.vedette.runtime.json.Json;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandLineTest {

  @Test
  void writesJson() {
    Map<String, Object> value = new LinkedHashMap<>();
    value.put("text", "a\"b\\c\n\u0001");
    value.put("list", List.of(1, 2L, true));
    value.put("empty", List.of());
    value.put("none", Map.of());
    value.put("ms", 1.5);
    value.put("unseen", Double.NaN);
    assertThat(Json.write(value))
        .isEqualTo(
            "{\"text\":\"a\\\"b\\\\c\\n\\u0001\",\"list\":[1,2,true],\"empty\":[],\"none\":{},"
                + "\"ms\":1.500,\"unseen\":null}");
  }

  @Test
  void drawsColumns() {
    assertThat(TextTable.draw(List.of(List.of("A", "LONG"), List.of("wide", ""))))
        .isEqualTo("A     LONG\nwide\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--version", "up --version", "drill chaos -V"})
  void printsTheVersion(String arguments) {
    StringWriter out = new StringWriter();
    VedetteCommand.commandLine().setOut(new PrintWriter(out)).execute(arguments.split(" "));
    assertThat(out.toString()).startsWith("Vedette v=8.6.2 ");
  }

  @Test
  void theHelpOfBenchShowsCommonUsesFirst() {
    StringWriter out = new StringWriter();
    VedetteCommand.commandLine().setOut(new PrintWriter(out)).execute("bench", "--help");
    assertThat(out.toString())
        .containsSubsequence("vedette bench --quick", "--askpass", "developers", "layers");
  }

  @Test
  void wrongArgumentsAreRefusedBeforeAnythingStarts() {
    assertThat(VedetteCommand.execute("up", "--nodes", "many")).isEqualTo(2);
    assertThat(VedetteCommand.execute("restart")).isEqualTo(2);
    assertThat(VedetteCommand.execute("restart", "node-1", "--all")).isEqualTo(2);
    assertThat(VedetteCommand.execute("nonsense")).isEqualTo(2);
    assertThat(VedetteCommand.execute()).isEqualTo(2);
  }
}
