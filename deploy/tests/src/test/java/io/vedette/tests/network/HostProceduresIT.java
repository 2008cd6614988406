package io.vedette.tests.network;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.PrivateFile;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.ProcessId;
import io.vedette.runtime.Release;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Runs the procedures of docs/SECURITY.md and docs/OPERATIONS.md on one cluster with TLS and a
 * password, while clients write through HAProxy. Each test continues with the cluster that the
 * previous one has left.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HostProceduresIT {
  private static final int SHARDS = 2;
  private static final String BALANCER = "redis.example";

  /** Long enough for HAProxy to check every proxy. */
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(1_200);

  private static TestHosts hosts;
  private static HostFiles files;
  private static TestHaproxy haproxy;
  private static int loads;

  private CounterLoad load;

  @BeforeAll
  static void start() throws IOException {
    Optional<Path> program = RealTools.onPath("haproxy");
    RealTools.skipUnless(program.isPresent(), "haproxy is not installed");
    Path directory = TestDirectory.of("host-procedures");
    hosts = TestHosts.create(directory, SHARDS);
    files = hosts.files();
    // A failover that a busy machine causes would fail the writes in flight.
    files.replaceInConfigurations("quorum 2", "quorum 2\ndown-after-milliseconds 5000");
    hosts.start(1, 2, 3);
    awaitReady();
    haproxy = new TestHaproxy(hosts, program.orElseThrow(), directory);
    haproxy.serve(1, 2, 3);
  }

  @AfterAll
  static void stop() throws IOException {
    if (hosts != null) {
      hosts.close();
    }
  }

  @BeforeEach
  void startLoad() {
    load = new CounterLoad("load-" + loads++, () -> connect(files.access()));
  }

  @AfterEach
  void noClientHasSeenAnError() throws InterruptedException {
    if (load != null && !load.isStopped()) {
      assertThat(load.finish().errors())
          .as(() -> vedette("events").text() + hosts.logTails())
          .isEmpty();
    }
  }

  /** Ends the load after a fault that breaks connections, and starts another. */
  private CounterLoad.Outcome restartLoad() throws InterruptedException {
    CounterLoad.Outcome outcome = load.finish();
    startLoad();
    return outcome;
  }

  private static RespClient connect(ClientAccess access) throws IOException {
    return hosts.onClient(() -> RespClient.connect(TestHaproxy.ADDRESS, TIMEOUT_MS, access));
  }

  private static Reply call(String... command) throws IOException {
    return hosts.callWithLongTimeout(TestHaproxy.ADDRESS, command);
  }

  private static String succeed(ExternalProgram.Output output) {
    assertThat(output.status()).as(output.text()).isZero();
    return output.text();
  }

  /** Runs a command through the first host, which no test replaces. */
  private static ExternalProgram.Output vedette(String... arguments) {
    return hosts.vedetteAsDefaultUser(1, arguments);
  }

  private static String awaitReady() {
    return succeed(vedette("status", "--wait", Long.toString(WAIT_TIMEOUT.toSeconds() - 10)));
  }

  private static void leave(String node) {
    ExternalProgram.Output output =
        vedette("leave", node, "--timeout", Long.toString(WAIT_TIMEOUT.toSeconds() - 30));
    assertThat(output.status())
        .as(() -> output.text() + vedette("status").text() + vedette("events").text())
        .isZero();
  }

  /** Returns the nodes of all shard copies in a status report. */
  private static List<String> copies(String status) {
    return status
        .lines()
        .filter(line -> line.matches(".* node-\\d +(master|replica) .*"))
        .map(line -> line.replaceFirst(".* (node-\\d) .*", "$1"))
        .toList();
  }

  /** Connects as a client that verifies host names, and returns the server's certificate. */
  private static X509Certificate verify(Address server, String name) throws IOException {
    try (Socket plain = hosts.onClient(() -> new Socket(server.host(), server.port()));
        SSLSocket socket =
            (SSLSocket)
                files
                    .access()
                    .encryption()
                    .orElseThrow()
                    .createSocket(plain, name, server.port(), true)) {
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
      socket.setSoTimeout(TIMEOUT_MS);
      socket.startHandshake();
      return (X509Certificate) socket.getSession().getPeerCertificates()[0];
    }
  }

  /** Runs {@code vedette certificates}, and distributes its files to the hosts and clients. */
  private void renew(String... options) throws IOException {
    files.certificates(options);
    for (int host = 1; host <= TestHosts.COUNT; host++) {
      files.copyCertificates(host);
    }
    files.updateClients();
    for (int host = 1; host <= TestHosts.COUNT; host++) {
      assertThat(verify(hosts.proxy(host), BALANCER)).isEqualTo(files.issuedCertificate(host));
    }
  }

  @Test
  @Order(1)
  void certificatesGetTheNameOfTheLoadBalancerAndAreRenewed() throws IOException {
    assertThatThrownBy(() -> verify(TestHaproxy.ADDRESS, BALANCER)).hasMessageContaining(BALANCER);
    renew("--load-balancer", BALANCER);
    renew("--renew");
    verify(TestHaproxy.ADDRESS, BALANCER);
  }

  @Test
  @Order(2)
  void theCaIsRotated() throws IOException {
    ClientAccess retired = files.access();
    for (String step : List.of("start", "switch", "finish")) {
      renew("--rotate-ca", step);
      load.awaitWrites(CHECK_INTERVAL);
      haproxy.awaitUp(1, 2, 3);
    }
    assertThatThrownBy(() -> connect(retired)).hasMessageContaining("not signed by a trusted CA");
  }

  @Test
  @Order(3)
  void thePasswordIsRotated() throws IOException {
    ClientAccess retired = files.access();
    String old = files.password();
    assertThat(call("ACL", "SETUSER", "default", ">second").is("OK")).isTrue();
    awaitOnEveryProxy(ClientAccess.password("second"), true);
    files.givePasswordToClients("second");
    load.awaitWrites(Duration.ofMillis(100));
    assertThat(call("ACL", "SETUSER", "default", "<" + old).is("OK")).isTrue();
    awaitOnEveryProxy(retired, false);
    files.replaceInConfigurations("requirepass " + old, "requirepass second");
  }

  /** A change of the users reaches the other processes asynchronously. */
  private static void awaitOnEveryProxy(ClientAccess login, boolean isAccepted) {
    String password = login.logins().getFirst().password();
    for (int host = 1; host <= TestHosts.COUNT; host++) {
      Address proxy = hosts.proxy(host);
      await()
          .atMost(WAIT_TIMEOUT)
          .until(() -> hosts.callWithLongTimeout(proxy, "AUTH", password).is("OK") == isAccepted);
    }
  }

  /** The later tests start processes and hosts that have only the new secret. */
  @Test
  @Order(4)
  void theControlSecretIsRotated() throws IOException {
    String old = Files.readString(files.secret()).strip();
    String next = "s".repeat(40);
    for (List<String> secrets : List.of(List.of(old, next), List.of(next, old), List.of(next))) {
      for (int host = 1; host <= TestHosts.COUNT; host++) {
        PrivateFile.write(files.installed(host).resolve("control.secret"), secrets);
      }
      load.awaitWrites(Duration.ofMillis(200));
    }
    PrivateFile.write(files.secret(), List.of(next));
  }

  @Test
  @Order(5)
  void aStoppingProxyIsDrainedAndAFrozenOneIsCutOff() throws IOException, InterruptedException {
    haproxy.serveWithPackagedChecks(1, 2, 3);
    restartLoad();
    try {
      assertAStoppingProxyIsDrained();
      assertAFrozenProxyLosesItsClients();
    } finally {
      haproxy.serve(1, 2, 3);
    }
    restartLoad();
  }

  private void assertAStoppingProxyIsDrained() throws InterruptedException {
    ProcessId proxy = hosts.process(2, "proxy");
    proxy.signal("TERM");
    await().atMost(WAIT_TIMEOUT).until(() -> !proxy.isAlive());
    haproxy.awaitUp(1, 3);
    CounterLoad.Outcome outcome = restartLoad();
    assertThat(outcome.errors())
        .as("disconnections")
        .isNotEmpty()
        .noneMatch(it -> it.contains("INCR: "));
    assertThat(outcome.maxErrorsOfOneClient()).isLessThan(3);
    assertThat(outcome.writesInDoubt()).isZero();
    hosts.start(2, "proxy");
    haproxy.awaitUp(1, 2, 3);
  }

  private static void assertAFrozenProxyLosesItsClients() throws IOException {
    call("SET", "key", "value");
    ProcessId proxy = hosts.process(3, "proxy");
    try (RespClient client = connectThroughHaproxyTo(proxy)) {
      proxy.signal("STOP");
      await().atMost(WAIT_TIMEOUT).until(proxy::isHalted);
      assertThatThrownBy(() -> client.call("PING"))
          .isInstanceOf(IOException.class)
          .isNotInstanceOf(SocketTimeoutException.class);
      assertThat(call("GET", "key").text()).isEqualTo("value");
    } finally {
      proxy.signal("CONT");
    }
  }

  /** The other connections stay open meanwhile, so that HAProxy prefers another proxy each time. */
  private static RespClient connectThroughHaproxyTo(ProcessId proxy) throws IOException {
    RespClient client = connect(files.access());
    if (client.call("INFO", "server").text().contains("process_id:" + proxy.pid() + "\r")) {
      return client;
    }
    try (client) {
      return connectThroughHaproxyTo(proxy);
    }
  }

  @Test
  @Order(6)
  void aNodeLeavesAndComesBack() throws IOException {
    Reply master =
        hosts.callWithLongTimeout(
            hosts.sentinel(1), "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "shard-0");
    int host = TestHosts.number(master.items().getFirst().text());
    String node = "node-" + host;
    assertThat(vedette("leave", node).text())
        .contains("too few nodes for 2 replicas per shard")
        .contains("CONFIG SET replicas 1");
    // Rejected until a majority of the sentinels is connected.
    await().atMost(WAIT_TIMEOUT).until(() -> call("CONFIG", "SET", "replicas", "1").is("OK"));
    leave(node);
    await().atMost(WAIT_TIMEOUT).until(() -> !hosts.process(host, "node").isAlive());
    assertThat(copies(awaitReady())).hasSize(2 * SHARDS).doesNotContain(node);

    hosts.start(host, "node");
    // Rejected until the node has rejoined.
    await().atMost(WAIT_TIMEOUT).until(() -> call("CONFIG", "SET", "replicas", "2").is("OK"));
    awaitCopies(node, SHARDS);
  }

  private static void awaitCopies(String node, int count) {
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(
            () -> assertThat(copies(awaitReady())).filteredOn(node::equals).hasSize(count));
  }

  /** The host's clients lose their connections. The procedure that follows must not cost more. */
  private void lose(int host, int... remaining) throws InterruptedException {
    hosts.kill(host);
    haproxy.awaitUp(remaining);
    restartLoad();
    // The host falls silent only now, which spares the wait for down-after-milliseconds.
    hosts.cut(host);
  }

  /** The new machine has another address, which HAProxy and the other hosts must find. */
  @Test
  @Order(7)
  void aDeadHostIsReplacedUnderItsName() throws IOException, InterruptedException {
    lose(3, 1, 2);
    hosts.replaceMachine(3);
    files.reinstall(3);
    hosts.start(3);
    // The cluster is ready without this proxy, because the others serve.
    haproxy.awaitUp(1, 2, 3);
    String status = awaitReady();
    assertThat(copies(status)).filteredOn("node-3"::equals).hasSize(SHARDS);
    assertReleases(status, "node-3", "proxy-3", "sentinel-3");
    verify(hosts.proxy(3), BALANCER);
  }

  private static void assertReleases(String status, String... processes) {
    assertThat(processes)
        .allSatisfy(name ->
            assertThat(status)
                .containsPattern("(?m)^" + name + " .* " + Release.VERSION + " +running"));
  }

  @Test
  @Order(8)
  void aDeadHostIsReplacedUnderANewName() throws IOException, InterruptedException {
    lose(2, 1, 3);
    prepare(4);
    succeed(vedette("leave", "sentinel-2"));
    succeed(hosts.join(4, "--sentinel"));
    assertThat(succeed(hosts.join(4))).contains("vedette leave node-2");
    leave("node-2");
    haproxy.serve(1, 3, 4);

    String status = awaitReady();
    assertThat(copies(status)).filteredOn("node-4"::equals).hasSize(SHARDS);
    assertThat(status).doesNotContain("node-2", "sentinel-2");
    assertReleases(status, "node-4", "proxy-4", "sentinel-db4");
    assertAnnouncedNamesAreCertified();
  }

  private static void prepare(int host) throws IOException {
    hosts.addMachine(host);
    files.certifyNewHost(host);
  }

  @Test
  @Order(9)
  void aHostIsAdded() throws IOException {
    prepare(5);
    assertThat(succeed(hosts.join(5))).contains("configured host db5 ").endsWith("ready\n");
    haproxy.serve(1, 3, 4, 5);
    assertAnnouncedNamesAreCertified();
  }

  /** Sentinel-aware clients connect to the names that the processes announce. */
  private static void assertAnnouncedNamesAreCertified() throws IOException {
    Reply topology = hosts.callWithLongTimeout(hosts.sentinel(1), "SENTINEL", "TOPOLOGY");
    for (Reply process : topology.fields().get("processes").items()) {
      Map<String, Reply> fields = process.fields();
      if (fields.get("alive").equals(new Reply.Number(1))) {
        String name = fields.get("ip").text();
        assertThat(name).matches("db\\d");
        for (String known : List.of(name, BALANCER)) {
          verify(hosts.proxy(TestHosts.number(name)), known);
        }
      }
    }
  }
}
