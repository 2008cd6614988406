package io.vedette.node.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.auth.acl.User;
import io.vedette.auth.acl.Users;
import io.vedette.control.wire.ControlDirectives;
import io.vedette.control.wire.ControlTransport;
import io.vedette.control.wire.PeerAuthentication;
import io.vedette.node.proxy.config.ProxyConfig;
import io.vedette.node.proxy.socket.ProxyPort;
import io.vedette.protocol.topology.Endpoint;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which connections a proxy accepts and keeps, on real sockets. */
class ProxyAdmissionTest {
  private static String send(Socket socket, String command) throws IOException {
    socket.setSoTimeout(60_000);
    socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.US_ASCII));
    return readLine(socket);
  }

  private static String readLine(Socket socket) throws IOException {
    return new BufferedReader(
            new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
        .readLine();
  }

  /** Connects to the loopback interface from another address of this machine. */
  private static Socket connectRemotely(ProxyPort proxy) throws IOException {
    Optional<InetAddress> own =
        NetworkInterface.networkInterfaces()
            .flatMap(NetworkInterface::inetAddresses)
            .filter(it -> it instanceof Inet4Address && !it.isLoopbackAddress())
            .findFirst();
    Assumptions.assumeTrue(own.isPresent(), "this machine has only loopback addresses");
    return new Socket(InetAddress.ofLiteral("127.0.0.1"), proxy.port(), own.get(), 0);
  }

  private static ProxyPort openProtected(String password) throws IOException {
    ProxyConfig config = ProxyPorts.config(List.of("127.0.0.1"), 0, 1, password, true);
    ProxyPort proxy = ProxyPort.create(config, Map.of(), "0".repeat(40), true);
    proxy.listen();
    return proxy;
  }

  private static ControlTransport openControl() throws Exception {
    Endpoint control = new Endpoint("127.0.0.1", ProxyPorts.free());
    PeerAuthentication peers =
        PeerAuthentication.of("", ControlDirectives.Openness.YES, "vedette", List.of("127.0.0.1"));
    return ControlTransport.open(control, List.of("127.0.0.1"), 1, peers);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "secret"})
  void protectedModeRejectsNonLoopbackClientsIfNoPasswordIsSet(String password) throws Exception {
    try (ScriptedShard shard = new ScriptedShard();
        ProxyPort proxy = openProtected(password)) {
      proxy.onTopology(ProxyPorts.topology(List.of(shard), 1));
      try (Socket local = new Socket("127.0.0.1", proxy.port())) {
        assertThat(send(local, "TIME")).startsWith(password.isEmpty() ? "*2" : "-NOAUTH");
      }
      try (Socket remote = connectRemotely(proxy)) {
        assertThat(password.isEmpty() ? readLine(remote) : send(remote, "AUTH secret"))
            .startsWith(password.isEmpty() ? "-DENIED" : "+OK");
      }
    }
  }

  @Test
  void protectedModeRejectsAnEarlyClientBeforeItsHeldCommandsRun() throws Exception {
    try (ScriptedShard shard = new ScriptedShard();
        ProxyPort proxy = openProtected("");
        Socket early = connectRemotely(proxy)) {
      assertThat(send(early, "PING\r\nSET a 1")).isEqualTo("+PONG");

      proxy.onTopology(ProxyPorts.topology(List.of(shard), 1));

      assertThat(new String(early.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
          .startsWith("-DENIED")
          .hasLineCount(1);
      assertThat(shard.count("SET")).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "MONITOR, -NOAUTH",
    "CLIENT LIST, -NOAUTH",
    "ACL LIST, -NOAUTH",
    "CONFIG GET *, -NOAUTH",
    "AUTH current, +OK",
    "AUTH default wrong, -WRONGPASS",
    "HELLO 2 AUTH anna hers, *14"
  })
  void anEarlyCommandIsCheckedAgainstTheUsersOfTheDatabase(String command, String reply)
      throws Exception {
    try (ScriptedShard shard = new ScriptedShard();
        ProxyPort proxy = openProtected("");
        ControlTransport wire = openControl();
        Socket early = connectRemotely(proxy)) {
      proxy.join(wire);
      assertThat(send(early, "PING\r\n" + command)).isEqualTo("+PONG");

      wire.users().publish("anna", "on >hers +@all");
      wire.users().publish(User.DEFAULT, "on >current ~* &* +@all");
      wire.thread().execute(() -> proxy.onTopology(ProxyPorts.topology(List.of(shard), 1)));

      assertThat(readLine(early)).startsWith(reply);
    }
  }

  @Test
  void aClientWithAnOutdatedPasswordIsDisconnectedWhenAclUsersSync() throws Exception {
    try (ProxyPort proxy = ProxyPorts.open(0, 1, "retired");
        ControlTransport wire = openControl();
        Socket early = new Socket("127.0.0.1", proxy.port())) {
      proxy.join(wire);
      assertThat(send(early, "AUTH retired\r\nFLUSHALL")).isEqualTo("+OK");
      wire.users()
          .publish(User.DEFAULT, Users.withPassword("current").defaultUser().user().rules());
      assertThat(readLine(early)).isNull();
    }
  }
}
