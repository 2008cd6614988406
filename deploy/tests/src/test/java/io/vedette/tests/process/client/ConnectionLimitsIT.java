package io.vedette.tests.process.client;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.cli.command.VedetteCommand;
import io.vedette.client.RespClient;
import io.vedette.cluster.process.Launcher;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDirectory;
import io.vedette.tests.process.TestServer;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests a server that has a TLS port and a low limit of open files. */
class ConnectionLimitsIT {
  private static final String HOST = "127.0.0.1";
  private static final int MAX_FILES = 400;

  private static TestServer server;
  private static RespClient client;
  private static int tlsPort;

  @BeforeAll
  static void start() throws IOException {
    Path directory = TestDirectory.of("connection-limits");
    assertThat(VedetteCommand.execute("certificates", directory.toString(), "host," + HOST))
        .isZero();
    tlsPort = Servers.ports(1);
    server =
        TestServer.startIn(
            Launcher.ofCheckout()
                .behind("bash", "-c", "ulimit -n " + MAX_FILES + " && exec \"$@\"", "bash"),
            directory,
            "--tls-port",
            Integer.toString(tlsPort),
            "--tls-replication",
            "yes",
            "--tls-cert-file",
            directory.resolve("host/host.crt").toString(),
            "--tls-key-file",
            directory.resolve("host/host.key").toString(),
            "--tls-ca-cert-file",
            directory.resolve("host/ca.crt").toString());
    client = server.connect();
  }

  @AfterAll
  static void stop() throws IOException {
    server.close();
    client.close();
  }

  @Test
  void maxclientsIsLoweredAndCannotBeRaised() throws IOException {
    String lowered = client.call("CONFIG", "GET", "maxclients").items().getLast().text();
    assertThat(Integer.parseInt(lowered)).isBetween(MAX_FILES / 4, MAX_FILES);
    assertThat(client.call("CONFIG", "SET", "maxclients", "10000").text())
        .endsWith("try with " + lowered);
  }

  @Test
  void silentTlsClientsLeaveDescriptorsForASave() throws IOException {
    List<Socket> crowd = new ArrayList<>();
    try {
      while (crowd.size() < MAX_FILES) {
        crowd.add(new Socket(HOST, tlsPort));
      }
      server.awaitLog("near its limit of open files");
      assertThat(client.call("SAVE").text()).isEqualTo("OK");
      assertThat(server.log()).doesNotContain("Too many open files");
    } finally {
      for (Socket socket : crowd) {
        socket.close();
      }
    }
    await()
        .atMost(WAIT_TIMEOUT)
        .ignoreExceptions()
        .until(() -> Servers.call(server.address(), "PING").text().equals("PONG"));
  }

  @Test
  void aReplicaAsksForTheHandshakeQueueOfTheCluster() throws IOException {
    try (ServerSocket master = new ServerSocket(0, 1, InetAddress.getByName(HOST))) {
      master.setSoTimeout(TIMEOUT_MS);
      client.call("REPLICAOF", HOST, Integer.toString(master.getLocalPort()));
      try (Socket link = master.accept()) {
        DataInputStream record = new DataInputStream(link.getInputStream());
        record.skipNBytes(3);
        assertThat(new String(record.readNBytes(record.readUnsignedShort()), ISO_8859_1))
            .contains("\17vedette-cluster");
      } finally {
        client.call("REPLICAOF", "NO", "ONE");
      }
    }
  }
}
