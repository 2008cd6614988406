package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vedette.node.junit.VedetteExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@SpringBootTest
class ShopTest {
  @RegisterExtension static final VedetteExtension REDIS = VedetteExtension.with("databases", "1");

  @DynamicPropertySource
  static void redis(DynamicPropertyRegistry properties) {
    properties.add("spring.data.redis.url", REDIS::uri);
  }

  @Test
  void anOrderIsCounted(@Autowired Sales sales) {
    assertEquals(1, sales.count("17"));
  }
}
