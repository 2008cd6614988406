package io.vedette.drill.fault;

/** The kinds of fault in a single-fault drill. */
public enum MasterFault {
  /** The master's process is killed and later restarted. */
  KILL_MASTER("kill-master", 500),
  /** The master's process is suspended with its connections open, and later resumed. */
  PAUSE_MASTER("pause-master", 1500),
  /** The master's host sleeps. Its monotonic clock stops, but its wall clock stays correct. */
  SUSPEND_MASTER("suspend-master", 1500),
  /** The master's VM is frozen with all its clocks, so it cannot detect the pause. */
  FREEZE_MASTER("freeze-master", 1500),
  /** The master's process is temporarily partitioned from the network. */
  CUT_MASTER("cut-master", 1500),
  /** All nodes and sentinels in the master's zone become unreachable, and restart later. */
  LOSE_ZONE("lose-zone", 1500),
  /** The master's node is killed, and restarts with an empty directory. */
  LOSE_DISK("lose-disk", 500),
  /** The master's host loses power, and with it all data that was not fsynced. */
  POWER_LOSS("power-loss", 1500),
  /** All hosts lose power at once. Any copy may be the master afterward. */
  TOTAL_POWER_LOSS("total-power-loss", 10_000),
  /** The master's disk becomes slow. There is no failover. */
  SLOW_DISK("slow-disk", 500),
  /** A planned failover: the sentinels promote a replica and demote the master. */
  HANDOVER("handover", 500),
  /** The master's node leaves the database and rejoins. */
  LEAVE("leave", 500),
  /** A new node joins the database, takes over copies, and leaves again. */
  JOIN("join", 500),
  /** A shard is added under write load and removed at the end. */
  RESHARD("reshard", 500);

  private final String command;
  private final int firstWriteTargetMs;

  MasterFault(String command, int firstWriteTargetMs) {
    this.command = command;
    this.firstWriteTargetMs = firstWriteTargetMs;
  }

  /** Its name on the command line. */
  public String command() {
    return command;
  }

  /** Returns whether the fault must result in a new master. */
  public boolean requiresFailover() {
    return !needsNoFailover() && this != TOTAL_POWER_LOSS;
  }

  /** Returns whether the fault needs no failover. */
  public boolean needsNoFailover() {
    return this == SLOW_DISK || this == RESHARD || this == JOIN;
  }

  /**
   * Returns whether the master keeps serving when the fault begins. The target then applies to the
   * longest pause of writes.
   */
  public boolean isJudgedByPause() {
    return this == HANDOVER || this == LEAVE || needsNoFailover();
  }

  /** Returns whether keys move to other shards, out of reach of a master's direct clients. */
  public boolean movesKeys() {
    return this == RESHARD;
  }

  /** Returns whether hosts lose power, which requires a temporary cluster. */
  public boolean isPowerLoss() {
    return this == POWER_LOSS || this == TOTAL_POWER_LOSS;
  }

  /** Returns whether the old master's clocks reveal the fault. If not, it may serve stale reads. */
  public boolean isVisibleInClocks() {
    return this != FREEZE_MASTER;
  }

  /** Returns whether some processes keep serving clients during the fault. */
  public boolean keepsServingClients() {
    return this != TOTAL_POWER_LOSS;
  }

  /**
   * Returns the target time to the first write on the new master. It counts from the start of the
   * fault, or from its end if the whole cluster was down.
   */
  public int firstWriteTargetMs() {
    return firstWriteTargetMs;
  }
}
