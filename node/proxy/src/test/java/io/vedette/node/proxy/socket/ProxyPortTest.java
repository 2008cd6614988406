package io.vedette.node.proxy.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.vedette.control.message.Announce;
import io.vedette.http.metrics.MetricSet;
import io.vedette.node.proxy.ProxyPorts;
import io.vedette.node.proxy.ScriptedShard;
import io.vedette.node.proxy.SocketClient;
import io.vedette.node.proxy.client.reply.InFlightWindow;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotRange;
import io.vedette.transport.SocketHandoffChannel;
import io.vedette.transport.Transport;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests the proxy on a real port, with real connections to scripted shards. */
@Timeout(120)
class ProxyPortTest {
  private final List<ScriptedShard> shards = new ArrayList<>();
  private ProxyPort proxy;

  @BeforeEach
  void twoShards() throws Exception {
    shards.add(new ScriptedShard());
    shards.add(new ScriptedShard());
    proxy = ProxyPorts.open(0, 1);
    proxy.onTopology(ProxyPorts.topology(shards, 1));
    // Wait for the event loop to learn the topology. This key is on the first shard, so the second
    // stays unused.
    try (SocketClient client = new SocketClient(proxy.port())) {
      await().until(() -> client.ask("GET bar").equals("$-1"));
    }
  }

