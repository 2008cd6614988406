package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vedette.embedded.VedetteCluster;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;

class ResendTest extends ClusterTestBase {
  @Autowired StringRedisTemplate redis;
  @Autowired Sales sales;

  @Test
  void anIncrementCountsTwice(VedetteCluster cluster) {
    cluster.proxy().dropNextReply();
    assertEquals(2, redis.opsForValue().increment("{sales}:count"));
  }

  @Test
  void theScriptCountsOnce(VedetteCluster cluster) {
    cluster.proxy().dropNextReply();
    assertEquals(1, sales.count("17"));
  }

  /** Shows that the other script counts once because of its logic. */
  @Test
  void aNaiveScriptCountsTwice(VedetteCluster cluster) {
    var increment = RedisScript.of("return redis.call('INCR', KEYS[1])", Long.class);
    cluster.proxy().dropNextReply();
    assertEquals(2, redis.execute(increment, List.of("{sales}:count")));
  }
}
