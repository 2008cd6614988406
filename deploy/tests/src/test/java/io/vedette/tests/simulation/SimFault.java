package io.vedette.tests.simulation;

/** The faults that a simulation injects. {@code -Dsim.faults=CRASH,RESHARD} restricts the mix. */
enum SimFault {
  /** No fault: only the workload runs. */
  NONE,
  /** A round of {@link AimedFaults}. */
  AIMED,
  /** A node is killed or loses power, and restarts before or after the failover. */
  CRASH,
  /** A master is cut off from its replicas, continues to serve, and then crashes. */
  LOST_TAIL,
  /** All replicas of a shard freeze for so long that {@code in-sync} excludes them. */
  FROZEN_REPLICAS,

  /** A planned failover. */
  HANDOVER,
  /** All machines, or all but one node, lose power. Requires {@code appendonly}. */
  POWER_LOSS,
  /** All processes of one zone lose power or are cut off from the other zones. */
  ZONE_LOSS,
  /** Some routes are blocked in one or both directions. */
  PARTITION,
  /** Connections are reset. */
  BROKEN_CONNECTIONS,
  /** Some routes get a high latency. */
  SLOW_NETWORK,
  /** A shard is added or removed. The next faults overlap with the migration. */
  RESHARD,
  /** A node refuses writes because of {@code min-replicas-to-write}. */
  REFUSED_WRITES,
  /** {@code CLIENT PAUSE WRITE} at a master. */
  PAUSED_SHARD,
  /** The disk of a master hangs for seconds. Requires {@code appendonly}. */
  HUNG_DISK,
  /** A new node joins, and another node of its zone leaves. */
  REPLACED_NODE,
  FROZEN_NODE,
  FROZEN_PROXY,
  KILLED_PROXY,
  KILLED_SENTINEL,
  /** Wall clocks jump ahead by days: now, and during the restarts of later faults. */
  CLOCK_JUMP
}
