package io.vedette.tests.process.client;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.TrackingArgs;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.support.caching.CacheAccessor;
import io.lettuce.core.support.caching.CacheFrontend;
import io.lettuce.core.support.caching.ClientSideCaching;
import io.vedette.client.Address;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.csc.Cache;
import redis.clients.jedis.csc.CacheConfig;
import redis.clients.jedis.csc.CacheFactory;

/** Exercises the client-side caching of client libraries against a server or proxy. */
final class CachingClients {
  private static final int CACHED = 100;

  private CachingClients() {}

  @SuppressWarnings("deprecation") // Applications still use this API.
  static void walkWithLettuce(Address at) {
    RedisURI uri = RedisURI.builder().withHost(at.host()).withPort(at.port()).build();
    Map<String, String> kept = new ConcurrentHashMap<>();
    try (RedisClient client = RedisClient.create(uri);
        StatefulRedisConnection<String, String> reader = client.connect();
        StatefulRedisConnection<String, String> writer = client.connect()) {
      writer.sync().set("lettuce:kept", "old");
      CacheFrontend<String, String> cache =
          ClientSideCaching.enable(
              CacheAccessor.forMap(kept), reader, TrackingArgs.Builder.enabled());
      assertThat(cache.get("lettuce:kept")).isEqualTo("old");
      assertThat(kept).containsEntry("lettuce:kept", "old");
      writer.sync().set("lettuce:kept", "new");
      await().atMost(WAIT_TIMEOUT).untilAsserted(() -> assertThat(kept).isEmpty());
      assertThat(cache.get("lettuce:kept")).isEqualTo("new");
    }
  }

  static void walkWithJedis(Address at) {
    walkWithJedis(at, () -> {});
  }

  /**
   * @param fault runs while a value is cached
   */
  static void walkWithJedis(Address at, Runnable fault) {
    HostAndPort server = new HostAndPort(at.host(), at.port());
    DefaultJedisClientConfig config =
        DefaultJedisClientConfig.builder()
            .protocol(RedisProtocol.RESP3)
            .timeoutMillis(TIMEOUT_MS)
            .build();
    Cache cache = CacheFactory.getCache(CacheConfig.builder().maxSize(CACHED).build());
    try (UnifiedJedis reader =
            redis.clients.jedis.RedisClient.builder()
                .hostAndPort(server)
                .clientConfig(config)
                .cache(cache)
                .build();
        UnifiedJedis writer =
            redis.clients.jedis.RedisClient.builder()
                .hostAndPort(server)
                .clientConfig(config)
                .build()) {
      writer.set("jedis:kept", "old");
      assertThat(reader.get("jedis:kept")).isEqualTo("old");
      assertThat(reader.get("jedis:kept")).isEqualTo("old");
      assertThat(cache.getStats().getHitCount()).isEqualTo(1);
      fault.run();
      writer.set("jedis:kept", "new");
      await().atMost(WAIT_TIMEOUT).until(() -> reader.get("jedis:kept").equals("new"));
    }
  }
}
