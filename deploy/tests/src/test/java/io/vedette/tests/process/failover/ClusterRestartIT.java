package io.vedette.tests.process.failover;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.view.CopyInfo;
import io.vedette.cluster.view.ShardView;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** A cluster with append-only files, whose nodes are killed and started again. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClusterRestartIT {
  private static final int WRITES = 200;

  private static TestDeployment cluster;
  private static final List<String> durable = new ArrayList<>();

  @BeforeAll
  static void start() {
    cluster =
        TestDeployment.start("cluster-restart", 1, "appendonly=yes", "enable-debug-command=yes");
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  /**
   * Writes keys that the master and a replica fsync. Retries, because a stalled machine can cause a
   * failover during startup.
   */
  private static void writeDurably(String prefix) {
    List<String> keys = IntStream.range(0, WRITES).mapToObj(i -> prefix + ":" + i).toList();
    await()
        .atMost(WAIT_TIMEOUT)
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(() -> {
          try (RespClient client = master()) {
            for (String key : keys) {
              assertThat(client.call("SET", key, key)).isEqualTo(new Reply.Text("OK"));
            }
            List<Reply> counts = client.call("WAITAOF", "1", "1", "0").items();
            assertThat(counts.get(0)).isEqualTo(new Reply.Number(1));
            assertThat(Integer.parseInt(counts.get(1).text())).isPositive();
          }
        });
    durable.addAll(keys);
  }

  private static RespClient master() throws IOException {
    return RespClient.connect(cluster.masterOf(0), TIMEOUT_MS, cluster.state().password());
  }

  private static void assertNothingIsMissing() throws IOException {
    try (RespClient client = cluster.connect()) {
      for (String key : durable) {
        client.send("GET", key);
      }
      client.flush();
      for (String key : durable) {
        assertThat(client.read()).as(key).isEqualTo(new Reply.Text(key));
      }
    }
  }

  private static void assertAllCopiesAreEqual() {
    List<String> digests = new ArrayList<>();
    await()
        .atMost(WAIT_TIMEOUT)
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> {
          digests.clear();
          ShardView shard = cluster.view().shards().getFirst();
          for (CopyInfo copy : copies(shard)) {
            digests.add(digest(copy.address()));
          }
          return digests.size() == 3 && digests.stream().distinct().count() == 1;
        });
  }

  private static String digest(Address copy) throws IOException {
    try (RespClient client = RespClient.connect(copy, TIMEOUT_MS, cluster.state().password())) {
      return client.call("DEBUG", "DIGEST").text();
    }
  }

  @Test
  @Order(0)
  void exportsAllReferencedMetrics() throws Exception {
    writeDurably("watched");
    assertNothingIsMissing();
    MonitoringAssertions.awaitReferencedMetrics(cluster.state().processes());
  }

  @Test
  @Order(1)
  void aReplicaThatHungAndWasKilledContinuesFromItsFiles() throws Exception {
    writeDurably("first");
    Address copy = cluster.view().shards().getFirst().replicas().getFirst().address();
    Running replica = cluster.state().nodeAt(copy).orElseThrow();
    try (RespClient client = RespClient.connect(copy, TIMEOUT_MS, cluster.state().password())) {
      client.send("DEBUG", "SLEEP", "300");
      client.flush();
      MonitoringAssertions.awaitTrouble(
          cluster.state().members(ProcessRole.SENTINEL).getFirst(),
          replica.member().name() + ": thread loop-");
    }
    cluster.kill(replica);
    writeDurably("without one replica");
    long full = fullResyncs(replica);
    cluster.restart(replica);
    cluster.awaitReady();
    assertThat(fullResyncs(replica)).as("full resyncs").isEqualTo(full);
    assertNothingIsMissing();
    assertAllCopiesAreEqual();
  }

  /** Sums over all other copies, because a stalled machine may have caused a failover. */
  private static long fullResyncs(Running except) throws IOException {
    long count = 0;
    for (CopyInfo copy : copies(cluster.view().shards().getFirst())) {
      if (!cluster.state().nodeAt(copy.address()).orElseThrow().member().equals(except.member())) {
        try (RespClient client =
            RespClient.connect(copy.address(), TIMEOUT_MS, cluster.state().password())) {
          count += Long.parseLong(Servers.info(client, "stats", "sync_full"));
        }
      }
    }
    return count;
  }

  private static List<CopyInfo> copies(ShardView shard) {
    List<CopyInfo> copies = new ArrayList<>(shard.replicas());
    copies.add(shard.master());
    return copies;
  }

  @Test
  @Order(2)
  void aMasterThatWasKilledComesBackAsAReplicaWithNothingLost() throws Exception {
    writeDurably("second");
    Address before = cluster.masterOf(0);
    Running node = cluster.nodeOfMaster(0);
    cluster.kill(node);
    await().atMost(WAIT_TIMEOUT).until(() -> !cluster.masterOf(0).equals(before));
    cluster.restart(node);
    cluster.awaitReady();
    assertNothingIsMissing();
    assertAllCopiesAreEqual();
  }

  @Test
  @Order(3)
  void durableWritesSurviveKillingAllNodes() throws Exception {
    writeDurably("third");
    for (int round = 0; round < 2; round++) {
      List<Running> nodes = List.copyOf(cluster.state().members(ProcessRole.NODE));
      nodes.forEach(cluster::kill);
      nodes.forEach(cluster::restart);
      cluster.awaitReady();
      assertNothingIsMissing();
      assertAllCopiesAreEqual();
      writeDurably("after round " + round);
    }
  }
}
