package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.vedette.embedded.VedetteCluster;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.context.TestPropertySource;

@Import(NoResend.class)
@TestPropertySource(properties = "spring.data.redis.lettuce.pool.enabled=false")
class NoResendTest extends ClusterTestBase {
  @Test
  void anIncrementFailsAndCountsOnce(VedetteCluster cluster, @Autowired StringRedisTemplate redis) {
    cluster.proxy().dropNextReply();
    assertThatThrownBy(() -> redis.opsForValue().increment("count"))
        .isInstanceOf(DataAccessException.class)
        .hasRootCauseMessage("Connection disconnected");
    String count =
        await()
            .atMost(ClientStateTests.TIMEOUT)
            .ignoreExceptionsInstanceOf(DataAccessException.class)
            .until(() -> redis.opsForValue().get("count"), _ -> true);
    assertThat(count).isEqualTo("1");
  }
}
