package io.vedette.tests.simulation.bystander;

/** The ways in which a fault can touch a shard. Each suspends the checks of the shard's writer. */
enum Impairment {
  /**
   * The master does not run or has no lease, or the proxy does not know it or cannot reach it
   * promptly.
   */
  NO_MASTER(Reads.NOT_PROMISED),
  /**
   * A new master has not been able to confirm the data that it has inherited, so any key may still
   * be rolled back.
   */
  UNCONFIRMED_MASTER(Reads.NOT_PROMISED),
  /** The master runs SAVE or a long script, which blocks all its clients, as in Redis. */
  BUSY_MASTER(Reads.NOT_PROMISED),
  /** A transaction locks all keys of the shard, including those of the bystanders. */
  WHOLE_SHARD_LOCK(Reads.NOT_PROMISED),
  /** A replica is stopped, slow, cut off or not in sync, or its disk is faulty. */
  REPLICA(Reads.CHECKED),
  /** So many replicas are impaired that the master cannot confirm writes promptly. */
  NO_QUORUM(Reads.CHECKED),
  /**
   * The disk of a copy is filling up or full, and has only the space that the copies have reserved.
   */
  FULL_DISK(Reads.CHECKED),

  /** The master's disk is slow or hung, or fails every write. */
  MASTER_DISK(Reads.CHECKED),
  PAUSED_WRITES(Reads.CHECKED),
  REFUSED_WRITES(Reads.CHECKED),
  /** A connection between the proxy and the master is reset. */
  CONNECTION_RESET(Reads.CHECKED),
  SLOT_MIGRATION(Reads.CHECKED);

  private enum Reads {
    CHECKED,

    NOT_PROMISED
  }

  private final Reads reads;

  Impairment(Reads reads) {
    this.reads = reads;
  }

  boolean excusesReads() {
    return reads == Reads.NOT_PROMISED;
  }
}
