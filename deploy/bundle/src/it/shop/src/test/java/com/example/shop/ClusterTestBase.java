package com.example.shop;

import io.vedette.embedded.VedetteCluster;
import io.vedette.embedded.junit.VedetteClusterExtension;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Its subclasses share a cluster, and the Spring context that is connected to it. */
@SpringBootTest
@ActiveProfiles("production")
abstract class ClusterTestBase {
  @RegisterExtension
  static final VedetteClusterExtension REDIS =
      new VedetteClusterExtension(VedetteCluster.with().shards(2));

  @DynamicPropertySource
  static void redis(DynamicPropertyRegistry properties) {
    properties.add(
        "spring.data.redis.sentinel.nodes", () -> String.join(",", REDIS.cluster().sentinels()));
  }
}
