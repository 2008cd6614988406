package io.vedette.tests.process.security;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.testkit.Checkout;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the access rules of each port of a password-protected cluster against the manual. */
class PortAccessIT {
  private static final String PASSWORD = "secret";
  private static final Path MANUAL = Checkout.resolve("docs/SECURITY.md");
  private static final String HEADING = "| command | at a copy | at a proxy | Sentinel API |";
  private static final String OTHERS = "all others";

  /** Commands that intentionally stop or suspend a process. */
  private static final Set<String> ENDING =
      Set.of("shutdown", "debug", "sentinel|simulate-failure");

  /** The argument lists that each command is tried with: none, few, many and unusual ones. */
  private static final List<List<String>> ARGUMENTS =
      List.of(
          List.of(),
          List.of("1"),
          List.of("k", "1"),
          List.of("k", "0", "-1"),
          List.of("x", "x", "x", "x"),
          List.of("", "-1", "99999999999999999999", "nan", "\r\n"),
          Collections.nCopies(100, "1"));

  private static final int ANSWER_MS = 1000;
  private static final int QUESTIONS = 10;

  /** Connections stay open for a while, so that their commands are executed. */
  private static final int OPEN_AT_A_TIME = 50;

  /** The handshake commands that proxies send to shard copies. */
  private static final List<String> PROXY_HANDSHAKE_COMMANDS = List.of("vedette|proxy");

  @AutoClose private static TestDeployment cluster;

  @BeforeAll
  static void start() {
    cluster = TestDeployment.embedSmall("port-access", 1, "requirepass=" + PASSWORD);
  }

  private static List<Address> ports() {
    return List.of(cluster.masterOf(0), cluster.proxy(), cluster.sentinels().getFirst());
  }

  private static RespClient connect(Address port) throws IOException {
    return RespClient.connect(port, TIMEOUT_MS, PASSWORD);
  }

