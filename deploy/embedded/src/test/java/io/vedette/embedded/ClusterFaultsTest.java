package io.vedette.embedded;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.vedette.cluster.ClusterException;
import io.vedette.embedded.junit.VedetteClusterExtension;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisNoScriptException;

/** Injects each fault together with failovers, restarts, blocked clients and transactions. */
@Tag("full")
class ClusterFaultsTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration DELAY = Duration.ofMillis(100);

  /** These two keys are on different shards. */
  private static final String KEY = "a";

  private static final String OTHER_KEY = "b";
  private static final String QUEUE = "{a}jobs";

  @RegisterExtension
  private static final VedetteClusterExtension SHARED =
      new VedetteClusterExtension(
          VedetteCluster.with()
              .shards(2)
              .proxies(2)
              .set("proxy-park-timeout-ms", "60000")
              .set("confirm-timeout-ms", "60000"));

  private final VedetteCluster cluster = SHARED.cluster();

  @AfterEach
  void heal() {
    cluster.heal();
  }

  private static Jedis client(VedetteMember proxy) {
    return new Jedis("127.0.0.1", proxy.layout().port(), (int) TIMEOUT.toMillis());
  }

  private static <T> CompletableFuture<T> inBackground(Supplier<T> task) {
    return CompletableFuture.supplyAsync(task, Thread::startVirtualThread)
        .orTimeout(TIMEOUT.toMillis(), MILLISECONDS);
  }

  private CompletableFuture<List<String>> blockWorker(Jedis worker, Jedis observer) {
    long id = worker.clientId();
    CompletableFuture<List<String>> job = inBackground(() -> worker.blpop(0, QUEUE));
    await().atMost(TIMEOUT).until(() -> observer.clientList(id).contains("flags=b"));
    return job;
  }

  /**
   * Runs a fault beside a blocked worker, a counter and cross-shard transactions. Each acknowledged
   * write must count once, and each transaction on both shards or on none.
   */
  private void checkClientsDuring(Runnable fault) {
    try (Jedis client = client(cluster.proxy());
        Jedis worker = client(cluster.proxy())) {
      CompletableFuture<List<String>> job = blockWorker(worker, client);
      CompletableFuture<Void> injected =
          CompletableFuture.runAsync(fault, Thread::startVirtualThread);
      CompletableFuture<Void> transactions = inBackground(() -> checkTransactionsUntil(injected));
      long count = 0;
      while (!injected.isDone()) {
        assertThat(client.incr("{a}count")).isEqualTo(++count);
      }
      injected.join();
      transactions.join();
      assertThat(client.incr("{a}count")).isEqualTo(count + 1);
      client.rpush(QUEUE, "job");
      assertThat(job.join()).containsExactly(QUEUE, "job");
    }
  }

  private Void checkTransactionsUntil(CompletableFuture<?> end) {
    try (Jedis client = client(cluster.proxy())) {
      long acknowledged = 0;
      long failed = 0;
      for (boolean isLast = false; !isLast; ) {
        isLast = end.isDone();
        try {
          List<Object> counts = incrementBoth(client);
          assertThat(counts.getFirst()).isEqualTo(counts.getLast());
          acknowledged++;
          assertThat((Long) counts.getFirst()).isBetween(acknowledged, acknowledged + failed);
        } catch (JedisDataException e) {
          assertThat(isLast).as("failed after the fault: %s", e).isFalse();
          failed++;
        }
      }
      return null;
    }
  }

  private static List<Object> incrementBoth(Jedis client) {
    Transaction transaction = client.multi();
    transaction.incr(KEY);
    transaction.incr(OTHER_KEY);
    return transaction.exec();
  }

  private VedetteMember isolateMasterUntilReplaced() {
    VedetteMember master = cluster.masterOf(KEY);
    master.isolate();
    assertThat(cluster.masterOf(KEY)).isNotSameAs(master);
    assertThat(master.isRunning()).isTrue();
    return master;
  }

  @Test
  void anIsolatedMasterIsReplacedAndRejoinsAfterHealing() {
    checkClientsDuring(() -> {
      VedetteMember master = isolateMasterUntilReplaced();
      assertThatThrownBy(cluster::awaitReady).hasMessage(master + " is isolated; heal it first");
      master.heal();
      cluster.awaitReady();
    });
  }

  @Test
  void anIsolatedMasterAndSentinelRestartWithoutTheirFaults() {
    checkClientsDuring(() -> {
      VedetteMember sentinel = cluster.member("sentinel-2");
      sentinel.isolate();
      VedetteMember master = cluster.masterOf(KEY);
      master.isolate();
      master.crash();
      assertThat(cluster.masterOf(KEY)).isNotSameAs(master);
      master.restart();
      sentinel.restart();
      cluster.awaitReady();
    });
  }

  @Test
  void aDelayedMasterAnswersLateAndFailsOver() {
    checkClientsDuring(() -> {
      VedetteMember master = cluster.masterOf(KEY);
      master.delay(DELAY);
      try (Jedis client = client(cluster.proxy())) {
        long startNs = System.nanoTime();
        client.set("{a}late", "kept");
        assertThat(Duration.ofNanos(System.nanoTime() - startNs)).isGreaterThan(DELAY);
        master.crash();
        assertThat(client.get("{a}late")).isEqualTo("kept");
      }
      master.restart();
      cluster.awaitReady();
    });
  }

  @Test
  void anIsolatedProxyIsReplacedAndRunsItsHeldInputAfterHealing() {
    byte[] large = new byte[3 << 20];
    new Random(1).nextBytes(large);
    byte[] key = {'k'};
    VedetteMember silent = cluster.advertisedProxy();
    try (Jedis client = client(silent)) {
      client.ping();
      silent.isolate();
      CompletableFuture<String> write = inBackground(() -> client.set(key, large));
      try (Jedis other = client(cluster.advertisedProxy())) {
        assertThat(other.get(key)).isNull();
        assertThat(write).isNotDone();
        silent.heal();
        assertThat(write.join()).isEqualTo("OK");
        assertThat(other.get(key)).isEqualTo(large);
      }
    }
  }

  private void assertDropped(VedetteMember proxy, Consumer<Jedis> write) {
    try (Jedis client = client(proxy)) {
      assertThatThrownBy(() -> write.accept(client)).isInstanceOf(JedisConnectionException.class);
    }
  }

  @Test
  void aDroppedReplyBelongsToAWriteThatHasRun() {
    String script = "return redis.call('INCR', KEYS[1])";
    List<Consumer<Jedis>> writes =
        List.of(
            it -> it.incr(KEY),
            it -> it.eval(script, 1, KEY),
            ClusterFaultsTest::incrementBoth,
            it -> it.mset(KEY, "4", OTHER_KEY, "4"));
    try (Jedis observer = client(cluster.proxy())) {
      for (int i = 0; i < writes.size(); i++) {
        cluster.proxy().dropNextReply();
        cluster.awaitReady();
        // The probe that awaitReady() sends when no sentinel answers in time.
        observer.del("vedette:ready{0}");
        observer.get(KEY);
        assertThatThrownBy(() -> observer.evalsha("0".repeat(40), 1, KEY))
            .isInstanceOf(JedisNoScriptException.class);
        assertDropped(cluster.proxy(), writes.get(i));
        assertThat(observer.get(KEY)).isEqualTo(Integer.toString(i + 1));
      }
      cluster.proxy().dropNextReply();
      cluster.heal();
      assertThat(observer.incr(KEY)).isEqualTo(5);
    }
  }

  @Test
  void aPipelineEndsAtTheDroppedReply() {
    cluster.dropNextReply();
    assertDropped(
        cluster.member("proxy-2"),
        client -> {
          Pipeline pipeline = client.pipelined();
          pipeline.get(OTHER_KEY);
          pipeline.incr(KEY);
          pipeline.incr(KEY);
          pipeline.sync();
        });
    try (Jedis client = client(cluster.proxy())) {
      assertThat(client.incr(KEY)).isEqualTo(2);
    }
  }

  @Test
  void aReplyIsDroppedOnlyOnceItsWriteHasSurvivedAFailover() {
    VedetteMember master = cluster.masterOf(KEY);
    master.isolate();
    cluster.proxy().dropNextReply();
    assertDropped(cluster.proxy(), it -> it.incr(KEY));
    master.crash();
    try (Jedis client = client(cluster.proxy())) {
      assertThat(client.get(KEY)).isEqualTo("1");
    }
  }

  @Test
  void aBlockedPopLosesItsElementWithTheDroppedReply() {
    VedetteMember second = cluster.member("proxy-2");
    second.dropNextReply();
    try (Jedis worker = client(second);
        Jedis producer = client(cluster.proxy())) {
      CompletableFuture<List<String>> job = blockWorker(worker, producer);
      producer.rpush(QUEUE, "first", "second");
      assertThatThrownBy(job::join).hasCauseInstanceOf(JedisConnectionException.class);
      assertThat(producer.lrange(QUEUE, 0, -1)).containsExactly("second");
    }
  }

  @Test
  void refusesFaultsThatCannotApply() {
    VedetteMember node = cluster.member("node-1");
    assertThatThrownBy(node::dropNextReply).hasMessageContaining("node-1 is not a proxy");
    assertThatThrownBy(() -> node.delay(Duration.ofMillis(-1))).hasMessageContaining("0 to 60000");
    assertThatThrownBy(VedetteCluster.with().proxies(0)::start)
        .isInstanceOf(ClusterException.class)
        .hasMessageContaining("proxies must be 1 to 8");
  }
}
