package io.vedette.tests.process.failover;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.tests.process.RealRedis;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPoolConfig;
import redis.clients.jedis.JedisSentinelPool;
import redis.clients.jedis.exceptions.JedisException;

/** Our sentinels watch real Redis servers, alone and together with Redis's sentinels. */
@SuppressWarnings("deprecation") // Applications still use JedisSentinelPool.
class RedisSentinelIT {
  private static final String MASTER = "mymaster";
  private static final int SERVERS = 3;

  private final List<AutoCloseable> running = new ArrayList<>();
  private final List<Address> sentinels = new ArrayList<>();
  private Path directory;
  private int firstPort;
  private RealRedis master;

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable each : running) {
      each.close();
    }
  }

  /** Starts a master and its replicas, with their roles set in configuration files. */
  private void startServers(String name) throws IOException {
    RealTools.require("redis-server", "redis-server");
    directory = TestDirectory.of(name);
    firstPort = Servers.ports(2 * SERVERS);
    for (int i = 0; i < SERVERS; i++) {
      RealRedis server = startServer(i);
      if (i == 0) {
        master = server;
        // Only for this process: after a restart the master has the default delay again.
        Servers.call(server.address(), "CONFIG", "SET", "repl-diskless-sync-delay", "0");
      }
    }
    for (int i = 1; i < SERVERS; i++) {
      int port = firstPort + i;
      awaitTrue(() -> follows(port, firstPort));
    }
  }

  private RealRedis startServer(int index) throws IOException {
    int port = firstPort + index;
    Path home = Files.createDirectories(directory.resolve("redis-" + index));
    Path file = home.resolve("redis.conf");
    if (!Files.exists(file)) {
      String text = "port " + port + "\nbind 127.0.0.1\nsave \"\"\ndir \"" + home + "\"\n";
      String follows = index == 0 ? "" : "replicaof 127.0.0.1 " + firstPort + "\n";
      Files.writeString(file, text + follows);
    }
    RealRedis server = RealRedis.startWith(file, port);
    running.add(server);
    return server;
  }

  private Path sentinelFile(int index) throws IOException {
    int port = firstPort + SERVERS + index;
    Path file = directory.resolve("sentinel-" + index + ".conf");
    Files.write(
        file,
        List.of(
            "port " + port,
            "bind 127.0.0.1",
            "dir \"" + directory + "\"",
            "sentinel monitor " + MASTER + " 127.0.0.1 " + firstPort + " 2",
            "sentinel down-after-milliseconds " + MASTER + " 2000"));
    sentinels.add(Address.local(port));
    return file;
  }

  private AutoCloseable startOurs(Path file) {
    Path log = file.resolveSibling(file.getFileName() + ".log");
    ProcessId process =
        Launcher.ofCheckout().start(log, List.of("sentinel", "--config", file.toString()));
    AutoCloseable sentinel =
        () -> {
          process.signal("KILL");
          await().atMost(WAIT_TIMEOUT).until(() -> !process.isAlive());
        };
    running.add(sentinel);
    return sentinel;
  }

  private AutoCloseable startTheirs(Path file) throws IOException {
    Path log = file.resolveSibling(file.getFileName() + ".log");
    Process process =
        new ProcessBuilder("redis-server", file.toString(), "--sentinel")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    AutoCloseable sentinel = () -> process.destroyForcibly().waitFor();
    running.add(sentinel);
    return sentinel;
  }

  /** Polls and ignores exceptions, because a starting sentinel refuses connections. */
  private static void awaitTrue(Callable<Boolean> condition) {
    await().atMost(WAIT_TIMEOUT).ignoreExceptions().until(condition);
  }

  private void awaitAcquaintance() {
    for (Address each : sentinels) {
      awaitTrue(() -> {
        try (Jedis sentinel = new Jedis(each.host(), each.port(), TIMEOUT_MS)) {
          return sentinel.sentinelSentinels(MASTER).size() == sentinels.size() - 1
              && sentinel.sentinelReplicas(MASTER).size() == SERVERS - 1;
        }
      });
    }
  }

  private Set<String> mastersToldOf() {
    return sentinels.stream()
        .map(each -> {
          try (Jedis sentinel = new Jedis(each.host(), each.port(), TIMEOUT_MS)) {
            return sentinel.sentinelGetMasterAddrByName(MASTER).get(1);
          }
        })
        .collect(Collectors.toSet());
  }

  private void awaitSuccessor(int formerPort) {
    awaitTrue(() -> {
      Set<String> told = mastersToldOf();
      return told.size() == 1 && !told.contains(Integer.toString(formerPort));
    });
  }

  private static boolean follows(int port, int masterPort) {
    try (Jedis server = new Jedis("127.0.0.1", port)) {
      String info = server.info("replication");
      return info.contains("master_port:" + masterPort + "\r\n")
          && info.contains("master_link_status:up");
    }
  }

  @Test
  void aKilledMasterIsReplacedAndComesBackAsAReplica(TestReporter reporter) throws Exception {
    startServers("redis-sentinel");
    for (int i = 0; i < 3; i++) {
      startOurs(sentinelFile(i));
    }
    awaitAcquaintance();
    Set<String> addresses = sentinels.stream().map(Address::toString).collect(Collectors.toSet());
    try (JedisSentinelPool pool =
        new JedisSentinelPool(MASTER, addresses, new JedisPoolConfig(), TIMEOUT_MS)) {
      write(pool, "before");
      long killedNanos = System.nanoTime();
      master.close();
      awaitWrite(pool, "after");
      long tookMs = (System.nanoTime() - killedNanos) / 1_000_000;
      reporter.publishEntry("ms from kill -9 to the first write", Long.toString(tookMs));
      awaitSuccessor(firstPort);
      int successor = Integer.parseInt(mastersToldOf().iterator().next());
      startServer(0);
      for (int i = 0; i < SERVERS; i++) {
        int port = firstPort + i;
        awaitTrue(() -> port == successor || follows(port, successor));
      }
      try (Jedis returned = new Jedis("127.0.0.1", firstPort, TIMEOUT_MS)) {
        assertThat(returned.get("after")).isEqualTo("written");
      }
    }
  }

  @Test
  void aCoordinatedFailoverKeepsEveryAcknowledgedWrite() throws Exception {
    startServers("redis-sentinel-planned");
    // One sentinel is below the quorum, so a stalled server cannot cause another failover.
    Path file = sentinelFile(0);
    Files.writeString(file, Files.readString(file).replace(" 2000\n", " 60000\n"));
    startOurs(file);
    awaitAcquaintance();
    AtomicLong acknowledged = new AtomicLong();
    awaitTrue(() -> {
      try (Jedis client = new Jedis("127.0.0.1", firstPort)) {
        acknowledged.set(client.incr("counter"));
        // A failover aborts by design if a server stalls, so the operator asks again.
        if (mastersToldOf().contains(Integer.toString(firstPort))) {
          Servers.call(sentinels.getFirst(), "SENTINEL", "FAILOVER", MASTER, "COORDINATED");
        }
        for (int i = 0; i < 1_000; i++) {
          acknowledged.set(client.incr("counter"));
        }
        return false;
      } catch (JedisException _) {
        return !mastersToldOf().contains(Integer.toString(firstPort));
      }
    });
    awaitTrue(() -> follows(firstPort, Integer.parseInt(mastersToldOf().iterator().next())));
    assertThat(Long.parseLong(Servers.call(master.address(), "GET", "counter").text()))
        .isGreaterThanOrEqualTo(acknowledged.get());
  }

  private static void write(JedisSentinelPool pool, String key) {
    try (Jedis client = pool.getResource()) {
      assertThat(client.set(key, "written")).isEqualTo("OK");
    }
  }

  private static void awaitWrite(JedisSentinelPool pool, String key) {
    await()
        .atMost(WAIT_TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(5))
        .ignoreExceptionsInstanceOf(JedisException.class)
        .untilAsserted(() -> write(pool, key));
  }

  /**
   * Returns the field names that a sentinel reports for a master, a replica and another sentinel.
   */
  private static List<Set<String>> fieldsReportedBy(Address at) {
    try (Jedis sentinel = new Jedis(at.host(), at.port(), TIMEOUT_MS)) {
      return List.of(
          sentinel.sentinelMaster(MASTER).keySet(),
          sentinel.sentinelReplicas(MASTER).getFirst().keySet(),
          sentinel.sentinelSentinels(MASTER).getFirst().keySet());
    }
  }

  @Test
  void redisAndVedetteSentinelsVoteTogetherAndCanSwapConfigFiles() throws Exception {
    startServers("redis-sentinel-mixed");
    AutoCloseable ours = startOurs(sentinelFile(0));
    AutoCloseable theirs = startTheirs(sentinelFile(1));
    startTheirs(sentinelFile(2));
    awaitAcquaintance();
    assertThat(fieldsReportedBy(sentinels.get(0))).isEqualTo(fieldsReportedBy(sentinels.get(1)));
    master.close();
    awaitSuccessor(firstPort);
    int successor = Integer.parseInt(mastersToldOf().iterator().next());
    ours.close();
    theirs.close();
    startTheirs(directory.resolve("sentinel-0.conf"));
    startOurs(directory.resolve("sentinel-1.conf"));
    startServer(0);
    awaitAcquaintance();
    assertThat(mastersToldOf()).containsExactly(Integer.toString(successor));
    awaitTrue(() -> follows(firstPort, successor));
  }

  @Test
  void aMasterThatRestartsEmptyIsReplacedWithTheVoteOfARedisSentinel() throws Exception {
    startServers("redis-sentinel-empty");
    try (Jedis client = new Jedis("127.0.0.1", firstPort, TIMEOUT_MS)) {
      client.set("key", "written");
      assertThat(client.waitReplicas(SERVERS - 1, WAIT_TIMEOUT.toMillis())).isEqualTo(SERVERS - 1);
    }
    startOurs(sentinelFile(0));
    startTheirs(sentinelFile(1));
    awaitAcquaintance();
    master.close();
    startServer(0);
    awaitSuccessor(firstPort);
    int successor = Integer.parseInt(mastersToldOf().iterator().next());
    try (Jedis client = new Jedis("127.0.0.1", successor, TIMEOUT_MS)) {
      assertThat(client.get("key")).isEqualTo("written");
    }
  }

  @Test
  void aDaemonizedSentinelKeepsItsUsersAndRetriesAFailedConfigSave() throws Exception {
    directory = TestDirectory.of("redis-sentinel-daemon");
    firstPort = Servers.ports(SERVERS + 1);
    Path file = sentinelFile(0);
    Files.write(
        file,
        List.of("daemonize yes", "protected-mode yes", "pidfile pid", "logfile log"),
        StandardOpenOption.APPEND);
    ExternalProgram.Output start =
        Launcher.ofCheckout().run(WAIT_TIMEOUT, List.of("sentinel", file.toString()));
    assertThat(start.status()).as(start.text()).isZero();
    ProcessId daemon =
        ProcessId.of(Long.parseLong(Files.readString(directory.resolve("pid")).strip()));
    running.add(() -> daemon.signal("KILL"));
    Address at = sentinels.getFirst();

    Servers.call(at, "ACL", "SETUSER", "reader", "on", "+ping");
    Servers.call(
        at, "SENTINEL", "CONFIG", "SET", "resolve-hostnames", "yes", "loglevel", "warning");
    Servers.call(at, "SENTINEL", "MONITOR", "named", "localhost", "" + firstPort, "1");
    assertThat(Servers.call(at, "SENTINEL", "PRIMARIES").items()).hasSize(2);
    assertThat(Files.readString(file)).contains("user reader on", "loglevel warning");
    assertThat(Files.readString(directory.resolve("log")))
        .contains(":X ", "# +monitor master named");

    Path aside = Files.move(file, directory.resolve("aside"));
    assertThat(Servers.call(at, "SENTINEL", "REMOVE", "named").toString())
        .contains("Failed to save");
    Files.move(aside, file);
    awaitTrue(() -> !Files.readString(file).contains("monitor named"));
  }

  @Test
  void serverWithTheSentinelOptionKeepsItsUsersInAnAclFile() throws Exception {
    directory = TestDirectory.of("redis-sentinel-aclfile");
    firstPort = Servers.ports(SERVERS + 1);
    Path file = sentinelFile(0);
    Path users =
        Files.writeString(directory.resolve("users.acl"), "user first on +sentinel|primaries\n");
    ProcessId process =
        Launcher.ofCheckout()
            .start(
                directory.resolve("log"),
                List.of("server", file.toString(), "--sentinel", "--aclfile", "users.acl"));
    running.add(() -> {
      process.signal("KILL");
      awaitTrue(() -> !process.isAlive());
    });
    Address at = sentinels.getFirst();
    awaitTrue(() -> Servers.call(at, "ACL", "SETUSER", "second").is("OK"));
    Servers.call(at, "ACL", "SAVE");
    Servers.call(at, "SENTINEL", "FLUSHCONFIG");
    assertThat(users).content().contains("+sentinel|masters", "user second");
    assertThat(file).content().doesNotContain("user second");
    Files.writeString(users, "user third\n");
    Servers.call(at, "ACL", "LOAD");
    assertThat(Servers.call(at, "ACL", "USERS").toString())
        .contains("third")
        .doesNotContain("first");
  }
}
