package io.vedette.tests.simulation.healing;

/** The faults of the healing simulation. Each is either a real failure or only slowness. */
enum HealingFault {
  /** Round trips of up to 80 ms, with up to 2 % packet loss. */
  LOSSY_LINKS(false),
  /** Values of 100 kB, over replication links with little bandwidth. */
  LARGE_VALUES(false),
  /** One write that takes up to 5 s on every copy. */
  SLOW_COMMAND(false),
  /** Frequent short pauses of whole processes. */
  CPU_STALLS(false),
  /** Bursts of writes, while the event loops of the nodes are busy most of the time. */
  OVERLOAD(false),
  /** An fsync of up to 8 s on some nodes. */
  SLOW_FSYNC(false),
  /** A healthy replica must load a snapshot over a slow link. */
  FULL_SYNC(false),
  /** A new node replaces another one, and loads its first snapshot over a slow link. */
  FIRST_SYNC(false),

  /** One node shuts down, crashes or loses power. */
  STOPPED_NODE(true),
  STOPPED_MASTER(true),
  /** All nodes stop at once, and sometimes the sentinels and proxies with them. */
  STOPPED_CLUSTER(true),
  STOPPED_SENTINEL(true),
  /** A sentinel restarts with an empty directory. */
  EMPTY_SENTINEL(true),
  /** A node can reach no other process. */
  PARTITIONED_NODE(true),
  /** A master can reach the sentinels, but neither the other nodes nor the proxies. */
  CUT_OFF_MASTER(true);

  private final boolean isFailure;

  HealingFault(boolean isFailure) {
    this.isFailure = isFailure;
  }

  boolean isFailure() {
    return isFailure;
  }
}
