package io.vedette.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.embedded.junit.VedetteClusterExtension;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisSentinelPool;

@SuppressWarnings("deprecation") // Applications still use JedisSentinelPool.
class VedetteClusterTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String KEY = "order:17";

  @RegisterExtension
  private static final VedetteClusterExtension SHARED =
      new VedetteClusterExtension(VedetteCluster.with().shards(2));

  private static Jedis client(VedetteCluster cluster) {
    return new Jedis(URI.create(cluster.uri()), (int) TIMEOUT.toMillis());
  }

  /** Increments a key throughout a fault, and checks that each increment happens exactly once. */
  private static void incrementDuring(VedetteCluster cluster, Runnable fault) {
    CompletableFuture<Void> injected =
        CompletableFuture.runAsync(fault, Thread::startVirtualThread);
    try (Jedis client = client(cluster)) {
      long count = 0;
      while (!injected.isDone()) {
        assertThat(client.incr(KEY)).isEqualTo(++count);
      }
      injected.join();
      assertThat(client.incr(KEY)).isEqualTo(count + 1);
    }
  }

  @Test
  void aCrashOfTheMasterLosesNoWrite(VedetteCluster cluster) {
    incrementDuring(
        cluster,
        () -> {
          VedetteMember master = cluster.masterOf(KEY);
          master.crash();
          assertThat(cluster.masterOf(KEY)).isNotSameAs(master);
          assertThatThrownBy(cluster::awaitReady).hasMessageContaining(master + " is not running");
          master.restart();
          cluster.awaitReady();
        });
  }

  @Test
  void aHandoverAndAStopLoseNoWrite(VedetteCluster cluster) {
    incrementDuring(
        cluster,
        () -> {
          VedetteMember first = cluster.masterOf(KEY);
          first.handOver();
          VedetteMember second = cluster.masterOf(KEY);
          assertThat(second).isNotSameAs(first);
          cluster.awaitReady();
          second.stop();
          assertThat(data(cluster, second).resolve("shard-0/clean-shutdown")).exists();
        });
  }

  @Test
  void everyMemberComesBackWithItsFilesAfterAllHaveCrashed(VedetteCluster cluster) {
    try (Jedis client = client(cluster)) {
      client.set(KEY, "kept");
    }
    cluster.members().forEach(VedetteMember::crash);
    for (VedetteMember member : cluster.members()) {
      assertThatThrownBy(() -> new Socket(cluster.host(), member.layout().controlPort()).close())
          .isInstanceOf(ConnectException.class);
      assertThat(data(cluster, member).resolve("shard-0/clean-shutdown")).doesNotExist();
    }
    cluster.members().forEach(VedetteMember::restart);
    cluster.awaitReady();
    try (Jedis client = client(cluster)) {
      assertThat(client.get(KEY)).isEqualTo("kept");
    }
  }

  @Test
  void aSentinelClientOutlastsRestartsOfASentinelAndTheProxy(VedetteCluster cluster) {
    try (JedisSentinelPool pool =
        new JedisSentinelPool(cluster.masterName(), cluster.sentinels())) {
      assertThat(pool.getCurrentHostMaster().getPort()).isEqualTo(cluster.port());
      cluster.member("sentinel-1").restart();
      cluster.proxy().restart();
      cluster.awaitReady();
      try (Jedis client = pool.getResource()) {
        assertThat(client.incr(KEY)).isOne();
      }
    }
    assertThat(cluster.directory().resolve("log/sentinel-1.log"))
        .content()
        .contains("sentinel-1 of database vedette is ready")
        .doesNotContain("sentinel-2 of database vedette is ready");
  }

  /** The pool has one thread on two cores, which the application's tasks may keep. */
  @Test
  void membersStopAndStartWhileTheCommonPoolIsBusy(VedetteCluster cluster) throws Exception {
    ForkJoinPool pool = ForkJoinPool.commonPool();
    CountDownLatch busy = new CountDownLatch(pool.getParallelism());
    Semaphore finished = new Semaphore(0);
    try {
      for (int i = 0; i < pool.getParallelism(); i++) {
        pool.execute(() -> {
          busy.countDown();
          finished.acquireUninterruptibly();
        });
      }
      assertThat(busy.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
          .as("no earlier task blocks the pool")
          .isTrue();
      for (VedetteMember member :
          List.of(cluster.masterOf(KEY), cluster.member("sentinel-1"), cluster.proxy())) {
        member.restart();
        cluster.awaitReady();
      }
      try (Jedis client = client(cluster)) {
        assertThat(client.incr(KEY)).isOne();
      }
    } finally {
      finished.release(pool.getParallelism());
    }
  }

  private static Path data(VedetteCluster cluster, VedetteMember member) {
    return member.layout().dataDir(cluster.directory());
  }
}
