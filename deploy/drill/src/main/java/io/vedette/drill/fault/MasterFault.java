package io.vedette.drill.fault;

/** The kinds of fault in a single-fault drill. */
public enum MasterFault {
  /** Its process ends at once, without a word; it is started again later. */
  KILL_MASTER("kill-master", 500),
  /** Its process is stopped with its connections open; it goes on later, as if nothing was. */
  PAUSE_MASTER("pause-master", 1500),
  /** Its machine sleeps, and its monotonic clock with it; afterwards the wall clock is right. */
  SUSPEND_MASTER("suspend-master", 1500),
  /** Its virtual machine stands still, with all clocks: nothing shows afterwards that it did. */
  FREEZE_MASTER("freeze-master", 1500),
  /** Its process hears nobody and says nothing for a while. */
  CUT_MASTER("cut-master", 1500),
  /** All nodes and sentinels of its availability zone go silent, and restart later. */
  LOSE_ZONE("lose-zone", 1500),
  /** The master's node is killed, and restarts with an empty directory. */
  LOSE_DISK("lose-disk", 500),
  /** Its host has no power for a while, and what was not synced is gone from the disk. */
  POWER_LOSS("power-loss", 1500),
  /** So it is with every host of the cluster, at one instant; any copy may be the master then. */
  TOTAL_POWER_LOSS("total-power-loss", 10_000),
  /** Its disk takes long for everything; it stays the master. */
  SLOW_DISK("slow-disk", 500),
  /** No fault at all: the sentinels appoint another master, and it becomes a replica. */
  HANDOVER("handover", 500),
  /** Its node leaves the database, and joins it again. */
  LEAVE("leave", 500),
  /** One node more joins the database, takes over copies, and leaves again. */
  JOIN("join", 500),
  /** The database gets one shard more while it is written to, and is as before at the end. */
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

  /** Whether another copy is to be the master afterwards. */
  public boolean movesTheMaster() {
    return !keepsTheMaster() && this != TOTAL_POWER_LOSS;
  }

  /** Whether there is no need for another master. */
  public boolean keepsTheMaster() {
    return this == SLOW_DISK || this == RESHARD || this == JOIN;
  }

  /** Returns whether keys move to other shards, out of reach of a master's direct clients. */
  public boolean movesKeys() {
    return this == RESHARD;
  }

  /** Whether hosts lose their power, which those of a cluster in use had better not. */
  public boolean isOfPower() {
    return this == POWER_LOSS || this == TOTAL_POWER_LOSS;
  }

  /**
   * Whether the old master knows at every moment that there may be another one. Where not, it may
   * show to those who ask it what the other has changed.
   */
  public boolean showsInClocks() {
    return this != FREEZE_MASTER;
  }

  /** Returns whether some processes keep serving clients during the fault. */
  public boolean sparesClients() {
    return this != TOTAL_POWER_LOSS;
  }

  /**
   * Bound for the time to the first write on the new master: from the fault, or from its end where
   * nobody is left meanwhile.
   */
  public int firstWriteTargetMs() {
    return firstWriteTargetMs;
  }
}
