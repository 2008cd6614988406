package io.vedette.tests.process.server;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.tests.process.CommandLineClients;
import io.vedette.tests.process.Content;
import io.vedette.tests.process.RealRedis;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDirectory;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests compatibility with redis-server's configuration. */
class ConfigurationIT {
  /** Directives whose defaults intentionally differ from Redis; see the manual. */
  private static final Set<String> OWN_DEFAULTS = Set.of("repl-backlog-size");

  /** Directives that depend on how the test starts the servers. */
  private static final Set<String> STARTUP_DIRECTIVES =
      Set.of("bind", "port", "dir", "save", "logfile", "pidfile", "unixsocket", "unixsocketperm");

  @Test
  void isInterchangeableWithRedisOnTheSameConfigAndDataFiles() throws IOException {
    Path directory = TestDirectory.of("configuration-places");
    int port = Servers.ports(1);
    Path file =
        Files.writeString(
            directory.resolve("redis.conf"),
            """
            # ours
            port %d
            bind 127.0.0.1 -::1
            dir %s
            appendonly yes
            save 900 1 300 10
            maxclients 500
            """
                .replace("%d", Integer.toString(port))
                .replace("%s", directory.toString()));
    Map<String, String> expected;
    try (RealRedis redis = RealRedis.startWith(file, port);
        RespClient client = redis.connect()) {
      Content.write(client, "redis:");
      expected = Content.of(client);
      assertThat(client.call("CONFIG", "SET", "timeout", "1000").text()).isEqualTo("OK");
      assertThat(client.call("CONFIG", "REWRITE").text()).isEqualTo("OK");
      client.send("SHUTDOWN");
      client.flush();
      redis.awaitEnd();
    }
    try (TestServer ours = TestServer.startWith(file, port);
        RespClient client = ours.connect()) {
      assertThat(Content.of(client)).isEqualTo(expected);
      assertThat(directives(client, "timeout", "maxclients", "save"))
          .isEqualTo(Map.of("timeout", "1000", "maxclients", "500", "save", "900 1 300 10"));
      Content.write(client, "ours:");
      expected = Content.of(client);
      assertThat(client.call("CONFIG", "SET", "maxclients", "600").text()).isEqualTo("OK");
      assertThat(client.call("CONFIG", "REWRITE").text()).isEqualTo("OK");
      client.send("SHUTDOWN");
      client.flush();
      ours.awaitEnd("leaves on SHUTDOWN");
    }
    assertThat(file).content().startsWith("# ours\n");
    try (RealRedis redis = RealRedis.startWith(file, port);
        RespClient client = redis.connect()) {
      assertThat(Content.of(client)).isEqualTo(expected);
      assertThat(directives(client, "maxclients")).containsEntry("maxclients", "600");
    }
  }

  @Test
  void listensAsConfiguredAndAcceptsAllRedisDirectives() throws IOException {
    Path directory = TestDirectory.of("configuration-addresses");
    Path socket = directory.resolve("redis.sock");
    try (TestServer ours =
            TestServer.startIn(
                directory, "--unixsocket", socket.toString(), "--unixsocketperm", "700");
        RespClient client = ours.connect()) {
      CommandLineClients.walkOverUnixSocket(socket);
      int next = Servers.ports(1);
      String port = Integer.toString(next);
      assertThat(client.call("CONFIG", "SET", "port", port, "bind", "127.0.0.1 -::1").text())
          .isEqualTo("OK");
      assertThat(Servers.call(Address.local(next), "PING")).isEqualTo(new Reply.Text("PONG"));
      try (RealRedis redis = RealRedis.startWithDefaults("configuration-defaults");
          RespClient other = redis.connect()) {
        String taken = Integer.toString(redis.address().port());
        assertThat(client.call("CONFIG", "SET", "maxclients", "9", "port", taken).text())
            .contains("'port'", "Unable to listen on this port");
        assertThat(directives(client, "port", "maxclients"))
            .isEqualTo(Map.of("port", port, "maxclients", "10000"));
        assertThat(Servers.call(Address.local(next), "PING")).isEqualTo(new Reply.Text("PONG"));
        Map<String, String> defaults = directives(other, "*");
        defaults.keySet().removeAll(STARTUP_DIRECTIVES);
        defaults.keySet().removeAll(OWN_DEFAULTS);
        assertThat(directives(client, "*")).containsAllEntriesOf(defaults);
        assertThat(client.call("CONFIG", "SET", "bind", "* -::*").text()).isEqualTo("OK");
      }
    }
  }

  private static Map<String, String> directives(RespClient client, String... patterns)
      throws IOException {
    String[] command = new String[patterns.length + 2];
    command[0] = "CONFIG";
    command[1] = "GET";
    System.arraycopy(patterns, 0, command, 2, patterns.length);
    List<Reply> words = client.call(command).items();
    Map<String, String> found = new HashMap<>();
    for (int i = 0; i < words.size(); i += 2) {
      found.put(words.get(i).text(), words.get(i + 1).text());
    }
    return new TreeMap<>(found);
  }

  @Test
  void daemonizesOnceItAcceptsConnections() throws IOException {
    Path directory = TestDirectory.of("configuration-daemon");
    int port = Servers.ports(1);
    Path pidFile = directory.resolve("redis.pid");
    List<String> arguments =
        List.of(
            "server",
            "--port",
            Integer.toString(port),
            "--dir",
            directory.toString(),
            "--daemonize",
            "yes",
            "--pidfile",
            "redis.pid",
            "--logfile",
            "redis.log");
    ProcessId first = Launcher.ofCheckout().start(directory.resolve("start.log"), arguments);
    assertThat(Await.until(WAIT_TIMEOUT, () -> !first.isAlive())).isTrue();
    ProcessId served = ProcessId.of(Long.parseLong(Files.readString(pidFile).strip()));
    try (RespClient client = Servers.connect(Address.local(port))) {
      assertThat(client.call("PING").text()).isEqualTo("PONG");
      assertThat(Servers.info(client, "server", "process_id"))
          .isEqualTo(Long.toString(served.pid()))
          .isNotEqualTo(Long.toString(first.pid()));
      ProcessId second = Launcher.ofCheckout().start(directory.resolve("second.log"), arguments);
      assertThat(Await.until(WAIT_TIMEOUT, () -> !second.isAlive())).isTrue();
      assertThat(directory.resolve("second.log")).content().containsIgnoringCase("in use");
      client.send("SHUTDOWN");
      client.flush();
      assertThat(Await.until(WAIT_TIMEOUT, () -> !served.isAlive())).isTrue();
    } finally {
      served.signal("KILL");
    }
    assertThat(pidFile).doesNotExist();
    assertThat(directory.resolve("redis.log")).content().contains("Ready to accept");
  }
}
