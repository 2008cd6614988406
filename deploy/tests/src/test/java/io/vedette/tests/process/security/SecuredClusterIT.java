package io.vedette.tests.process.security;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.vedette.backup.StoredBackup;
import io.vedette.backup.schedule.BackupStatus;
import io.vedette.backup.storage.DirectoryStorage;
import io.vedette.cli.command.VedetteCommand;
import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.ClientAccess;
import io.vedette.client.ClientAccess.Login;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.Directories;
import io.vedette.cluster.PrivateFile;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.local.PreviousCluster;
import io.vedette.cluster.process.ClusterMember;
import io.vedette.cluster.view.ProblemClient;
import io.vedette.drill.Drill;
import io.vedette.drill.fault.MasterFault;
import io.vedette.drill.report.DrillOptions;
import io.vedette.drill.report.DrillReport;
import io.vedette.drill.report.DrillText;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.topology.SiteStatus;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.SteadyWriter;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestDirectory;
import io.vedette.transport.tls.ClientIdentity;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Tests a cluster with mutual TLS on every port of every process. Only certificates from the
 * cluster's CA are accepted, and operations work as they do without TLS.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("deprecation") // Applications still use the socket factory option of Jedis.
class SecuredClusterIT {
  private static final int SHARDS = 4;

  private static final Path DIRECTORY = TestDirectory.of("closed-certificates");
  private static final Path HOST = DIRECTORY.resolve("host");

  private static TestDeployment cluster;
  private static SSLSocketFactory client;
  private static SSLSocketFactory stranger;

  @BeforeAll
  static void start() throws Exception {
    certify("host,127.0.0.1", "--client", "client");
    client = sockets(true);
    stranger = sockets(false);
    cluster =
        TestDeployment.startSmall(
            "closed-cluster",
            SHARDS,
            "port=0",
            "tls-cert-file=" + HOST.resolve("host.crt"),
            "tls-key-file=" + HOST.resolve("host.key"),
            "tls-ca-cert-file=" + HOST.resolve("ca.crt"),
            "tls-auth-clients-user=CN",
            "requirepass=first");
  }

  private static void certify(String... hosts) {
    List<String> line = new ArrayList<>(List.of("certificates", DIRECTORY.toString()));
    line.addAll(List.of(hosts));
    assertThat(VedetteCommand.execute(line.toArray(String[]::new))).isZero();
  }

  private static SSLSocketFactory sockets(boolean proving) throws IOException {
    Path own = DIRECTORY.resolve("client");
    return new ClientIdentity(
            Optional.of(own.resolve("ca.crt")),
            Optional.of(own.resolve("host.crt")).filter(_ -> proving),
            Optional.of(own.resolve("host.key")).filter(_ -> proving),
            "")
        .context()
        .getSocketFactory();
  }

  @AfterAll
  static void end() {
    if (cluster != null) {
      cluster.close();
    }
  }

  private static Jedis connect(Address at, String password) {
    return new Jedis(
        new HostAndPort(at.host(), at.port()),
        DefaultJedisClientConfig.builder()
            .ssl(true)
            .sslSocketFactory(client)
            .password(password)
            .timeoutMillis(TIMEOUT_MS)
            .build());
  }

  private static List<ClusterMember> members() {
    return cluster.state().processes().stream().map(Running::member).toList();
  }

  @Test
  @Order(1)
  void theReplicaPortRequiresTls() {
    Address at =
        Address.local(PreviousCluster.in(cluster.state().dir()).orElseThrow().replicaPort());
    assertThatThrownBy(() -> Servers.call(at, "PING")).isInstanceOf(IOException.class);
    try (Jedis replica = connect(at, "first")) {
      assertThat(replica.role().getFirst()).isEqualTo("slave");
    }
  }

  @Test
  @Order(1)
  void aPeerWithoutACertificateIsRejected() throws Exception {
    for (ClusterMember member : members()) {
      Address at = member.address();
      assertThatThrownBy(
              () -> {
                try (RespClient plain = RespClient.connect(at, TIMEOUT_MS)) {
                  plain.call("PING");
                }
              })
          .as("plain at %s", member)
          .isInstanceOf(IOException.class);
      assertThatThrownBy(
              () -> {
                try (Jedis jedis =
                    new Jedis(
                        new HostAndPort(at.host(), at.port()),
                        DefaultJedisClientConfig.builder()
                            .ssl(true)
                            .sslSocketFactory(stranger)
                            .build())) {
                  jedis.ping();
                }
              })
          .as("no certificate at %s", member)
          .isInstanceOf(JedisException.class);
      for (String hello : List.of("AKKA\1", "VDCT\0\0\0\1\2", "PING\r\n")) {
        assertThat(answer(member.controlPort(), hello)).as("control port of %s", member).isEmpty();
      }
    }
  }

