package io.vedette.cluster.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.ClientAccess.Login;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.transport.tls.ClientIdentity;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLServerSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests client authentication and its error messages. */
class ClientAccessTest {
  private static final int TIMEOUT_MS = 60_000;
  private static final String WRONG = "-WRONGPASS invalid\r\n";

  @TempDir private static Path directory;

  private ServerSocket server;

  @BeforeAll
  static void certify() throws Exception {
    for (String authority : List.of("ours", "theirs")) {
      new CertificateDirectories(directory.resolve(authority), Path.of("/etc"), Duration.ofDays(1))
          .make(List.of("db"));
    }
  }

  @AfterEach
  void close() throws IOException {
    server.close();
  }

  private static ClientIdentity identity(String authority, boolean proves) {
    Path host = directory.resolve(authority).resolve("db");
    return new ClientIdentity(
        Optional.of(host.resolve("ca.crt")),
        Optional.of(host.resolve("host.crt")).filter(_ -> proves),
        Optional.of(host.resolve("host.key")).filter(_ -> proves),
        "");
  }

  private static ClientAccess encrypted(String authority, boolean proves) throws IOException {
    return new ClientAccess(
        List.of(), Optional.of(identity(authority, proves).context().getSocketFactory()));
  }

  /** Sends these replies regardless of the requests, then closes the connection. */
  private Address answering(ServerSocket socket, String... answers) {
    server = socket;
    Thread.ofVirtual()
        .start(() -> {
          try (Socket client = server.accept()) {
            for (String answer : answers) {
              if (client.getInputStream().read(new byte[1024]) > 0) {
                client.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
              }
            }
          } catch (IOException _) {
            // The client has disconnected.
          }
        });
    return Address.local(socket.getLocalPort());
  }

  private Address encrypting(String... answers) throws IOException {
    SSLServerSocket socket =
        (SSLServerSocket)
            identity("ours", true).context().getServerSocketFactory().createServerSocket(0);
    socket.setNeedClientAuth(true);
    return answering(socket, answers);
  }

  private static Reply ping(Address at, ClientAccess access) throws IOException {
    try (RespClient client = RespClient.connect(at, TIMEOUT_MS, access)) {
      return client.call("PING");
    }
  }

  @Test
  void connectsWithAClientCertificate() throws IOException {
    assertThat(ping(encrypting("+PONG\r\n"), encrypted("ours", true)).is("PONG")).isTrue();
  }

  @Test
  void reportsAnUntrustedCaAsTheReason() throws IOException {
    Address at = encrypting("+PONG\r\n");
    assertThatThrownBy(() -> ping(at, encrypted("theirs", true)))
        .hasMessageContaining("not signed by a trusted CA");
  }

  @Test
  void aMissingCertificateIsNamedAsTheReason() throws IOException {
    Address at = encrypting("+PONG\r\n");
    assertThatThrownBy(() -> ping(at, encrypted("ours", false)))
        .hasMessageContaining("a client certificate");
  }

  @Test
  void aPlainPortIsNamedAsTheReason() throws IOException {
    Address at = answering(new ServerSocket(0), "-ERR unknown command\r\n");
    assertThatThrownBy(() -> ping(at, encrypted("ours", true)))
        .hasMessageContainingAll("does not use TLS", "omit --tls");
    server.close();
    Address closing = answering(new ServerSocket(0), "");
    assertThatThrownBy(() -> ping(closing, encrypted("ours", true)))
        .hasMessageContaining("omit --tls");
  }

  @Test
  void loginsAreTriedInTurn() throws IOException {
    ClientAccess access =
        new ClientAccess(List.of(new Login("", "old"), new Login("a", "new")), Optional.empty());
    assertThat(ping(answering(new ServerSocket(0), WRONG, "+OK\r\n", "+PONG\r\n"), access))
        .isEqualTo(new Reply.Text("PONG"));
    server.close();
    Address refusing = answering(new ServerSocket(0), WRONG, WRONG);
    assertThatThrownBy(() -> ping(refusing, access)).hasMessageContaining("WRONGPASS");
  }

  @Test
  void connectsWithAPasswordToAServerThatRequiresNone() throws IOException {
    String answer = "-ERR AUTH <password> called without any password configured for ...\r\n";
    assertThat(
            ping(
                answering(new ServerSocket(0), answer, "+PONG\r\n"),
                ClientAccess.password("needless")))
        .isEqualTo(new Reply.Text("PONG"));
  }

  @Test
  void aForgottenTlsOptionIsNamed() throws IOException {
    Address alerting = encrypting("+PONG\r\n");
    assertThatThrownBy(() -> ping(alerting, ClientAccess.OPEN)).hasMessageContaining("add --tls");
    server.close();
    Address closing = answering(new ServerSocket(0), "");
    assertThatThrownBy(() -> ping(closing, ClientAccess.OPEN)).hasMessageContaining("add --tls");
  }

  @Test
  void anExpiredCertificateIsNotCalledUntrusted() throws Exception {
    new CertificateDirectories(directory.resolve("ours"), Path.of("/etc"), Duration.ofSeconds(-1))
        .make(List.of("old"));
    Path host = directory.resolve("ours/old");
    ClientIdentity expired =
        new ClientIdentity(
            Optional.empty(),
            Optional.of(host.resolve("host.crt")),
            Optional.of(host.resolve("host.key")),
            "");
    Address at = answering(expired.context().getServerSocketFactory().createServerSocket(0), "");
    assertThatThrownBy(() -> ping(at, encrypted("ours", true)))
        .hasMessageContaining("the server's certificate has expired");
  }
}
