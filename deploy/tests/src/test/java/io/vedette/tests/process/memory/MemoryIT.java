package io.vedette.tests.process.memory;

import static io.vedette.tests.process.Servers.awaitEqual;
import static io.vedette.tests.process.Servers.follow;
import static io.vedette.tests.process.Servers.info;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.RespClient;
import io.vedette.tests.process.RealRedis;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests a server with a memory limit against {@code redis-server}. */
class MemoryIT {
  /** JVM overhead: the JIT compiler, the garbage collector, and heap not yet returned to the OS. */
  private static final long OWN_MIB = 280;

  private static final int LIMIT_MIB = 40;
  private static final long MIB = 1 << 20;

  @AutoClose private static RealRedis redis;
  @AutoClose private static TestServer vedette;

  @BeforeAll
  static void start() {
    String[] directives = {
      "--maxmemory",
      LIMIT_MIB + "mb",
      "--maxmemory-policy",
      "allkeys-lru",
      "--enable-debug-command",
      "yes",
      "--repl-diskless-sync-delay",
      "0"
    };
    redis = RealRedis.startReference("memory-redis", directives);
    vedette = TestServer.start("memory-vedette", Arrays.copyOf(directives, directives.length - 2));
  }

  @Test
  void memoryDirectivesAndErrorsMatchRedis() throws IOException {
    try (RespClient theirs = redis.connect();
        RespClient ours = vedette.connect()) {
      String[][] commands = {
        {"CONFIG", "GET", "maxmemory"},
        {"CONFIG", "GET", "maxmemory-policy"},
        {"CONFIG", "GET", "maxmemory-samples"},
        {"CONFIG", "GET", "maxmemory-eviction-tenacity"},
        {"CONFIG", "GET", "maxmemory-clients"},
        {"CONFIG", "GET", "lfu-log-factor"},
        {"CONFIG", "GET", "lfu-decay-time"},
        {"CONFIG", "GET", "replica-ignore-maxmemory"},
        {"CONFIG", "GET", "lazyfree-lazy-eviction"},
        {"CONFIG", "SET", "maxmemory-policy", "allkeys-mru"},
        {"CONFIG", "SET", "maxmemory", "12x"},
        {"CONFIG", "SET", "maxmemory-clients", "5%"},
        {"CONFIG", "GET", "maxmemory-clients"},
        {"CONFIG", "SET", "maxmemory-clients", "0"},
        {"SET", "k", "v"},
        {"OBJECT", "FREQ", "k"},
        {"CONFIG", "SET", "maxmemory-policy", "allkeys-lfu"},
        {"SET", "new", "v"},
        {"OBJECT", "FREQ", "new"},
        {"GET", "new"},
        {"OBJECT", "FREQ", "new"},
        {"OBJECT", "IDLETIME", "new"},
        {"OBJECT", "FREQ", "none"},
        {"CONFIG", "SET", "maxmemory-policy", "noeviction", "maxmemory", "1"},
        {"SET", "k", "w"},
        {"INCR", "n"},
        {"LPUSH", "l", "e"},
        {"GET", "k"},
        {"DEL", "new"},
        {"EXPIRE", "k", "1000"},
        {"MULTI"},
        {"SET", "k", "w"},
        {"EXEC"},
        {"EVAL", "return redis.call('set', 'k', 'x')", "0"},
        {"EVAL", "redis.call('del', 'none') return redis.pcall('set', 'k', 'x')", "0"},
        {"EVAL", "#!lua\nreturn 1", "0"},
        {"EVAL", "#!lua flags=allow-oom\nreturn redis.call('set', 'k', 'y')", "0"},
        {"EVAL", "#!lua flags=no-writes\nreturn redis.call('get', 'k')", "0"},
        {"CONFIG", "SET", "maxmemory", LIMIT_MIB + "mb", "maxmemory-policy", "allkeys-lru"},
        {"SET", "k", "w"},
      };
      for (String[] command : commands) {
        assertThat(ours.call(command)).as(Arrays.toString(command)).isEqualTo(theirs.call(command));
      }
    }
  }

  @Test
  void theProcessStaysWithinItsLimit() throws IOException {
    try (RespClient client = vedette.connect()) {
      Random random = new Random(1);
      String text = "v".repeat(4_000_000);
      for (int i = 0; i < 600; i++) {
        client.require("SET", "large:" + i, text.substring(random.nextInt(text.length())));
      }
      assertThat(Long.parseLong(info(client, "memory", "used_memory")))
          .isLessThan((LIMIT_MIB + 5) * MIB);
      assertThat(Long.parseLong(info(client, "stats", "evicted_keys"))).isGreaterThan(500);
      assertThat(vedette.peakResidentBytes())
          .isLessThan((long) (1.3 * LIMIT_MIB * MIB) + OWN_MIB * MIB);
    }
  }

  @Test
  void evictionsReplicateToARedisReplica() throws IOException {
    follow(redis.address(), vedette.address());
    try (RespClient client = vedette.connect()) {
      for (int i = 0; i < 500; i++) {
        for (int j = 0; j < 200; j++) {
          client.send("SET", "key:" + i + ":" + j, "v".repeat(10 * j));
        }
        client.flush();
        for (int j = 0; j < 200; j++) {
          assertThat(client.read().text()).isEqualTo("OK");
        }
      }
      assertThat(Long.parseLong(info(client, "stats", "evicted_keys"))).isPositive();
    }
    awaitEqual(vedette.address(), redis.address());
    try (RespClient client = redis.connect()) {
      client.require("REPLICAOF", "NO", "ONE");
    }
  }
}
