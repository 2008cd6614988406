package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.LoggerContext;
import io.vedette.embedded.VedetteCluster;
import io.vedette.embedded.VedetteMember;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.redisson.api.RBlockingQueue;
import org.redisson.api.RedissonClient;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.Jedis;

class ClusterTest extends ClusterTestBase implements ClientStateTests {
  @Override
  public String uri() {
    return REDIS.cluster().uri();
  }

  @Test
  void theCachedContextIsConnectedToThisCluster(@Autowired StringRedisTemplate redis) {
    redis.opsForValue().set("order:17", "paid");
    try (Jedis client = connect()) {
      assertThat(client.get("order:17")).isEqualTo("paid");
    }
  }

  @Test
  void aRedissonWorkerWaitsThroughAFailover(@Autowired RedissonClient redisson) {
    RBlockingQueue<String> jobs = redisson.getBlockingQueue("jobs");
    var job = jobs.takeAsync().toCompletableFuture();
    awaitBlockedClient();
    REDIS.cluster().masterOf("jobs").crash();
    jobs.add("mail");
    assertThat(job).succeedsWithin(TIMEOUT).isEqualTo("mail");
  }

  @Test
  void everyMemberServesHttp(VedetteCluster cluster) throws IOException {
    assertThat(get(cluster.dashboard())).contains("<html");
    for (VedetteMember member : cluster.members()) {
      assertThat(get("http://" + cluster.host() + ":" + member.layout().httpPort() + "/metrics"))
          .contains("# TYPE vedette_");
    }
  }

  private static String get(String url) throws IOException {
    try (InputStream body = URI.create(url).toURL().openStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void membersLogAfterAContextHasClosedOrStarted(VedetteCluster cluster) throws IOException {
    new SpringApplicationBuilder(Object.class).run().close();
    assertHandoverIsLogged(cluster);
    try (var _ = new SpringApplicationBuilder(Object.class).run()) {
      assertHandoverIsLogged(cluster);
    }
  }

  /** One filter for each member sends its events to its file. */
  private static void assertHandoverIsLogged(VedetteCluster cluster) throws IOException {
    var logback = (LoggerContext) LoggerFactory.getILoggerFactory();
    await()
        .atMost(TIMEOUT)
        .until(() -> logback.getTurboFilterList().size() >= cluster.members().size());
    cluster.awaitReady();
    VedetteMember master = cluster.masterOf("order:17");
    Path log = cluster.directory().resolve("log/" + master.name() + ".log");
    long bytes = Files.size(log);
    master.handOver();
    await().atMost(TIMEOUT).until(() -> Files.size(log) > bytes);
  }

  @Test
  void s3IsLeftOut() {
    assertThatThrownBy(() -> Class.forName("software.amazon.awssdk.core.SdkClient"))
        .isInstanceOf(ClassNotFoundException.class);
    assertThatThrownBy(
            () -> VedetteCluster.with().set("backup-destination", "s3://shop/db").start())
        .hasMessageContaining("S3 needs the AWS SDK");
  }
}
