package io.vedette.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.text.TextTable;
import io.vedette.runtime.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

  @ParameterizedTest
  @CsvSource({
    "stop,down",
    "start,up",
    "sever,server",
    "stauts,status",
    "log,logs",
    "help dril,drill",
    "help drill choas,chaos"
  })
  void suggestsTheIntendedCommand(String arguments, String meant) {
    StringWriter err = new StringWriter();
    assertThat(
            VedetteCommand.commandLine().setErr(new PrintWriter(err)).execute(arguments.split(" ")))
        .isEqualTo(2);
    assertThat(err.toString()).contains("did you mean '" + meant + "'?");
  }

  @ParameterizedTest
  @CsvSource({
    "help,Commands:",
    "help drill chaos,--seed",
    "help ping,ping [PORT]",
    "cli --help,--host"
  })
  void printsHelp(String arguments, String expected) {
    StringWriter out = new StringWriter();
    assertThat(
            VedetteCommand.commandLine().setOut(new PrintWriter(out)).execute(arguments.split(" ")))
        .isZero();
    assertThat(out.toString()).contains(expected);
  }

  @Test
  void cliSendsEverythingAfterItsOptionsUnchanged() throws IOException {
    List<String> received = new CopyOnWriteArrayList<>();
    try (ScriptedProcess server = new ScriptedProcess()) {
      server.answer(command -> {
        received.add(command);
        return command.equals("bad") ? new ScriptedProcess.ErrorReply("ERR") : "OK";
      });
      String cli = "cli --pass= -p " + server.address().port();
      String command = "rpush é -1 --help -- @pom.xml @@a -p";
      assertThat(VedetteCommand.execute((cli + " -n 2 --raw " + command).split(" "))).isZero();
      assertThat(received).containsExactly("SELECT 2", command);
      assertThat(VedetteCommand.execute((cli + " bad").split(" "))).isEqualTo(1);
    }
  }
}
