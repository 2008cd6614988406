package com.example.shop;

import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/** The application's configuration. */
@SpringBootApplication
public class ShopApplication {
  @Lazy
  @Bean(destroyMethod = "shutdown")
  RedissonClient redisson(
      @Value("${spring.data.redis.sentinel.master}") String master,
      @Value("${spring.data.redis.sentinel.nodes}") String[] sentinels) {
    var config = new Config();
    var servers = config.useSentinelServers().setMasterName(master).setTimeout(30_000);
    for (String sentinel : sentinels) {
      servers.addSentinelAddress("redis://" + sentinel);
    }
    return Redisson.create(config);
  }
}