  @Test
  void everyCommandNeedsItsDocumentedPermission() throws IOException {
    try (RespClient proxy = connect(cluster.proxy())) {
      proxy.require("ACL", "SETUSER", "guest", "on", ">pw");
    }
    List<Map<String, String>> found = new ArrayList<>();
    for (Address port : ports()) {
      await().atMost(WAIT_TIMEOUT).until(() -> knows(port, "guest", "pw"));
      found.add(accessLevels(port));
    }
    Map<String, List<String>> table = manual();
    List<String> wrong = new ArrayList<>();
    for (int port = 0; port < found.size(); port++) {
      for (Map.Entry<String, String> command : found.get(port).entrySet()) {
        String said = table.getOrDefault(command.getKey(), table.get(OTHERS)).get(port);
        if (!said.equals(command.getValue())) {
          wrong.add(command.getKey() + " at port " + port + ": " + command.getValue());
        }
      }
    }
    assertThat(wrong).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void arbitraryCommandsLeaveThePortResponsive(int port) throws IOException {
    Address address = ports().get(port);
    CommandTable table = CommandTable.standard();
    Deque<RespClient> open = new ArrayDeque<>();
    for (int id = 0; id < table.size(); id++) {
      String name = table.byId(id).name();
      if (ENDING.stream().noneMatch(name::startsWith)) {
        for (List<String> arguments : ARGUMENTS) {
          List<String> words = new ArrayList<>(List.of(name.split("\\|")));
          words.addAll(arguments);
          open.add(say(address, words.toArray(String[]::new)));
          assertThat(answers(address)).as("%s after %s", address, words).isTrue();
          if (open.size() > OPEN_AT_A_TIME) {
            open.remove().close();
          }
        }
      }
    }
    for (RespClient client : open) {
      client.close();
    }
  }

  /** Sends a command within a transaction, and once more by itself. */
  private static RespClient say(Address port, String... command) throws IOException {
    RespClient client = connect(port);
    client.send("MULTI");
    client.send(command);
    client.send("EXEC");
    client.send(command);
    client.flush();
    return client;
  }

  /** Retries, because a busy machine can stall any process. */
  private static boolean answers(Address port) {
    return IntStream.range(0, QUESTIONS).anyMatch(_ -> isAnswered(port));
  }

  private static boolean isAnswered(Address port) {
    try (RespClient client = RespClient.connect(port, ANSWER_MS, PASSWORD)) {
      return client.call("PING").is("PONG");
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns whether all event loops know the user. Connections are assigned round-robin. */
  private static boolean knows(Address port, String user, String password) throws IOException {
    for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
      try (RespClient client = RespClient.connect(port, TIMEOUT_MS)) {
        if (!client.call("AUTH", user, password).is("OK")) {
          return false;
        }
      }
    }
    return true;
  }

  /** Maps each command to its access level, probed anonymously and as a user without rules. */
  private static Map<String, String> accessLevels(Address port) throws IOException {
    List<String> names = new ArrayList<>(PROXY_HANDSHAKE_COMMANDS);
    try (RespClient client = connect(port)) {
      client.require("COMMAND", "LIST").items().forEach(name -> names.add(name.text()));
    }
    Map<String, String> found = new TreeMap<>();
    for (String name : names) {
      if (names.stream().noneMatch(other -> other.startsWith(name + "|"))) {
        found.put(name, who(refusal(port, name, ""), refusal(port, name, "guest")));
      }
    }
    assertThat(found).hasSizeGreaterThan(30);
    return found;
  }

  private static String who(String unknown, String guest) {
    if (unknown.equals("NOAUTH") && guest.equals("NOPERM")) {
      return "users with permission";
    }
    if (guest.equals("NOPERM")) {
      return "no login needed";
    }
    boolean isAbsent = guest.equals("unknown");
    return isAbsent || guest.equals("DEBUG") ? "nobody" : "anybody";
  }

  /** Returns the first word of the command's error; empty if it succeeds. */
  private static String refusal(Address port, String name, String user) throws IOException {
    CommandSpec spec = CommandTable.standard().find(name);
    List<String> words = new ArrayList<>(List.of(name.split("\\|")));
    while (words.size() < Math.abs(spec.arity())) {
      words.add("x");
    }
    try (RespClient client = RespClient.connect(port, TIMEOUT_MS)) {
      if (!user.isEmpty()) {
        client.require("AUTH", user, "pw");
      }
      return client.call(words.toArray(String[]::new)) instanceof Reply.Failure failure
          ? failure.message().replaceFirst("^(ERR |EXECABORT .*: )", "").replaceFirst(" .*", "")
          : "";
    }
  }

  /** The table's cells by the names of their commands. */
  private static Map<String, List<String>> manual() throws IOException {
    Map<String, List<String>> rows = new TreeMap<>();
    try (Stream<String> lines = Files.lines(MANUAL)) {
      lines
          .dropWhile(line -> !line.equals(HEADING))
          .skip(2)
          .takeWhile(line -> line.startsWith("|"))
          .map(line -> line.substring(1).split("\\|"))
          .forEach(cells -> row(cells, rows));
    }
    assertThat(rows).containsKey(OTHERS);
    return rows;
  }

  private static void row(String[] cells, Map<String, List<String>> rows) {
    List<String> who = Stream.of(cells).skip(1).map(String::strip).toList();
    String names = cells[0].strip();
    if (names.startsWith("`")) {
      for (String name : names.substring(1, names.length() - 1).split("` `")) {
        rows.put(name.toLowerCase(Locale.ROOT).replace(' ', '|'), who);
      }
    } else {
      rows.put(names, who);
    }
  }

  @Test
  void aProxiedScriptUsesItsCallersAclRules() throws IOException {
    try (RespClient admin = connect(cluster.proxy());
        RespClient ann = connect(cluster.proxy())) {
      admin.require("ACL", "SETUSER", "ann", "on", ">pw", "~a*", "+@all");
      ann.require("AUTH", "ann", "pw");
      assertThat(ann.call("EVAL", "return redis.call('SET', KEYS[1], 1)", "1", "a").text())
          .isEqualTo("OK");
      assertThat(ann.call("EVAL", "return redis.call('SET', 'b', 1)", "0").text())
          .startsWith("ERR ACL failure in script: No permissions to access a key");
      assertThat(ann.call("GET", "b").text()).startsWith("NOPERM");
      List<Reply> log = admin.call("ACL", "LOG").items();
      assertThat(log.stream().map(entry -> entry.fields().get("context").text()))
          .contains("toplevel", "lua");
    }
  }
}
