package io.vedette.node.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.Vedette;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

class VedetteExtensionTest {
  @RegisterExtension
  static final VedetteExtension SMALL =
      VedetteExtension.with("maxmemory", "10mb").and("requirepass", "secret");

  /** Read before any test runs, as frameworks do. */
  private static final int PORT = SMALL.port();

  @RepeatedTest(2)
  void eachTestStartsWithAnEmptyDatabase(Vedette redis) {
    try (Jedis client = client(redis)) {
      assertThat(client.dbSize()).isZero();
      client.set("key", "value");
    }
  }

  @Nested
  class Inner {
    @Test
    void aNestedTestUsesTheServerOfTheOuterClass(Vedette redis) {
      assertThat(redis.port()).isEqualTo(PORT);
      try (Jedis client = client(redis)) {
        assertThat(client.configGet("maxmemory")).containsEntry("maxmemory", "10485760");
      }
    }
  }

  private static Jedis client(Vedette redis) {
    Jedis client = new Jedis(redis.host(), redis.port());
    client.auth("secret");
    return client;
  }
}
