package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lettuce.core.KeyValue;
import io.lettuce.core.RedisClient;
import io.lettuce.core.TrackingArgs;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** Uses each kind of state that a server keeps for a client. */
interface ClientStateTests {
  Duration TIMEOUT = Duration.ofMinutes(1);

  String uri();

  default Jedis connect() {
    return new Jedis(URI.create(uri()), (int) TIMEOUT.toMillis());
  }

  default void awaitBlockedClient() {
    try (Jedis client = connect()) {
      await().atMost(TIMEOUT).until(() -> client.info("clients").contains("blocked_clients:1"));
    }
  }

  /** The keys "b" and "a" are on different shards. */
  @ParameterizedTest
  @ValueSource(strings = {"a", "b a"})
  default void aBlockedWorkerGetsItsJob(String queues) {
    try (RedisClient lettuce = RedisClient.create(uri());
        Jedis producer = connect()) {
      var job = lettuce.connect().async().blpop(0, queues.split(" ")).toCompletableFuture();
      awaitBlockedClient();
      producer.rpush("a", "mail");
      assertThat(job).succeedsWithin(TIMEOUT).isEqualTo(KeyValue.just("a", "mail"));
    }
  }

  @Test
  default void aSubscriberGetsAMessage() {
    try (RedisClient lettuce = RedisClient.create(uri());
        Jedis publisher = connect()) {
      var received = new CompletableFuture<String>();
      var subscriber = lettuce.connectPubSub();
      subscriber.addListener(
          new RedisPubSubAdapter<>() {
            @Override
            public void message(String channel, String message) {
              received.complete(message);
            }
          });
      subscriber.sync().subscribe("news");
      publisher.publish("news", "sale");
      assertThat(received).succeedsWithin(TIMEOUT).isEqualTo("sale");
    }
  }

  @Test
  default void aWriteToAWatchedKeyAbortsTheTransaction() {
    try (Jedis client = connect();
        Jedis other = connect()) {
      client.watch("stock");
      other.set("stock", "0");
      var transaction = client.multi();
      transaction.decr("stock");
      assertThat(transaction.exec()).isNull();
      assertThat(client.get("stock")).isEqualTo("0");
    }
  }

  @Test
  default void aScriptRuns() {
    String script =
        """
        local total = coroutine.wrap(function() coroutine.yield(cjson.decode(ARGV[1]).total) end)
        redis.call('SET', KEYS[1], total())
        return {redis.call('INCRBY', KEYS[2], redis.call('GET', KEYS[1])), #redis.call('DIGEST', KEYS[1])}
        """;
    try (Jedis client = connect()) {
      assertThat(client.evalsha(client.scriptLoad(script), 2, "a", "b", "{\"total\":5}"))
          .isEqualTo(List.of(5L, 16L));
    }
  }

  @Test
  default void aTrackedKeyIsInvalidated() {
    try (RedisClient lettuce = RedisClient.create(uri());
        Jedis writer = connect()) {
      var push = new CompletableFuture<String>();
      var reader = lettuce.connect();
      reader.addListener(message -> push.complete(message.getType()));
      reader.sync().clientTracking(TrackingArgs.Builder.enabled());
      reader.sync().get("price");
      writer.set("price", "5");
      assertThat(push).succeedsWithin(TIMEOUT).isEqualTo("invalidate");
    }
  }
}
