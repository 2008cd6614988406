package io.vedette.node.proxy.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.node.proxy.ProxyPorts;
import io.vedette.node.proxy.ScriptedShard;
import io.vedette.node.proxy.SocketClient;
import io.vedette.node.proxy.socket.ProxyPort;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests proxy clients that disconnect or half-close before their commands are answered. */
@Timeout(120)
class ProxyClientDisconnectTest {
  private static final int COMMANDS = 5000;

  private ScriptedShard shard;
  private ProxyPort proxy;

  @BeforeEach
  void open() throws Exception {
    shard = new ScriptedShard();
    proxy = ProxyPorts.open(0, 1);
    proxy.onTopology(ProxyPorts.topology(List.of(shard), 1));
    try (SocketClient client = new SocketClient(proxy.port())) {
      await().until(() -> client.ask("GET bar").equals("$-1"));
    }
  }

  @AfterEach
  void end() {
    proxy.close();
    shard.close();
  }

  @Test
  void executesCommandsSentBeforeADisconnect() throws IOException {
    try (SocketClient client = new SocketClient(proxy.port())) {
      client.send("SET foo 1\r\n".repeat(COMMANDS));
    }
    await().untilAsserted(() -> assertThat(shard.count("SET foo 1")).isEqualTo(COMMANDS));
  }

  @Test
  void aHalfClosedClientGetsAllRepliesBeforeTheClose() throws IOException {
    try (SocketClient client = new SocketClient(proxy.port())) {
      client.send("SET foo 1\r\n".repeat(COMMANDS) + "PING\r\nMULTI\r\nSET foo 2\r\n");
      client.endInput();
      for (int i = 0; i < COMMANDS; i++) {
        assertThat(client.reply()).isEqualTo("+OK");
      }
      assertThat(client.reply()).isEqualTo("+PONG");
      assertThat(client.reply()).isEqualTo("+OK");
      assertThat(client.reply()).isEqualTo("+QUEUED");
      assertThat(client.reply()).isNull();
    }
    assertThat(shard.count("SET foo 2")).isZero();
  }

  @Test
  void aTransactionOfAClientThatLeftIsExecuted() throws IOException {
    try (SocketClient client = new SocketClient(proxy.port())) {
      client.send("WATCH foo\r\nMULTI\r\nSET foo 3\r\nEXEC\r\nSET foo 4\r\n");
    }
    await().until(() -> shard.count("SET foo 4") == 1);
    assertThat(shard.received).containsSubsequence("MULTI", "SET foo 3", "EXEC");
  }
}
