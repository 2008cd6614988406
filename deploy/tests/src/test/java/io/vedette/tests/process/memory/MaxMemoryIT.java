package io.vedette.tests.process.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.tests.process.BorrowsCluster;
import io.vedette.tests.process.ClusterKind;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestDirectory;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests that {@code maxmemory} is a policy that can change, and not the size of the heap. */
@BorrowsCluster(ClusterKind.ONE_SHARD)
class MaxMemoryIT {
  private static final long MIB = 1 << 20;

  /** With {@code maxmemory 8mb}, a process has a budget for about 43 of these values. */
  private static final int VALUE_BYTES = 1 << 20;

  private static final String VALUE = "v".repeat(VALUE_BYTES);

  @Test
  void aServerHoldsMoreThanItsMaxmemoryAsAReplicaAndAfterARestart() throws IOException {
    Path directory = TestDirectory.of("small-replica");
    try (TestServer master = TestServer.start("raised-master", "--maxmemory", "8mb", "--save", "");
        RespClient client = master.connect()) {
      client.require("CONFIG", "SET", "maxmemory", "400mb", "repl-diskless-sync-delay", "0");
      addElements(client, 0, 100);
      try (TestServer replica = TestServer.startIn(directory, "--maxmemory", "8mb")) {
        Servers.follow(replica.address(), master.address());
        addElements(client, 100, 180);
        awaitKeys(replica.address(), 180);
        assertThat(Servers.call(replica.address(), "SAVE").is("OK")).isTrue();
      }
    }
    try (TestServer server = TestServer.startIn(directory, "--maxmemory", "8mb", "--save", "");
        RespClient client = server.connect()) {
      awaitKeys(server.address(), 180);
      assertThat(client.call("SET", "k", "v").text()).startsWith("OOM");
      assertThat(memory(server.address(), "mem_capacity")).isGreaterThan(180 * MIB);

      client.require("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
      client.require("SET", "k", "v");
      awaitShrunk(server.address());
    }
  }

  /** Each large value displaces about 50,000 keys, far more than the eviction tenacity allows. */
  @Test
  void aCacheOfSmallKeysRefusesNoLargeValue() throws IOException {
    try (TestServer server = TestServer.start("displaced", "--maxmemory", "64mb", "--save", "");
        RespClient client = server.connect()) {
      client.require("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
      for (int batch = 0; batch < 150; batch++) {
        List<String> command = new ArrayList<>(List.of("MSET"));
        for (int i = 0; i < 10_000; i++) {
          command.addAll(List.of(batch + ":" + i, "value"));
        }
        client.require(command.toArray(String[]::new));
      }
      String large = VALUE.repeat(3);
      for (int i = 0; i < 60; i++) {
        assertThat(client.call("SET", "large:" + i, large).text()).isEqualTo("OK");
      }
    }
  }

  /** List elements stay on the heap. */
  private static void addElements(RespClient client, int from, int to) throws IOException {
    for (int i = from; i < to; i++) {
      client.require("RPUSH", "list:" + i, VALUE);
    }
  }

  @Test
  void aLoadedClusterFollowsMaxmemoryThroughAFailover(TestDeployment cluster) throws Exception {
    cluster.configure("maxmemory-policy", "allkeys-lru");
    cluster.configure("maxmemory", Long.toString(8 * MIB));
    AtomicBoolean isDone = new AtomicBoolean();
    AtomicInteger written = new AtomicInteger();
    try (ExecutorService thread = Executors.newSingleThreadExecutor();
        RespClient client = cluster.connect()) {
      Future<?> load =
          thread.submit(() -> {
            while (!isDone.get()) {
              // The outcome of the write that is in flight at the failure may be unknown.
              assertThat(client.call("SET", "key:" + written.incrementAndGet(), VALUE).text())
                  .matches("OK|UNKNOWN .*");
            }
            return null;
          });
      try {
        await().atMost(Servers.WAIT_TIMEOUT).until(() -> written.get() > 20 || load.isDone());
        cluster.configure("maxmemory", Long.toString(100 * MIB));
        awaitFilled(cluster.masterOf(0), load);

        Running failed = cluster.nodeOfMaster(0);
        Address oldMaster = cluster.masterOf(0);
        cluster.kill(failed);
        await().atMost(Servers.WAIT_TIMEOUT).until(() -> !cluster.masterOf(0).equals(oldMaster));
        awaitFilled(cluster.masterOf(0), load);
        assertThat(Servers.call(cluster.proxy(), "CONFIG", "SET", "maxmemory", "8mb").text())
            .isEqualTo("OK");
        awaitShrunk(cluster.masterOf(0));
        cluster.restart(failed);
      } finally {
        isDone.set(true);
      }
      load.get();
    }
    cluster.awaitReady();
    for (var replica : cluster.view().shards().getFirst().replicas()) {
      awaitShrunk(replica.address());
      // The stored maxmemory must not lower the size limits of the node that has restarted.
      assertThat(Servers.call(replica.address(), "EVAL_RO", "return #string.rep('x', 1e8)", "0"))
          .isEqualTo(new Reply.Number(100_000_000));
    }
    assertThat(Servers.call(cluster.proxy(), "CONFIG", "SET", "maxmemory", "9000000gb").text())
        .containsPattern("node-\\d has memory for only");
  }

  private static void awaitFilled(Address copy, Future<?> load) {
    await()
        .atMost(Servers.WAIT_TIMEOUT)
        .until(() -> memory(copy, "used_memory") > 90 * MIB || load.isDone());
  }

  /** Waits until the data and the budget have shrunk to {@code maxmemory 8mb}. */
  private static void awaitShrunk(Address copy) {
    await()
        .atMost(Servers.WAIT_TIMEOUT)
        .untilAsserted(() -> {
          assertThat(memory(copy, "used_memory")).isLessThan(16 * MIB);
          assertThat(memory(copy, "mem_capacity")).isLessThan(64 * MIB);
        });
  }

  private static void awaitKeys(Address copy, long keys) {
    await()
        .atMost(Servers.WAIT_TIMEOUT)
        .until(() -> Servers.call(copy, "DBSIZE").equals(new Reply.Number(keys)));
  }

  private static long memory(Address copy, String field) throws IOException {
    return Long.parseLong(Servers.info(copy, "memory").get(field));
  }
}
