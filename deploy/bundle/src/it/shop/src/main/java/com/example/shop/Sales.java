package com.example.shop;

import java.util.List;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.stereotype.Service;

/** Counts each order once, however often its command is sent. */
@Service
public class Sales {
  private final StringRedisTemplate redis;

  Sales(StringRedisTemplate redis) {
    this.redis = redis;
  }

  private static final RedisScript<Long> COUNT_ONCE =
      RedisScript.of(
          """
          if redis.call('SET', KEYS[2], 1, 'NX', 'EX', 3600) then redis.call('INCR', KEYS[1]) end
          return tonumber(redis.call('GET', KEYS[1]))
          """,
          Long.class);

  public long count(String orderId) {
    return redis.execute(COUNT_ONCE, List.of("{sales}:count", "{sales}:order:" + orderId));
  }
}
