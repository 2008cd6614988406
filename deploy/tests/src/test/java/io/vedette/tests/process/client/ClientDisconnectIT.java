package io.vedette.tests.process.client;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static io.vedette.tests.process.Servers.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.tests.process.BorrowsCluster;
import io.vedette.tests.process.ClusterKind;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests clients that disconnect before they receive their replies, as netcat scripts do. */
@BorrowsCluster(ClusterKind.EMBEDDED_ONE_SHARD)
class ClientDisconnectIT {
  private static final int CLIENTS = 200;
  private static final int PIPELINED = 2000;
  private static final int COMMANDS = 50_000;

  private static TestDeployment cluster;

  enum Port {
    PROXY(() -> cluster.proxy()),
    MASTER(() -> cluster.masterOf(0));

    private final Supplier<Address> address;

    Port(Supplier<Address> address) {
      this.address = address;
    }
  }

  @BeforeAll
  static void start(TestDeployment borrowed) {
    cluster = borrowed;
  }

  private static Socket connect(Address address) throws IOException {
    return new Socket(address.host(), address.port());
  }

  private static void send(Socket to, String commands) throws IOException {
    to.getOutputStream().write(commands.getBytes(StandardCharsets.US_ASCII));
  }

  @ParameterizedTest
  @EnumSource
  void commandsSentBeforeADisconnectAreExecuted(Port port) throws IOException {
    Address address = port.address.get();
    call(address, "DEL", "single");
    call(address, "DEL", "pipelined");
    call(address, "DEL", "muted");
    for (int i = 0; i < CLIENTS; i++) {
      try (Socket client = connect(address)) {
        send(client, "INCR single\r\n");
      }
    }
    try (Socket client = connect(address)) {
      send(client, "INCR pipelined\r\n".repeat(PIPELINED));
    }
    try (Socket client = connect(address)) {
      // With unread replies, closing the socket would discard unsent commands.
      send(client, "CLIENT REPLY OFF\r\n" + "INCR muted\r\n".repeat(COMMANDS));
    }
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(() -> {
          assertThat(call(address, "GET", "single").text()).isEqualTo("" + CLIENTS);
          assertThat(call(address, "GET", "pipelined").text()).isEqualTo("" + PIPELINED);
          assertThat(call(address, "GET", "muted").text()).isEqualTo("" + COMMANDS);
        });
  }

  @ParameterizedTest
  @EnumSource
  void aClientThatKeepsReadingGetsEveryReply(Port port) throws IOException {
    try (Socket client = connect(port.address.get())) {
      client.setSoTimeout(TIMEOUT_MS);
      send(client, "ECHO abc\r\n".repeat(COMMANDS));
      client.shutdownOutput();
      byte[] replies = client.getInputStream().readAllBytes();
      assertThat(new String(replies, StandardCharsets.US_ASCII))
          .isEqualTo("$3\r\nabc\r\n".repeat(COMMANDS));
    }
  }

  /** Closing a socket with unread replies resets the connection. */
  @ParameterizedTest
  @EnumSource
  void aClientThatDisconnectsWithoutReadingIsRemoved(Port port) throws IOException {
    Address address = port.address.get();
    for (int i = 0; i < 8; i++) {
      try (Socket client = connect(address)) {
        send(client, "CLIENT SETNAME unread\r\n" + "SET unread 1\r\n".repeat(COMMANDS));
      }
    }
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(
            () -> assertThat(call(address, "CLIENT", "LIST").text()).doesNotContain("unread"));
  }

  @ParameterizedTest
  @EnumSource
  void nothingIsPoppedForADisconnectedClient(Port port) throws IOException {
    Address address = port.address.get();
    call(address, "DEL", "queue");
    call(address, "DEL", "before");
    try (Socket client = connect(address)) {
      send(client, "INCR before\r\nBLPOP queue 0\r\n");
      await().atMost(WAIT_TIMEOUT).until(() -> call(address, "GET", "before").is("1"));
      client.shutdownOutput();
      client.setSoTimeout(TIMEOUT_MS);
      assertThat(client.getInputStream().readAllBytes()).asString().isEqualTo(":1\r\n");
    }
    call(address, "RPUSH", "queue", "job");
    assertThat(call(address, "LLEN", "queue")).isEqualTo(new Reply.Number(1));
  }
}
