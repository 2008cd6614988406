package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vedette.embedded.VedetteCluster;
import io.vedette.node.Vedette;
import java.net.URI;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

class WithoutSpringTest {
  @Test
  void aServerStarts() {
    try (var redis = Vedette.with("maxmemory", "10mb").start();
        var client = new Jedis(URI.create(redis.uri()), 30_000)) {
      assertEquals("PONG", client.ping());
    }
  }

  @Test
  void anOrderSurvivesAFailover() {
    try (var cluster = VedetteCluster.with().shards(2).start();
        var client = new Jedis(URI.create(cluster.uri()), 30_000)) {
      client.set("order:17", "paid");
      var master = cluster.masterOf("order:17");
      master.crash();
      assertEquals("paid", client.get("order:17"));
      master.restart();
      cluster.awaitReady();
    }
  }
}