  @Test
  @Order(0)
  void aCertificateLogsInTheUserThatItNames() {
    String[] keys = IntStream.range(0, 20).mapToObj(i -> "{k}" + i).toArray(String[]::new);
    List<Address> ports =
        List.of(cluster.proxy(), cluster.masterOf(0), cluster.sentinels().getFirst());
    try (Jedis admin = connect(cluster.proxy(), "first")) {
      assertThatThrownBy(() -> whoAmI(cluster.proxy())).hasMessageStartingWith("NOAUTH");
      admin.aclSetUser("client", "on", ">unused", "~*", "+@all");
      for (Address at : ports) {
        await().atMost(WAIT_TIMEOUT).ignoreExceptions().until(() -> whoAmI(at).equals("client"));
      }
      // A client that has not logged in may send only ten arguments.
      try (Jedis atCopy = connect(cluster.masterOf(0), null)) {
        assertThat(atCopy.aclDryRun("client", "MGET", keys)).isEqualTo("OK");
      }
      admin.aclDelUser("client");
      for (Address at : List.of(cluster.proxy(), cluster.masterOf(0))) {
        await()
            .atMost(WAIT_TIMEOUT)
            .untilAsserted(
                () -> assertThatThrownBy(() -> whoAmI(at)).hasMessageStartingWith("NOAUTH"));
      }
      await().atMost(WAIT_TIMEOUT).until(() -> whoAmI(ports.getLast()).equals("default"));
    }
  }

  @Test
  @Order(1)
  void subscribersShareLargeMessagesUnderTls() throws IOException {
    try (RespClient first = RespClient.connect(cluster.proxy(), TIMEOUT_MS, access("first"));
        RespClient second = RespClient.connect(cluster.proxy(), TIMEOUT_MS, access("first"));
        RespClient publisher = RespClient.connect(cluster.proxy(), TIMEOUT_MS, access("first"))) {
      first.require("SUBSCRIBE", "news");
      second.require("SUBSCRIBE", "news");
      List<String> messages = List.of("a", "b".repeat(5_000), "c", "d".repeat(900_000), "e");
      publisher.callAll(
          messages.stream().map(message -> List.of("PUBLISH", "news", message)).toList());
      for (RespClient subscriber : List.of(first, second)) {
        for (String message : messages) {
          assertThat(subscriber.read().items().getLast().text()).isEqualTo(message);
        }
        assertThat(subscriber.call("QUIT").text()).isEqualTo("OK");
        assertThat(subscriber.input().read()).isNegative();
      }
    }
  }

  private static String whoAmI(Address at) {
    try (Jedis jedis = connect(at, null)) {
      return jedis.aclWhoAmI();
    }
  }

  /** Returns all bytes received until the peer closes the connection. */
  private static byte[] answer(int port, String hello) throws IOException {
    try (Socket socket = new Socket("127.0.0.1", port);
        InputStream in = socket.getInputStream()) {
      socket.setSoTimeout(TIMEOUT_MS);
      socket.getOutputStream().write(hello.getBytes(StandardCharsets.ISO_8859_1));
      return in.readAllBytes();
    }
  }

  /** Returns the serial number of a server's certificate. */
  private static BigInteger shownAt(int port) throws IOException {
    try (SSLSocket socket = (SSLSocket) client.createSocket("127.0.0.1", port)) {
      return ((X509Certificate) socket.getSession().getPeerCertificates()[0]).getSerialNumber();
    }
  }

  @Test
  @Order(2)
  void everyCredentialIsRotatedUnderLoad() throws Exception {
    SteadyWriter writer =
        SteadyWriter.start(
            () -> RespClient.connect(cluster.proxy(), TIMEOUT_MS, access("first")),
            "steady",
            5_000_000);
    writer.awaitMore(1);
    BigInteger before = shownAt(cluster.masterOf(0).port());
    certify("--renew", "--days", "20");
    for (ClusterMember member : members()) {
      assertThat(shownAt(member.port())).as("%s", member).isNotEqualTo(before);
    }
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(() ->
            assertThat(cluster.view().certificateDays())
                .hasSize(members().size())
                .allSatisfy((_, days) -> assertThat(days).isEqualTo(19)));
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(() ->
            assertThat(ProblemClient.problems(cluster.view(), SiteStatus.NONE))
                .filteredOn(it -> it.code() == ProblemCode.CERTIFICATE_EXPIRING)
                .hasSize(members().size()));
    for (ClusterMember member : members()) {
      assertThat(metricsAt(member.httpPort())).contains("vedette_tls_certificate_days_left 19.");
    }

    Path secretFile = cluster.cluster().dir().resolve("config/control.secret");
    String retired = Files.readString(secretFile).strip();
    String secret = "s".repeat(40);
    SSLSocketFactory retiredClient = client;
    rotate("start", secretFile, List.of(retired, secret), ">second");
    rotate("switch", secretFile, List.of(secret, retired), "<first");
    rotate("finish", secretFile, List.of(secret), "on");

    try (RespClient reader = RespClient.connect(cluster.proxy(), TIMEOUT_MS, access("second"))) {
      writer.stopAndVerify(reader);
    }
    assertThatThrownBy(() ->
            RespClient.connect(
                cluster.proxy(),
                TIMEOUT_MS,
                new ClientAccess(List.of(new Login("", "second")), Optional.of(retiredClient))))
        .isInstanceOf(IOException.class);
  }

