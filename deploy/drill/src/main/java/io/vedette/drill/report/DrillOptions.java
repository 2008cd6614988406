package io.vedette.drill.report;

import io.vedette.cluster.ClusterException;
import io.vedette.drill.fault.MasterFault;
import io.vedette.protocol.confirm.ConfirmPolicy;

/**
 * The settings of a single-fault drill.
 *
 * @param shard number of the shard whose master gets the fault
 * @param ratePerSecond writes per second, for all clients together
 * @param seconds duration of the load; the fault starts after a third of it
 * @param confirmWrites the value of {@code confirm-writes} during the drill, so that every
 *     acknowledged write counts as confirmed; if empty, the setting is unchanged and clients
 *     confirm with WAIT
 */
public record DrillOptions(
    MasterFault fault, int shard, int ratePerSecond, int seconds, String confirmWrites) {
  private static final int MIN_SECONDS = 6;
  private static final int MAX_SECONDS = 3600;
  private static final int MAX_RATE = 100_000;

  public DrillOptions {
    if (seconds < MIN_SECONDS || seconds > MAX_SECONDS) {
      throw new ClusterException("--seconds must be " + MIN_SECONDS + " to " + MAX_SECONDS);
    }
    if (ratePerSecond < 10 || ratePerSecond > MAX_RATE) {
      throw new ClusterException("--rate must be 10 to " + MAX_RATE);
    }
    if (shard < 0) {
      throw new ClusterException("--shard must not be negative");
    }
  }

  /** Creates options for clients that confirm writes with WAIT. */
  public DrillOptions(MasterFault fault, int shard, int ratePerSecond, int seconds) {
    this(fault, shard, ratePerSecond, seconds, "");
  }

  /** Returns whether the database confirms every write, so that clients need no WAIT. */
  public boolean databaseConfirms() {
    return !confirmWrites.isEmpty();
  }

  /** Returns options that rely on the database's policy, if that promises to survive a failover. */
  public DrillOptions under(String policy) {
    return ConfirmPolicy.of(policy).filter(ConfirmPolicy::countsCopies).isPresent()
        ? new DrillOptions(fault, shard, ratePerSecond, seconds, policy)
        : this;
  }

  /** Returns the confirmation method, for display. */
  public String confirmedBy() {
    return databaseConfirms() ? "confirm-writes " + confirmWrites : "WAIT 1";
  }

  /** Returns the target time from the fault to the first write after it. */
  public int firstWriteTargetMs() {
    long without = fault.keepsServingClients() ? 0 : healAfterMs() - faultAfterMs();
    return (int) without + fault.firstWriteTargetMs();
  }

  /** Returns the time from the start of the load to the fault. */
  public long faultAfterMs() {
    return seconds * 1000L / 3;
  }

  /** Returns the time from the start of the load until the fault is undone. */
  public long healAfterMs() {
    return seconds * 1000L * 2 / 3;
  }
}
