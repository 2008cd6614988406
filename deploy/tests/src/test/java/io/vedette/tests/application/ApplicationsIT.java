package io.vedette.tests.application;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.RespClient;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.protocol.slot.Slots;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Whole applications, none of which asks who has its writes, on one server and its replica, through
 * the proxy of a cluster, and all together while the masters that hold their data are killed one
 * after the other. More rounds of that: {@code -Dapplications.rounds=20}.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ApplicationsIT {
  private static final int ROUNDS = Integer.getInteger("applications.rounds", 1);
  private static final int SHARDS = 2;
  private static final int REPLICAS = 2;
  private static final int ANSWER_MS = 60_000;

  private static final List<AutoCloseable> started = new ArrayList<>();
  private static TestServer server;
  private static TestServer replica;
  private static TestDeployment cluster;

  @AfterAll
  static void stop() throws Exception {
    for (AutoCloseable one : started.reversed()) {
      one.close();
    }
  }

  @Order(1)
  @ParameterizedTest
  @EnumSource(ApplicationKind.class)
  void atAServer(ApplicationKind kind) {
    startServers();
    List<String> copies =
        List.of(
            Integer.toString(server.address().port()), Integer.toString(replica.address().port()));
    run(
        kind,
        new ApplicationDatabase(server.address(), copies, prefix(kind, "server")),
        "at a server");
  }

  @Order(2)
  @ParameterizedTest
  @EnumSource(ApplicationKind.class)
  void throughTheProxy(ApplicationKind kind) {
    startCluster();
    run(kind, ofCluster(prefix(kind, "proxy")), "through the proxy");
  }

  private static void run(ApplicationKind kind, ApplicationDatabase database, String where) {
    try (Application application = kind.start(database)) {
      kind.awaitPart(application);
      System.out.printf(Locale.ROOT, "%s %s: %s%n", kind, where, application.finish());
    }
  }

  /** Comes last, since the cluster is not whole afterwards. */
  @Order(3)
  @Test
  void whileTheirMastersAreKilled() {
    startCluster();
    Map<ApplicationKind, Application> running = new EnumMap<>(ApplicationKind.class);
    try {
      for (ApplicationKind kind : ApplicationKind.values()) {
        running.put(kind, kind.start(ofCluster(prefix(kind, "killed"))));
      }
      running.forEach(ApplicationKind::awaitPart);
      int kills = ROUNDS * SHARDS;
      for (int kill = 0; kill < kills; kill++) {
        Running killed = killMaster(kill % SHARDS, running);
        if (kill < kills - 1) {
          cluster.restart(killed);
          awaitReplicas();
        }
      }
      finishTogether(running);
    } finally {
      running.values().forEach(Application::close);
    }
  }

  /** Otherwise queues would go on growing while others work off theirs. */
  private static void finishTogether(Map<ApplicationKind, Application> running) {
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      Map<ApplicationKind, CompletableFuture<String>> accounts =
          new EnumMap<>(ApplicationKind.class);
      running.forEach(
          (kind, one) -> accounts.put(kind, CompletableFuture.supplyAsync(one::finish, threads)));
      accounts.forEach(
          (kind, account) ->
              System.out.printf(
                  Locale.ROOT, "%s, its master killed (%d): %s%n", kind, ROUNDS, account.join()));
    }
  }

  private static Running killMaster(int shard, Map<ApplicationKind, Application> running) {
    Address master = cluster.masterOf(shard);
    Running node = cluster.nodeOfMaster(shard);
    System.out.printf(
        Locale.ROOT, "kill -9 of %s, master of shard %d%n", node.member().name(), shard);
    cluster.kill(node);
    running.forEach(ApplicationKind::awaitPart);
    assertThat(cluster.masterOf(shard)).isNotEqualTo(master);
    return node;
  }

  /** Every copy is online, though perhaps a little behind, since work goes on. */
  private static void awaitReplicas() {
    await()
        .atMost(WAIT_TIMEOUT)
        .until(
            () ->
                cluster.view().shards().stream()
                    .allMatch(shard -> shard.master().onlineReplicas() == REPLICAS));
  }

  /**
   * Keys for one run. A word in braces alone decides on which shard they are; those of applications
   * that live on scripts are on all.
   */
  private static String prefix(ApplicationKind kind, String run) {
    String name = kind.name().toLowerCase(Locale.ROOT);
    return (kind.isOnAllShards() ? name : "{" + name + "}") + ":" + run + ":";
  }

  private static ApplicationDatabase ofCluster(String prefix) {
    int slot = Slots.slotOf(prefix.getBytes(StandardCharsets.UTF_8));
    List<String> copies = new ArrayList<>();
    copies.add("shard-" + slot * SHARDS / Slots.COUNT);
    cluster.sentinels().forEach(at -> copies.add(Integer.toString(at.port())));
    return new ApplicationDatabase(cluster.proxy(), copies, prefix);
  }

  private static void startServers() {
    if (server == null) {
      server = TestServer.start("applications-server", "--confirm-writes", "replica");
      started.add(server);
      replica =
          TestServer.start(
              "applications-replica",
              "--appendonly",
              "yes",
              "--replicaof",
              server.address().host() + " " + server.address().port());
      started.add(replica);
      awaitConfirmation();
    }
  }

  /** Until its replica follows, the server confirms nothing. */
  private static void awaitConfirmation() {
    await()
        .atMost(WAIT_TIMEOUT)
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(
            () -> {
              try (RespClient client = RespClient.connect(server.address(), ANSWER_MS, "")) {
                return client.call("SET", "first", "write").is("OK");
              }
            });
  }

  private static void startCluster() {
    if (cluster == null) {
      // Who is killed refuses connections at once; a slow machine shall not look like a death.
      cluster =
          TestDeployment.start(
              "applications",
              SHARDS,
              "appendonly=yes",
              "confirm-writes=majority",
              "down-after-milliseconds=3000");
      started.add(cluster);
    }
  }
}
