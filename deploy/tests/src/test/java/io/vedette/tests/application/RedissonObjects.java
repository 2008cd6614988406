package io.vedette.tests.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Address;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RMap;
import org.redisson.api.RMapCache;
import org.redisson.api.RRateLimiter;
import org.redisson.api.RateType;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;

/** Exercises Redisson's script-based distributed objects from two clients. */
final class RedissonObjects {
  private static final int ATTEMPTS = 8;

  /**
   * The reply timeout. It is longer than a proxy holds a command, so a retry does not execute it
   * twice.
   */
  private static final int ANSWER_MS = 25_000;

  private RedissonObjects() {}

  /** Exercises the objects and returns a summary. */
  static String use(Address at) throws Exception {
    RedissonClient ann = connect(at);
    RedissonClient bob = connect(at);
    try {
      int turns = LockContention.take(List.of(ann.getLock("lock"), bob.getLock("lock")));
      useLock(ann.getLock("other"), bob.getLock("other"));
      useMaps(ann, bob);
      RRateLimiter limiter = ann.getRateLimiter("limiter");
      assertThat(limiter.trySetRate(RateType.OVERALL, 5, Duration.ofMinutes(10))).isTrue();
      long let =
          IntStream.range(0, ATTEMPTS)
              .filter(i -> (i % 2 == 0 ? ann : bob).getRateLimiter("limiter").tryAcquire())
              .count();
      return turns + " turns, " + let + " of " + ATTEMPTS + " let in";
    } finally {
      ann.shutdown();
      bob.shutdown();
    }
  }

  private static void useLock(RLock anns, RLock bobs) {
    anns.lock();
    anns.lock();
    assertThat(bobs.tryLock()).isFalse();
    anns.unlock();
    assertThat(bobs.isLocked()).as("held once more").isTrue();
    anns.unlock();
    assertThat(bobs.tryLock()).isTrue();
    bobs.unlock();
  }

  private static void useMaps(RedissonClient ann, RedissonClient bob) {
    RMap<String, String> map = ann.getMap("map", StringCodec.INSTANCE);
    assertThat(map.put("k", "1")).isNull();
    assertThat(bob.<String, String>getMap("map", StringCodec.INSTANCE).put("k", "2"))
        .isEqualTo("1");
    assertThat(map.replace("k", "2", "3")).isTrue();
    assertThat(map.remove("k", "2")).isFalse();
    RMapCache<String, String> cache = ann.getMapCache("cache", StringCodec.INSTANCE);
    cache.put("short", "x", 1, TimeUnit.MILLISECONDS);
    cache.put("long", "y", 10, TimeUnit.MINUTES);
    assertThat(bob.<String, String>getMapCache("cache", StringCodec.INSTANCE).get("long"))
        .isEqualTo("y");
  }

  static RedissonClient connect(Address at) {
    Config config = new Config();
    config.setThreads(2).setNettyThreads(2);
    config
        .useSingleServer()
        .setAddress("redis://" + at)
        .setTimeout(ANSWER_MS)
        .setConnectionMinimumIdleSize(1)
        .setConnectionPoolSize(8);
    return Redisson.create(config);
  }
}