  @AfterEach
  void end() {
    proxy.close();
    shards.forEach(ScriptedShard::close);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void anIdleClientIsProbedWithinMinutes() throws IOException {
    try (SocketClient client = new SocketClient(proxy.port())) {
      client.ask("PING");
      await().untilAsserted(() -> assertThat(keepAliveTimersSeconds()).isNotEmpty());
      assertThat(keepAliveTimersSeconds()).allMatch(seconds -> seconds <= 300);
    }
  }

  private void restartWith(Map<String, String> settings) throws IOException {
    proxy.close();
    proxy = ProxyPorts.open(settings);
    proxy.onTopology(ProxyPorts.topology(shards, 1));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void theConfiguredKeepAliveTimeApplies() throws IOException {
    restartWith(Map.of("tcp-keepalive", "30"));
    try (SocketClient client = new SocketClient(proxy.port())) {
      client.ask("PING");
      await().untilAsserted(() -> assertThat(keepAliveTimersSeconds()).isNotEmpty());
      assertThat(keepAliveTimersSeconds()).allMatch(seconds -> seconds <= 30);
    }
  }

  @Test
  void anArgumentAboveTheLimitIsRejectedBeforeItReachesAShard() throws IOException {
    restartWith(Map.of("proto-max-bulk-len", "1mb"));
    try (SocketClient client = new SocketClient(proxy.port())) {
      assertThat(client.ask("*2\r\n$4\r\nECHO\r\n$2000000"))
          .isEqualTo("-ERR Protocol error: invalid bulk length");
    }
  }

  @Test
  void aCommandAboveTheLimitClosesItsConnection() throws IOException {
    restartWith(Map.of("client-query-buffer-limit", "1mb"));
    try (SocketClient client = new SocketClient(proxy.port())) {
      // The limit applies to the bytes on the wire, which are 700 kB here.
      String manyArguments = "*100001\r\n$4\r\nECHO" + "\r\n$1\r\nx".repeat(100_000);
      assertThat(client.ask(manyArguments)).startsWith("-ERR wrong number of arguments");
      assertThat(client.ask("*2\r\n$4\r\nECHO\r\n$2000000")).isNull();
    }
  }

  /** The kernel lists each socket's local address, and its timer as {@code kind:centiseconds}. */
  private List<Long> keepAliveTimersSeconds() throws IOException {
    List<String> lines = new ArrayList<>();
    for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
      lines.addAll(Files.exists(table) ? Files.readAllLines(table) : List.of());
    }
    String port = String.format(Locale.ROOT, ":%04X", proxy.port());
    return lines.stream()
        .map(line -> line.strip().split(" +"))
        .filter(fields -> fields[1].endsWith(port) && fields[5].startsWith("02:"))
        .map(fields -> Long.parseLong(fields[5].substring(3), 16) / 100)
        .toList();
  }

  @Test
  void theHandshakeComesBeforeTheFirstCommand() throws IOException {
    try (SocketClient client = new SocketClient(proxy.port())) {
      assertThat(client.ask("SET foo 1")).isEqualTo("+OK");
    }
    // Heartbeats follow as soon as the connection is idle.
    List<String> received = new ArrayList<>(shardOf("foo").received);
    while (received.getLast().equals("PING")) {
      received.removeLast();
    }
    assertThat(received)
        .containsExactly(
            "AUTH secret",
            "HELLO 2 SETNAME proxy:proxy-1",
            "VEDETTE PROXY proxy-1 shard-1 1",
            "VEDETTE LOCKS",
            "VEDETTE CONFIRM",
            "VEDETTE READFROM",
            "VEDETTE LIMITS",
            "VEDETTE VERSION",
            "VEDETTE HANDOVER",
            "VEDETTE FUNCTIONS",
            "VEDETTE SLOWLOG",
            "SET foo 1");
  }

  @Test
  void reportsItsMetrics() throws Exception {
    await("the client of the setup has left").until(() -> proxy.clients().isEmpty());
    try (SocketClient client = new SocketClient(proxy.port())) {
      assertThat(client.ask("SET foo 1")).isEqualTo("+OK");
      assertThat(proxy.readinessProblems()).isEmpty();
      String told =
          new String(
              proxy.reportStats(new MetricSet()).get().answer().body(), StandardCharsets.UTF_8);
      assertThat(told)
          .contains("vedette_proxy_connected_clients 1.0\n", "vedette_proxy_shards 2.0\n")
          .doesNotContain("vedette_proxy_commands_total 0.0\n");
    }
  }

  @Test
  void repliesComeInTheOrderOfTheCommandsOverShards() throws IOException {
    try (SocketClient client = new SocketClient(proxy.port())) {
      StringBuilder commands = new StringBuilder();
      for (int i = 0; i < 500; i++) {
        commands.append("SET key:").append(i).append(" v").append(i).append("\r\nPING\r\n");
        commands.append("GET key:").append(i).append("\r\n");
      }
      client.send(commands.toString());
      for (int i = 0; i < 500; i++) {
        assertThat(client.reply()).isEqualTo("+OK");
        assertThat(client.reply()).isEqualTo("+PONG");
        assertThat(client.reply()).isEqualTo("v" + i);
      }
    }
    assertThat(shards).allMatch(shard -> shard.received.size() > 300);
  }

  @Test
  void clientsThatComeBeforeThePortIsReadyAreServed() throws Exception {
    int port = ProxyPorts.free();
    List<SocketClient> clients = new ArrayList<>();
    FutureTask<Void> connecting = new FutureTask<>(connectAsSoonAsPossible(port, clients));
    Thread.ofPlatform().start(connecting);
    try (ProxyPort young = ProxyPorts.open(port, 1)) {
      assertThat(young.port()).isEqualTo(port);
      connecting.get();
      for (SocketClient client : clients) {
        assertThat(client.reply()).isEqualTo("+PONG");
      }
    } finally {
      for (SocketClient client : clients) {
        client.close();
      }
    }
  }

  /** Unanswered commands were not executed, so clients can safely retry them. */
  @Test
  void aStoppingProxyAnswersTheCommandsThatItHasAccepted() throws Exception {
    ScriptedShard shard = shardOf("foo");
    ProxyPort ending = ProxyPorts.open(0, 1);
    ending.onTopology(ProxyPorts.topology(shards, 1));
    try (SocketClient idle = new SocketClient(ending.port());
        SocketClient busy = new SocketClient(ending.port())) {
      assertThat(idle.ask("PING")).isEqualTo("+PONG");
      FutureTask<Integer> writing = new FutureTask<>(() -> writesUntilTheEnd(busy));
      Thread.ofVirtual().start(writing);
      await().until(() -> shard.received.contains("SET foo 10"));
      ending.close();
      assertThat(idle.reply()).isNull();
      int writes = writing.get();
      assertThat(shard.received).contains("SET foo " + (writes - 1));
      assertThat(shard.received).doesNotContain("SET foo " + writes);
    }
  }

  private static List<String> linesOf(SocketClient client, String command) throws IOException {
    client.send(command + "\r\nPING\r\n");
    List<String> lines = new ArrayList<>();
    for (String line = client.reply(); !line.equals("+PONG"); line = client.reply()) {
      lines.add(line);
    }
    return lines;
  }

  /** Opens a proxy with a replica port. Another test can take a free port first. */
  private static ProxyPort openWithReplicaPort() throws IOException {
    while (true) {
      ProxyPort opened = ProxyPorts.createWithReplicaPort(0, ProxyPorts.free());
      opened.listen();
      if (opened.replicaPort() > 0) {
        return opened;
      }
      opened.close();
    }
  }

  @Test
  void theReplicaPortReportsItsRoleServesReadsAndRefusesWrites() throws IOException {
    try (ProxyPort both = openWithReplicaPort();
        SocketClient master = new SocketClient(both.port());
        SocketClient replica = new SocketClient(both.replicaPort())) {
      assertThat(linesOf(replica, "ROLE")).contains("slave", ":" + both.port(), "connected");
      assertThat(linesOf(replica, "HELLO 2")).contains("replica").doesNotContain("master");
      assertThat(linesOf(replica, "INFO replication")).contains("role:slave");
      assertThat(linesOf(master, "INFO replication")).contains("role:master");
      both.onTopology(ProxyPorts.topology(shards, 1));
      await().until(() -> master.ask("SET foo v").equals("+OK"));
      assertThat(replica.ask("RESET")).isEqualTo("+RESET");
      for (String write : List.of("DEL foo bar", "FLUSHALL", "BLPOP list 0", "FUNCTION FLUSH")) {
        assertThat(replica.ask(write)).as(write).startsWith("-READONLY");
      }
      assertThat(replica.ask("MULTI")).isEqualTo("+OK");
      assertThat(replica.ask("SET foo w")).startsWith("-READONLY");
      assertThat(replica.ask("EXEC")).startsWith("-EXECABORT");
      assertThat(replica.ask("GET foo")).isEqualTo("v");
    }
  }

  @Test
  void aReplicaPortThatIsInUseIsReportedAsUnavailable() throws IOException {
    try (ProxyPort second = ProxyPorts.createWithReplicaPort(0, proxy.port())) {
      second.listen();
      assertThat(second.replicaPort()).isEqualTo(Announce.REPLICA_PORT_UNAVAILABLE);
      assertThat(second.warnings()).singleElement().asString().contains("proxy-replica-port");
    }
  }

  @Test
  void aClientOfTheReplicaPortStaysReadOnlyAfterATakeover() throws Exception {
    Optional<SocketHandoffChannel.Listener> acceptor = SocketHandoffChannel.open(Transport.best());
    assumeThat(acceptor).as("a transport that can give sockets away").isPresent();
    ProxyPort old = openWithReplicaPort();
    try (SocketClient client = new SocketClient(old.replicaPort());
        ProxyPort young = ProxyPorts.createWithReplicaPort(old.port(), old.replicaPort())) {
      assertThat(client.ask("PING")).isEqualTo("+PONG");
      old.share(acceptor.get().path().toString());
      young.listenForTakeover();
      HandoffReceiver.expect(acceptor.get(), young);
      old.closeAfterTakeover();
      assertThat(young.replicaPort()).isEqualTo(old.replicaPort());
      assertThat(client.ask("SET foo 1")).startsWith("-READONLY");
    }
  }

  /** Both proxies run in one process, which makes no difference to the kernel. */
  @Test
  void aNewProxyTakesOverThePortAndClientsWithTheirSessionState() throws Exception {
    Optional<SocketHandoffChannel.Listener> acceptor = SocketHandoffChannel.open(Transport.best());
    assumeThat(acceptor).as("a transport that can give sockets away").isPresent();
    ProxyPort old = ProxyPorts.open(0, 2);
    old.onTopology(ProxyPorts.topology(shards, 1));
    try (SocketClient client = new SocketClient(old.port());
        SocketClient amid = new SocketClient(old.port());
        ProxyPort young = ProxyPorts.create(old.port(), 2, "")) {
      await().until(() -> client.ask("SET foo 1").equals("+OK"));
      old.onTopology(ProxyPorts.topology(shards, 2));
      await().until(() -> client.ask("SET foo 1").equals("+OK"));
      assertThat(client.ask("SELECT 3")).isEqualTo("+OK");
      assertThat(client.ask("CLIENT SETNAME somebody")).isEqualTo("+OK");
      String id = client.ask("CLIENT ID");
      assertThat(amid.ask("MULTI")).isEqualTo("+OK");
      young.onTopology(ProxyPorts.topology(shards, 2));
      assertThat(young.awaitMasters(10_000)).isTrue();
      old.share(acceptor.get().path().toString());
      young.listenForTakeover();
      HandoffReceiver.expect(acceptor.get(), young);
      FutureTask<Void> ending =
          new FutureTask<>(() -> {
            old.closeAfterTakeover();
            return null;
          });
      Thread.ofPlatform().start(ending);
      await().until(() -> !young.clients().isEmpty());
      assertThat(client.ask("CLIENT GETNAME")).isEqualTo("somebody");
      assertThat(client.ask("CLIENT ID")).isEqualTo(id);
      shardOf("foo").received.clear();
      assertThat(client.ask("SET foo 2")).isEqualTo("+OK");
      assertThat(shardOf("foo").received).contains("SELECT 3", "SET foo 2");
      assertThat(amid.ask("DISCARD")).isEqualTo("+OK");
      ending.get();
      assertThat(amid.ask("PING")).isEqualTo("+PONG");
      try (SocketClient next = new SocketClient(young.port())) {
        assertThat(next.ask("PING")).isEqualTo("+PONG");
      }
    }
  }

  private static int writesUntilTheEnd(SocketClient client) {
    int writes = 0;
    try {
      while ("+OK".equals(client.ask("SET foo " + writes))) {
        writes++;
      }
    } catch (IOException e) {
      // The client sent another command before it noticed the close.
    }
    return writes;
  }

  private static Callable<Void> connectAsSoonAsPossible(int port, List<SocketClient> clients) {
    return () -> {
      while (clients.size() < 100) {
        try {
          SocketClient client = new SocketClient(port);
          clients.add(client);
          client.send("PING\r\n");
        } catch (ConnectException e) {
          Thread.onSpinWait();
        }
      }
      return null;
    };
  }

  @Test
  void onlyReadsAreRetriedWhenAConnectionBreaks() throws IOException {
    ScriptedShard shard = shardOf("foo");
    shard.put("foo", "old");
    try (SocketClient client = new SocketClient(proxy.port())) {
      assertThat(client.ask("GET foo")).isEqualTo("old");
      shard.silent = true;
      client.send("GET foo\r\nSET foo new\r\n");
      await().until(() -> shard.count("GET foo") == 2 && shard.count("SET foo new") == 1);
      shard.silent = false;
      shard.breakConnections();
      assertThat(client.reply()).isEqualTo("old");
      assertThat(client.reply()).startsWith("-UNKNOWN The master of shard-1 failed");
      assertThat(client.ask("SET foo newer")).isEqualTo("+OK");
      assertThat(client.ask("GET foo")).isEqualTo("newer");
    }
    assertThat(shard.count("SET foo new")).isEqualTo(1);
  }

  @Test
  void commandsWaitForTheNewMasterWhileTheOldOneRefusesConnections() throws Exception {
    try (SocketClient client = new SocketClient(proxy.port())) {
      assertThat(client.ask("SET foo 1")).isEqualTo("+OK");
      shards.get(1).close();
      client.send("SET foo 2\r\nGET foo\r\n");
      try (ScriptedShard successor = new ScriptedShard()) {
        shards.set(1, successor);
        proxy.onTopology(ProxyPorts.topology(shards, 2));
        assertThat(client.reply()).isEqualTo("+OK");
        assertThat(client.reply()).isEqualTo("2");
        assertThat(successor.received).contains("VEDETTE PROXY proxy-1 shard-1 2");
      }
    }
  }

  @Test
  void aClientThatNeverReadsIsNotReadFrom() throws Exception {
    ScriptedShard shard = shardOf("foo");
    shard.put("foo", "x".repeat(1 << 20));
    try (SocketClient greedy = new SocketClient(proxy.port());
        SocketClient other = new SocketClient(proxy.port())) {
      greedy.send("GET foo\r\n".repeat(400));
      await().until(() -> shard.count("GET foo") >= InFlightWindow.FIRST_COMMANDS);
      for (int i = 0; i < 100; i++) {
        assertThat(other.ask("SET foo" + i + " 1")).isEqualTo("+OK");
      }
      assertThat(shard.count("GET foo")).isLessThan(200);
      for (int i = 0; i < 400; i++) {
        assertThat(greedy.reply()).hasSize(1 << 20);
      }
    }
  }

  @Test
  void closingEndsClientsAndFreesThePort() throws Exception {
    try (SocketClient client = new SocketClient(proxy.port())) {
      assertThat(client.ask("PING")).isEqualTo("+PONG");
      int port = proxy.port();
      proxy.close();
      assertThat(client.reply()).isNull();
      assertThatThrownBy(() -> new SocketClient(port)).isInstanceOf(ConnectException.class);
      proxy = ProxyPorts.open(port, 1);
      assertThat(proxy.port()).isEqualTo(port);
    }
  }

  /** The shard of that key: {@code foo} is in the upper half of the slots. */
  private ScriptedShard shardOf(String key) {
    int slot =
        KeyPlacement.DEFAULT.slotOf(key.getBytes(StandardCharsets.US_ASCII), 0, key.length());
    return shards.get(slot <= SlotRange.even(0, 2).last() ? 0 : 1);
  }
}