  private static String metricsAt(int port) throws IOException {
    HttpsURLConnection connection =
        (HttpsURLConnection)
            URI.create("https://127.0.0.1:" + port + "/metrics").toURL().openConnection();
    connection.setSSLSocketFactory(client);
    connection.setReadTimeout(TIMEOUT_MS);
    try (InputStream in = connection.getInputStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static ClientAccess access(String password) {
    return new ClientAccess(List.of(new Login("", password)), Optional.of(client));
  }

  /** Takes one step of each rotation. The handover then makes the processes connect again. */
  private static void rotate(
      String step, Path secretFile, List<String> secrets, String passwordRule) throws IOException {
    certify("--rotate-ca", step);
    client = sockets(true);
    PrivateFile.write(secretFile, secrets);
    try (RespClient proxy =
        RespClient.connect(cluster.proxy(), TIMEOUT_MS, cluster.state().access())) {
      proxy.require("ACL", "SETUSER", "default", passwordRule);
    }
    cluster.handOver(0);
    cluster.awaitReady();
  }

  @Test
  @Order(3)
  void aMasterIsReplacedAfterThePasswordWasChanged() {

    assertThat(Await.until(WAIT_TIMEOUT, () -> cluster.view().missing().isEmpty())).isTrue();
    DrillReport report =
        new Drill(
                cluster.cluster(),
                new DrillOptions(MasterFault.KILL_MASTER, 0, 200, 6),
                System.out::println)
            .run();
    System.out.println(DrillText.of(report));
    assertThat(report.failures()).isEmpty();
    // The drill has restarted a process.
    cluster = TestDeployment.of(cluster.cluster().dir());
  }

  @Test
  @Order(4)
  void fullResyncAndBackupWorkInASecuredCluster() throws Exception {
    String key = "kept";
    try (Jedis proxy = connect(cluster.proxy(), "second")) {
      proxy.set(key, "value");
    }
    Running master = cluster.nodeOfMaster(0);
    Running replica =
        cluster.cluster().require().processes().stream()
            .filter(one -> one.member().name().startsWith("node-"))
            .filter(one -> !one.member().equals(master.member()))
            .findFirst()
            .orElseThrow();
    cluster.kill(replica);
    Directories.delete(cluster.cluster().dir().resolve("data").resolve(replica.member().name()));
    cluster.restart(replica);
    cluster.awaitReady();
    try (RespClient copy =
        RespClient.connect(replica.member().address(), TIMEOUT_MS, cluster.state().access())) {
      assertThat(copy.call("GET", key)).isEqualTo(new Reply.Text("value"));
    }
    Path backup = DIRECTORY.resolve("backup");
    String dir = cluster.cluster().dir().toString();
    assertThat(VedetteCommand.execute("backup", backup.toString(), "--dir", dir)).isZero();
    StoredBackup stored = StoredBackup.open(new DirectoryStorage(backup));
    stored.verify(_ -> {});
    assertThat(stored.manifest().files()).hasSize(SHARDS);
    assertThat(stored.manifest().cutTime()).isPresent();
    assertTheSentinelCanBackUp();
  }

  private static void assertTheSentinelCanBackUp() throws IOException {
    String destination = DIRECTORY.resolve("scheduled").toString();
    try (RespClient sentinel =
        RespClient.connect(cluster.sentinels().getFirst(), TIMEOUT_MS, cluster.state().access())) {
      sentinel.call("CONFIG", "SET", "backup-destination", destination, "backup-archive", "yes");
      await()
          .atMost(WAIT_TIMEOUT)
          .until(
              () -> BackupStatus.parse(sentinel.call("INFO", "sentinel").text()),
              status -> status.ageSeconds() >= 0 && status.archiveLagMs() >= 0);
      sentinel.call("CONFIG", "SET", "backup-destination", "");
    }
  }
}
