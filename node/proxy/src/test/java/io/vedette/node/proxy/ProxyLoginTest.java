package io.vedette.node.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.node.proxy.client.reply.InFlightWindow;
import io.vedette.node.proxy.socket.ProxyPort;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that commands pipelined after AUTH may exceed the limits for unauthenticated clients. */
@Timeout(120)
class ProxyLoginTest {
  private static final String ELEVEN_WORDS = "*11\r\n$6\r\nEXISTS\r\n" + "$1\r\nk\r\n".repeat(10);
  private static final String LONG_WORD =
      "*2\r\n$4\r\nECHO\r\n$20000\r\n" + "x".repeat(20_000) + "\r\n";

  private ProxyPort proxy;
  private SocketClient client;

  @BeforeEach
  void connect() throws Exception {
    proxy = ProxyPorts.open(0, 1, "password");
    client = new SocketClient(proxy.port());
  }

  @AfterEach
  void end() throws IOException {
    client.close();
    proxy.close();
  }

  @Test
  void acceptsManyArgumentsPipelinedAfterAuth() throws IOException {
    client.send("AUTH password\r\n" + ELEVEN_WORDS + LONG_WORD);
    assertThat(client.reply()).isEqualTo("+OK");
    try (ScriptedShard shard = new ScriptedShard()) {
      proxy.onTopology(ProxyPorts.topology(List.of(shard), 1));
      assertThat(client.reply()).isEqualTo("-ERR not in the script");
    }
    assertThat(client.reply()).hasSize(20_000);
  }

  @Test
  void acceptsALargeArgumentPipelinedAfterAuth() throws IOException {
    client.send("AUTH password\r\n" + LONG_WORD);
    assertThat(client.reply()).isEqualTo("+OK");
    assertThat(client.reply()).hasSize(20_000);
  }

  @Test
  void acceptsManyArgumentsAtTheEndOfALongPipelineAfterAuth() throws IOException {
    try (ScriptedShard shard = new ScriptedShard()) {
      proxy.onTopology(ProxyPorts.topology(List.of(shard), 1));
      try (SocketClient first = new SocketClient(proxy.port())) {
        first.ask("AUTH password");
        await().until(() -> first.ask("GET foo").equals("$-1"));
      }
      int commands = 2 * InFlightWindow.FIRST_COMMANDS;
      client.send("AUTH password\r\n" + "GET foo\r\n".repeat(commands) + ELEVEN_WORDS);
      assertThat(client.reply()).isEqualTo("+OK");
      for (int i = 0; i < commands; i++) {
        assertThat(client.reply()).isEqualTo("$-1");
      }
      assertThat(client.reply()).isEqualTo("-ERR not in the script");
    }
  }

  @Test
  void aFailedAuthKeepsTheUnauthenticatedRequestLimits() throws IOException {
    client.send("AUTH guess\r\n" + ELEVEN_WORDS);
    assertThat(client.reply()).startsWith("-WRONGPASS");
    assertThat(client.reply()).isEqualTo("-ERR Protocol error: unauthenticated multibulk length");
    assertThat(client.reply()).isNull();
  }

  @Test
  void aMalformedRequestAfterAuthGetsOneErrorAndADisconnect() throws IOException {
    client.send("AUTH password\r\nECHO \"a b\" \"c\r\n");
    assertThat(client.reply()).isEqualTo("+OK");
    assertThat(client.reply()).isEqualTo("-ERR Protocol error: unbalanced quotes in request");
    assertThat(client.reply()).isNull();
  }
}
