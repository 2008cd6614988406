package io.vedette.node.subsystem.transaction.message;

import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;

/** Builds the refusals that end a cross-shard transaction. */
public final class TransactionErrors {
  /** The most bytes of values and commands that one transaction may send between shards. */
  public static final long MAX_SHIPPED_BYTES = 200L << 20;

  public static final Refusal TOO_LARGE =
      Refusal.of(
          ErrorCode.ERR,
          "This command would send more than "
              + (MAX_SHIPPED_BYTES >> 20)
              + " MiB between shards and was not executed. Give its keys the same hash tag.");

  public static final Refusal UNKNOWN_COMMAND =
      Refusal.of(ErrorCode.ERR, "a command of this transaction is unknown to the shard");

  private TransactionErrors() {}

  /** Returns the error for an attempt that had no effect and that the proxy retries. */
  public static Refusal retry(String reason) {
    return Refusal.of(
        ErrorCode.TRYAGAIN, "The cross-shard command was not executed: " + reason + ".");
  }

  /** Returns the error for a transaction that was applied entirely or not at all. */
  public static Refusal unknown(String reason) {
    return new Refusal.Unconfirmed(
        "The cross-shard command may or may not have been executed: " + reason + ".");
  }

  public static Refusal lockTimeout(String shard) {
    return retry("keys on " + shard + " stayed locked, or that shard's replicas did not answer");
  }

  /** The proxy does not retry this error, because each attempt blocks all shards. */
  public static Refusal shardLockTimeout(String shard) {
    return Refusal.of(
        ErrorCode.MASTERDOWN,
        shard + " could not be locked in time: the transaction was not executed.");
  }
}
