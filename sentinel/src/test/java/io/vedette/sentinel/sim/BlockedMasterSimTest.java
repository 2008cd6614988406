package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A master whose thread is blocked in a write is asked to hand over only if another node's disk
 * works.
 */
class BlockedMasterSimTest {
  private final Cluster cluster = new Cluster(1, 3, 3, 2, 2, true, 0);

  @Test
  void anIdleReplicaOnAStalledNodeIsNoSuccessor() {
    cluster.startAll();
    cluster.world.runFor(9_000);
    long epoch = highestEpoch();
    SimNode master = cluster.masterNode("shard-0");
    List<SimCopy> others =
        cluster.nodes.values().stream().map(it -> it.copies.get("shard-1")).toList();
    others.forEach(copy -> copy.setWriteStalled(true));
    master.copies.get("shard-0").setWriteStalled(true);
    master.beBusy(9_000);
    cluster.world.runFor(4_000);
    assertThat(highestEpoch()).isEqualTo(epoch);

    others.forEach(copy -> copy.setWriteStalled(false));
    cluster.world.runFor(2_000);
    assertThat(highestEpoch()).isGreaterThan(epoch);
  }

  private long highestEpoch() {
    return cluster.sentinels.values().stream()
        .mapToLong(it -> it.core.ledger().epoch())
        .max()
        .orElseThrow();
  }
}
