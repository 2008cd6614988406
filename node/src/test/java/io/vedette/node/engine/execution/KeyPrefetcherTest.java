package io.vedette.node.engine.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that prefetching, which starts in large databases, does not change command results. */
class KeyPrefetcherTest {
  private static final int SIZE = 10_000;

  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final ShardRig.Connection client = rig.connect();

  @BeforeEach
  void fill() {
    StringBuilder sets = new StringBuilder();
    for (int i = 0; i < SIZE; i++) {
      sets.append("SET key:").append(i).append(" sixteen-bytes-ok\r\n");
    }
    client.sendRaw(sets.toString());
    client.send("CONFIG RESETSTAT");
  }

  @Test
  void prefetchingDoesNotChangePipelinedRepliesOrStats() {
    client.send("HSET hash field value");
    client.send("SET short v PX 100");
    rig.nowMs += 200;
    String replies =
        client.sendRaw(
            "PING\r\nSTRLEN key:1\r\nSTRLEN nothing\r\nHGET hash field\r\nDEL key:2\r\nSTRLEN key:2\r\n"
                + "GET short\r\nSELECT 1\r\nSTRLEN key:3\r\nSELECT 0\r\nSTRLEN key:9999\r\n");
    assertThat(replies).isEqualTo("+PONG :16 :0 $5 value :1 :0 $-1 +OK :0 +OK :16");
    assertThat(rig.keyspace.stats().hits()).isEqualTo(3);
    assertThat(rig.keyspace.stats().misses()).isEqualTo(4);
  }

  @Test
  void aMultiKeyCommandCountsEachHitOrMissOnce() {
    StringBuilder exists = new StringBuilder("EXISTS");
    for (int i = 0; i < 1_100; i++) {
      exists.append(" key:").append(i * 10);
    }
    assertThat(client.send(exists.toString())).isEqualTo(":1000");
    assertThat(rig.keyspace.stats().hits()).isEqualTo(1_000);
    assertThat(rig.keyspace.stats().misses()).isEqualTo(100);
  }
}
