package io.vedette.sentinel.sim;

import io.vedette.protocol.topology.Shard;
import java.util.Random;

/**
 * A fault scenario: a master accumulates unreplicated writes, is replaced, and returns just as its
 * successor crashes. The remaining replica must win, although its log is shorter.
 */
final class StaleTail {
  private static final int REPLACED_MS = 4_000;

  private final Cluster cluster;
  private final World world;
  private final Shard shard;
  private final SimNode old;

  /** All copies of the shard must be up and in sync. */
  StaleTail(Cluster cluster, Shard shard) {
    this.cluster = cluster;
    this.world = cluster.world;
    this.shard = shard;
    this.old = cluster.node(shard.master());
  }

  void injectFault() {
    Random random = world.random;
    cutFromOtherNodes();
    world.runFor(500 + random.nextInt(1_500));
    world.isolate(old.control);
    if (!awaitSuccessor()) {
      return;
    }
    world.runFor(100 + random.nextInt(300));
    world.healNetwork();
    cutFromOtherNodes();
    world.runFor(20 + random.nextInt(200));
    cluster.masterNode(shard.name()).crash();
    world.runFor(1_500);
    world.healNetwork();
  }

  private void cutFromOtherNodes() {
    for (SimNode node : cluster.nodes.values()) {
      if (node != old) {
        world.cut(old.control, node.control);
        world.cut(node.control, old.control);
      }
    }
  }

  private boolean awaitSuccessor() {
    long start = world.nowMs();
    while (cluster.masterNode(shard.name()) == old) {
      if (world.nowMs() - start > REPLACED_MS) {
        return false;
      }
      world.runFor(1);
    }
    return true;
  }
}
