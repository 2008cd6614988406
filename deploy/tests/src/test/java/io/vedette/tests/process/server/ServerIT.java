package io.vedette.tests.process.server;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lettuce.core.protocol.ProtocolVersion;
import io.vedette.client.Await;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.control.lease.LivenessClientName;
import io.vedette.testkit.Checkout;
import io.vedette.tests.process.CommandLineClients;
import io.vedette.tests.process.JavaClients;
import io.vedette.tests.process.LongPipeline;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDirectory;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.RedisProtocol;

/** Tests {@code vedette server} as a drop-in replacement for {@code redis-server}. */
@Tag("quick")
class ServerIT {
  private static final int MAX_NICE = 19;

  private static TestServer server;

  @BeforeAll
  static void start() {
    server = TestServer.start("server");
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      server.close();
    }
  }

  /** A sentinel takes a FIN on this connection as a sign of a crash. */
  @Test
  void closesALivenessConnectionWithAReset() throws IOException {
    try (RespClient sentinel = Servers.connect(server.address())) {
      sentinel.require("CLIENT", "SETNAME", LivenessClientName.of("a".repeat(40)));
      Servers.call(server.address(), "CLIENT", "KILL", "ID", sentinel.call("CLIENT", "ID").text());
      assertThatThrownBy(() -> sentinel.input().read()).isInstanceOf(SocketException.class);
    }
  }

  @Test
  void reportsReadinessAndIdentity() {
    server.awaitLog("Ready to accept connections");
    assertThat(server.log())
        .contains("Server initialized")
        .containsPattern("\\d+:M \\d\\d \\w{3} \\d{4} [\\d:.]+ \\* Ready to accept connections")
        .contains(Long.toString(server.process().pid()));
  }

  /** In the full tier, all other tests run the tarball's launcher. */
  @Test
  void theLauncherOfTheCheckoutStartsAServer() throws IOException {
    try (TestServer other =
        TestServer.startIn(Launcher.of(Checkout.root()), TestDirectory.of("server-checkout"))) {
      assertThat(Servers.call(other.address(), "SET", "key", "value").is("OK")).isTrue();
    }
  }

  @Test
  void aClientCanSendALongPipelineBeforeReadingAnyReply() throws IOException {
    try (RespClient client = server.connect()) {
      LongPipeline.run(client);
    }
  }

  @Test
  void servesRedisCli() {
    CommandLineClients.walkWithRedisCli(server.address());
  }

  @Test
  void servesRedisBenchmark() {
    CommandLineClients.walkWithRedisBenchmark(server.address());
  }

  @Test
  void servesPythonRedis() throws IOException {
    CommandLineClients.walkWithPython(server.address(), TestDirectory.of("server-python"));
  }

  @ParameterizedTest
  @EnumSource(RedisProtocol.class)
  void servesJedis(RedisProtocol protocol) {
    JavaClients.walkWithJedis(server.address(), protocol);
  }

  @ParameterizedTest
  @EnumSource(ProtocolVersion.class)
  void servesLettuce(ProtocolVersion protocol) {
    JavaClients.walkWithLettuce(server.address(), protocol);
  }

  @Test
  void answersWrongCommandsAsRedisDoes() throws IOException {
    try (RespClient client = server.connect()) {
      assertThat(client.call("NOSUCH", "a"))
          .isEqualTo(
              new Reply.Failure("ERR unknown command 'NOSUCH', with args beginning with: 'a' "));
      assertThat(client.call("GET"))
          .isEqualTo(new Reply.Failure("ERR wrong number of arguments for 'get' command"));
    }
  }

  @Test
  void exitsOnSigterm() {
    try (TestServer another = TestServer.start("server-sigterm")) {
      another.terminate();
    }
  }

  /** Simulates a background start from a script whose terminal then closes. */
  @Test
  void ignoresSighupAndExitsOnSigint() throws IOException {
    Launcher script =
        Launcher.ofCheckout().behind("sh", "-c", "trap '' INT; exec \"$@\"", "script");
    Path directory = TestDirectory.of("server-signals");
    try (TestServer another = TestServer.startIn(script, directory)) {
      assertThat(Await.until(WAIT_TIMEOUT, () -> another.log().contains("Ready to accept")))
          .isTrue();
      another.process().signal("HUP");
      another.process().signal("INT");
      assertThat(Await.until(WAIT_TIMEOUT, () -> !another.process().isAlive())).isTrue();
      assertThat(another.log()).contains("Received SIGINT", "ready to exit");
    }
  }

  @Test
  void exitsOnShutdown() throws IOException {
    try (TestServer another = TestServer.start("server-shutdown")) {
      try (RespClient client = another.connect()) {
        client.send("SHUTDOWN", "NOSAVE");
        client.flush();
        another.awaitEnd("leaves on SHUTDOWN");
      }
      assertThat(another.log()).contains("ready to exit");
    }
  }

  @Test
  void followsTheMasterThatItsCommandLineNames() throws IOException {
    try (TestServer replica =
            TestServer.start("server-replicaof", "--replicaof", "127.0.0.1", server.port());
        RespClient master = server.connect();
        RespClient follower = replica.connect()) {
      Servers.awaitLink(replica.address());
      assertThat(master.call("SET", "followed", "yes").is("OK")).isTrue();
      assertThat(master.call("WAIT", "1", "60000").text()).isEqualTo("1");
      assertThat(follower.call("GET", "followed").text()).isEqualTo("yes");
      assertThat(follower.call("CONFIG", "GET", "replicaof").items().get(1).text())
          .isEqualTo("127.0.0.1 " + server.port());
    }
  }

  @Test
  void refusesAPortInUse() {
    String reason = refusal("server-port-in-use", List.of("server", "--port", server.port()));
    assertThat(reason).contains(server.port()).containsIgnoringCase("in use");
  }

  @Test
  void refusesAnUnknownDirectiveWithFileAndLine() throws IOException {
    Path directory = TestDirectory.of("server-unknown-directive");
    Path file = directory.resolve("redis.conf");
    Files.writeString(file, "# comment\nport " + Servers.ports(1) + "\nno-such-directive yes\n");
    assertThat(refusal("server-unknown-directive-log", List.of("server", file.toString())))
        .contains("redis.conf")
        .contains("3")
        .contains("no-such-directive");
  }

  /** Returns the output of a process that must fail to start. */
  private static String refusal(String name, List<String> arguments) {
    Path log = TestDirectory.of(name).resolve("server.log");
    ProcessId process = Launcher.ofCheckout().start(log, arguments);
    try {
      assertThat(Await.until(WAIT_TIMEOUT, () -> !process.isAlive()))
          .as("refuses to start")
          .isTrue();
    } finally {
      process.signal("KILL");
    }
    return Launcher.tailOf(log);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void theJitCompilersRunAtALowerPriorityThanTheEventLoops() {
    assertThat(
            Await.until(
                Duration.ofSeconds(60),
                () -> niceOf("C2 Compiler") == Math.min(MAX_NICE, niceOf("loop") + 10)))
        .isTrue();
  }

  /** Returns the nice value of one of the server's threads. */
  private static int niceOf(String threadPrefix) {
    try (Stream<Path> threads = Files.list(Path.of("/proc/" + server.process().pid() + "/task"))) {
      for (Path thread : threads.sorted().toList()) {
        String stat = Files.readString(thread.resolve("stat"));
        if (stat.contains("(" + threadPrefix)) {
          return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ")[16]);
        }
      }
      throw new AssertionError("no thread is named " + threadPrefix);
    } catch (IOException _) {
      // A thread has exited meanwhile.
      return Integer.MIN_VALUE;
    }
  }
}
