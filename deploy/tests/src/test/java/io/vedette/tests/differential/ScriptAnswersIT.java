package io.vedette.tests.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vedette.client.Address;
import io.vedette.tests.process.RealRedis;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the expected replies of scripts, functions and newer commands on Vedette and real servers.
 */
class ScriptAnswersIT {
  private static final String[][] BEGINNING = {
    {"FLUSHALL"}, {"FUNCTION", "FLUSH"}, {"SCRIPT", "FLUSH"}, {"CONFIG", "RESETSTAT"}
  };

  @AutoClose private static RealRedis redis;
  @AutoClose private static TestServer vedette;

  @BeforeAll
  static void start() {
    redis = RealRedis.startReference("answers-redis", "--enable-debug-command", "yes");
    vedette = TestServer.start("answers-vedette", "--enable-debug-command", "yes");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"calls", "values", "lua", "libraries", "functions", "rules", "running", "server"})
  void repliesMatchTheTable(String name) throws IOException {
    AnswerTable table = AnswerTable.read("/scripts/" + name + ".txt");
    assertThat(table.steps()).hasSizeGreaterThan(30);
    assertThat(differences(table, redis.address(), false)).as("redis-server").isEmpty();
    assertThat(differences(table, vedette.address(), true)).isEmpty();
  }

  static List<String> differences(AnswerTable table, Address at, boolean isVedette)
      throws IOException {
    List<String> differences = new ArrayList<>();
    Map<String, RespConnection> connections = new HashMap<>();
    try {
      begin(connections, at);
      for (AnswerTable.Step step : table.steps()) {
        if (step.isFresh()) {
          begin(connections, at);
          continue;
        }
        if (step.isOwn() && !isVedette) {
          continue;
        }
        if (!connections.containsKey(step.connection())) {
          connections.put(step.connection(), new RespConnection(at));
        }
        RespConnection connection = connections.get(step.connection());
        if (step.command() != null) {
          connection.send(Collections.singletonList(step.command()));
        }
        if (step.reads()) {
          String reply = shown(RespReply.parse(connection.read()));
          if (!step.agrees(reply)) {
            differences.add("line " + step.line() + ": " + step.text() + "\n  but was " + reply);
          }
        }
      }
    } finally {
      closeAll(connections);
    }
    return differences;
  }

  private static void begin(Map<String, RespConnection> connections, Address at)
      throws IOException {
    closeAll(connections);
    connections.put("a", new RespConnection(at));
    for (String[] command : BEGINNING) {
      connections.get("a").call(command);
    }
  }

  private static void closeAll(Map<String, RespConnection> connections) throws IOException {
    for (RespConnection connection : connections.values()) {
      connection.close();
    }
    connections.clear();
  }

  private static String shown(RespReply reply) {
    return reply.toString().replaceAll("\\b[0-9a-f]{40}\\b", "SHA");
  }

  @ParameterizedTest
  @MethodSource("newerTables")
  void newerCommandsMatchTheTable(String name) throws IOException {
    assertThat(differences(newerTable(name), vedette.address(), true)).isEmpty();
  }

  /**
   * Checks a table itself, at the reference server or a disposable server that {@code
   * -Ddifferential.NAME=HOST:PORT} names.
   */
  @ParameterizedTest
  @MethodSource("newerTables")
  void newerServersMatchTheTable(String name) throws IOException {
    String server =
        System.getProperty(
            "differential." + name, name.equals("redis-8.8") ? redis.address().toString() : null);
    assumeTrue(server != null, "needs -Ddifferential." + name + "=HOST:PORT");
    assertThat(differences(newerTable(name), Address.parse(server), true)).isEmpty();
  }

  /** Returns the servers whose commands Debian's redis-server lacks. */
  static List<String> newerTables() {
    return List.of("redis-8.8", "redis-8.12", "valkey-9.1");
  }

  static AnswerTable newerTable(String name) throws IOException {
    return AnswerTable.read("/replies/" + name + ".txt");
  }
}
