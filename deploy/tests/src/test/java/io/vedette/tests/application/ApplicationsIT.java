package io.vedette.tests.application;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.RespClient;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.view.CopyInfo;
import io.vedette.protocol.slot.KeyPlacement;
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
 * Runs applications that do not use WAIT: on a server with a replica, through a proxy, and all
 * together while their masters are killed one at a time. Use {@code -Dapplications.rounds=20} for
 * more kills.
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
  void applicationsWorkAgainstAStandaloneServer(ApplicationKind kind) {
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
  void applicationsWorkThroughTheProxy(ApplicationKind kind) {
    startCluster();
    run(kind, ofCluster(prefix(kind, "proxy")), "through the proxy");
  }

  private static void run(ApplicationKind kind, ApplicationDatabase database, String where) {
    try (Application application = kind.start(database)) {
      kind.awaitPart(application);
      System.out.printf(Locale.ROOT, "%s %s: %s%n", kind, where, application.finish());
    }
  }

  @Order(3)
  @Test
  void sentinelClientsFollowARollingRestartAndAFailover() throws IOException {
    startCluster();
    new SentinelClientScenario(cluster).run();
  }

  /** Runs last, because it leaves the cluster degraded. */
  @Order(4)
  @Test
  void applicationsKeepWorkingWhileMastersAreKilled() {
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

  /**
   * Finishes all applications at once. Otherwise some queues would keep growing while others drain.
   */
  private static void finishTogether(Map<ApplicationKind, Application> running) {
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      Map<ApplicationKind, CompletableFuture<String>> accounts =
          new EnumMap<>(ApplicationKind.class);
      running.forEach(
          (kind, one) -> accounts.put(kind, CompletableFuture.supplyAsync(one::finish, threads)));
      accounts.forEach((kind, account) ->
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

  /** Waits until all replicas are online. They may lag, because the load continues. */
  private static void awaitReplicas() {
    await()
        .atMost(WAIT_TIMEOUT)
        .until(() ->
            cluster.view().shards().stream()
                .allMatch(shard ->
                    shard.master().onlineReplicas() == REPLICAS
                        && shard.replicas().stream().allMatch(CopyInfo::follows)));
  }

  /** Returns a run's key prefix, with a hash tag if the application needs a single shard. */
  private static String prefix(ApplicationKind kind, String run) {
    String name = kind.name().toLowerCase(Locale.ROOT);
    return (kind.isOnAllShards() ? name : "{" + name + "}") + ":" + run + ":";
  }

  private static ApplicationDatabase ofCluster(String prefix) {
    int slot = KeyPlacement.DEFAULT.slotOf(prefix.getBytes(StandardCharsets.UTF_8));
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

  /** The server confirms no writes until its replica is connected. */
  private static void awaitConfirmation() {
    await()
        .atMost(WAIT_TIMEOUT)
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> {
          try (RespClient client = RespClient.connect(server.address(), ANSWER_MS, "")) {
            return client.call("SET", "first", "write").is("OK");
          }
        });
  }

  private static void startCluster() {
    if (cluster == null) {
      // A killed node is detected at once, so long timeouts can prevent false failovers.
      cluster =
          TestDeployment.embed(
              "applications",
              SHARDS,
              "appendonly=yes",
              "confirm-writes=majority",
              "down-after-milliseconds=3000");
      started.add(cluster);
    }
  }
}
