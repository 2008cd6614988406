package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vedette.embedded.VedetteCluster;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

class FailoverTest extends ClusterTestBase {
  @Autowired Sales sales;

  @Test
  void salesAreCountedThroughAFailover(VedetteCluster cluster) {
    sales.count("17");
    cluster.masterOf("{sales}:count").crash();
    assertEquals(2, sales.count("18"));
  }
}
