package io.vedette.tests.process.security;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.cli.command.VedetteCommand;
import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDirectory;
import io.vedette.transport.tls.ClientIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** Tests sentinels and proxies that have both {@code port} and {@code tls-port}. */
@SuppressWarnings("deprecation") // Applications still use the socket factory option of Jedis.
class TlsDiscoveryIT {
  private static final String HOST = "127.0.0.1";

  private final Path directory = TestDirectory.of("tls-discovery");
  private final Path certificates = directory.resolve("host");
  private final List<ProcessId> processes = new ArrayList<>();

  @AfterEach
  void stop() {
    processes.forEach(process -> process.signal("KILL"));
    await().atMost(WAIT_TIMEOUT).until(() -> processes.stream().noneMatch(ProcessId::isAlive));
  }

  @Test
  void theListedPortServesPlainAndTlsClients() throws IOException {
    assertThat(VedetteCommand.execute("certificates", directory.toString(), "host," + HOST))
        .isZero();
    int sentinel = Servers.ports(3);
    int proxy = Servers.ports(3);
    start("sentinel", sentinel, sentinel + 2, "--quorum", "1");
    start("proxy", proxy, sentinel + 2);
    for (int port : List.of(sentinel, proxy)) {
      await()
          .atMost(WAIT_TIMEOUT)
          .ignoreExceptions()
          .until(
              () -> Servers.call(new Address(HOST, port), "PING").equals(new Reply.Text("PONG")));
      assertThat(pingWithTls(port)).isEqualTo("PONG");
    }
  }

  private void start(String role, int port, int sentinelControlPort, String... options) {
    List<String> arguments = new ArrayList<>(List.of(role));
    arguments.addAll(List.of(options));
    Map.of(
            "name",
            role,
            "bind",
            HOST,
            "dir",
            directory.resolve(role),
            "port",
            port,
            "tls-port",
            port + 1,
            "control-port",
            port + 2,
            "sentinels",
            HOST + ":" + sentinelControlPort,
            "tls-cert-file",
            certificates.resolve("host.crt"),
            "tls-key-file",
            certificates.resolve("host.key"),
            "tls-ca-cert-file",
            certificates.resolve("ca.crt"))
        .forEach((name, value) -> arguments.addAll(List.of("--" + name, value.toString())));
    processes.add(Launcher.ofCheckout().start(directory.resolve(role + ".log"), arguments));
  }

  private String pingWithTls(int port) throws IOException {
    ClientIdentity identity =
        new ClientIdentity(
            Optional.of(certificates.resolve("ca.crt")),
            Optional.of(certificates.resolve("host.crt")),
            Optional.of(certificates.resolve("host.key")),
            "");
    try (Jedis client =
        new Jedis(
            new HostAndPort(HOST, port),
            DefaultJedisClientConfig.builder()
                .ssl(true)
                .sslSocketFactory(identity.context().getSocketFactory())
                .timeoutMillis(TIMEOUT_MS)
                .build())) {
      return client.ping();
    }
  }
}
