package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.MessageCodec;
import io.vedette.control.message.TopologyUpdate;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/**
 * Tests sentinels with many shards and prints their cost. Use {@code -Dlarge.nodes=200
 * -Dlarge.shards=1000} to test the documented limits.
 */
class LargeClusterSimTest {
  private static final int NODES = Integer.getInteger("large.nodes", 40);
  private static final int SHARDS = Integer.getInteger("large.shards", 200);
  private static final int CALM_MS = 2_000;

  private LargeCluster cluster;

  private static void print(String format, Object... stats) {
    System.out.printf(Locale.ROOT, format + "%n", stats);
  }

  /** Runs the cluster and returns the sentinel load in CPU milliseconds per second. */
  private double measure(String what, int durationMs) {
    LargeCluster.Sentinel first = cluster.sentinels.getFirst();
    long messages = cluster.messages;
    long heard = first.heard;
    long ticks = first.ticks;
    long tickNs = first.tickNs;
    long messageNs = first.messageNs;
    cluster.world.runFor(durationMs);
    double seconds = durationMs / 1e3;
    double busyMs = (first.tickNs - tickNs + first.messageNs - messageNs) / 1e6 / seconds;
    print(
        "%s: %.0f control messages/s; a sentinel needs %.2f ms a tick, %.1f us a message,"
            + " %.0f ms a second",
        what,
        (cluster.messages - messages) / seconds,
        (first.tickNs - tickNs) / 1e6 / (first.ticks - ticks),
        (first.messageNs - messageNs) / 1e3 / (first.heard - heard),
        busyMs);
    return busyMs;
  }

  private void awaitMasters(String after, int limitMs) {
    long tookMs = cluster.awaitMasters(SHARDS, limitMs);
    print("%s: every shard takes writes after %d ms", after, tookMs);
    assertThat(tookMs).as(after).isNotNegative();
  }

  /** Sentinels that fall behind their messages miss the timeouts of their own elections. */
  @Test
  void theCrashOfANodeWithManyCopiesDoesNotFloodTheSentinels() {
    cluster = new LargeCluster(1, 3, SHARDS, 2);
    awaitMasters("first start", 10_000);
    cluster.world.runFor(CALM_MS);

    long downVoteMessages = cluster.downVoteMessages;
    cluster.nodes.getFirst().end();
    awaitMasters("a crash", 1_000);
    assertThat(cluster.downVoteMessages - downVoteMessages).isLessThan(30);

    long messages = cluster.messages;
    cluster.world.runFor(1_000);
    assertThat(cluster.messages - messages).isLessThan(50L * SHARDS);
  }

  @Test
  void everyShardRegainsAMasterAfterAHostRackOrProcessFailure() {
    cluster = new LargeCluster(1, NODES, SHARDS, 1);
    print("%d nodes, %d shards with a replica each", NODES, SHARDS);
    awaitMasters("first start", 10_000);
    cluster.world.runFor(CALM_MS);
    measure("at rest", CALM_MS);
    print(
        "a topology has %d bytes",
        MessageCodec.encode(
                new TopologyUpdate(cluster.nodes.getFirst().control, cluster.topology()))
            .length);

    cluster.nodes.get(3).vanish();
    awaitMasters("a host lost", 10_000);
    cluster.nodes.get(3).start();
    cluster.world.runFor(CALM_MS);

    cluster.nodes.stream().filter(node -> node.rack == 4).forEach(LargeCluster.Node::vanish);
    awaitMasters("a rack of " + NODES / 10 + " hosts lost", 20_000);
    cluster.nodes.stream().filter(node -> node.rack == 4).forEach(LargeCluster.Node::start);
    cluster.world.runFor(CALM_MS);

    for (int i = 10; i < 15; i++) {
      cluster.nodes.get(i).end();
      awaitMasters("node " + i + " ended", 10_000);
      cluster.nodes.get(i).start();
      cluster.world.runFor(500);
    }

    LargeCluster.Sentinel first = cluster.sentinels.getFirst();
    int more = SHARDS + Math.max(1, SHARDS / 20);
    assertThat(first.core.requestReshard(more, cluster.world.nowMs())).isEmpty();
    cluster.world.runFor(1_000);
    assertThat(cluster.topology().moves()).hasSizeGreaterThan(SHARDS / 20);
    measure(cluster.topology().moves().size() + " moves of slots to do", CALM_MS);
  }
}
