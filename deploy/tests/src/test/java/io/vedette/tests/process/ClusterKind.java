package io.vedette.tests.process;

import io.vedette.embedded.VedetteCluster;

/**
 * The clusters that test classes share through {@link BorrowsCluster}. None has an append-only
 * file.
 */
public enum ClusterKind {
  /** One shard on three nodes, with three sentinels, in the test's JVM. */
  EMBEDDED_ONE_SHARD,
  /** Three shards in three zones, in the test's JVM. */
  EMBEDDED_THREE_ZONES,
  /** One shard on three nodes, with three sentinels. */
  ONE_SHARD,
  /** Three shards, with a node and a sentinel in each of three zones. Drills are enabled. */
  THREE_ZONES,
  /**
   * Three shards on two nodes, with one sentinel, under {@link ContainerLimits}. It replaces a
   * killed master at once, but a slow one only after 20 s. It never rebalances the masters, which
   * would happen a minute after a kill, during another class.
   */
  CONTAINER;

  TestDeployment start(String name) {
    return switch (this) {
      case EMBEDDED_ONE_SHARD -> TestDeployment.embed(name, 1);
      case EMBEDDED_THREE_ZONES ->
          TestDeployment.embed(VedetteCluster.with().shards(3).zones(3), name);
      case ONE_SHARD -> TestDeployment.start(name, 1);
      case THREE_ZONES -> TestDeployment.startInZones(name, 3, "enable-drills=yes");
      case CONTAINER ->
          TestDeployment.startSmall(
              ContainerLimits.launcher(),
              name,
              3,
              "maxmemory=" + ContainerLimits.maxMemory(),
              "enable-debug-command=yes",
              "spread-after-milliseconds=0",
              "down-after-milliseconds=20000");
    };
  }
}
