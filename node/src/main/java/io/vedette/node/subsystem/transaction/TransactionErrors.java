package io.vedette.node.subsystem.transaction;

import io.vedette.protocol.resp.ProxyCommands;

/** Builds the errors that end a cross-shard transaction. Each starts with its error prefix. */
final class TransactionErrors {
  /** A watched key has changed. The client gets a null reply. */
  static final String WATCH_BROKEN = "WATCHBROKEN";

  /** A lock requested out of shard order is taken. The coordinator restarts in shard order. */
  static final String CONFLICT = "CONFLICT";

  /** The most bytes of values and commands that one transaction may send between shards. */
  static final long MAX_SHIPPED_BYTES = 200L << 20;

  static final String TOO_LARGE =
      "ERR This command would send more than "
          + (MAX_SHIPPED_BYTES >> 20)
          + " MiB between shards and was not executed. Give its keys the same hash tag.";

  private TransactionErrors() {}

  /** Returns the error for an attempt that had no effect and that the proxy retries. */
  static String retry(String reason) {
    return ProxyCommands.AGAIN + " The cross-shard command was not executed: " + reason + ".";
  }

  /** Returns the error for a transaction that was applied entirely or not at all. */
  static String unknown(String reason) {
    return "UNKNOWN The cross-shard command may or may not have been executed: " + reason + ".";
  }

  /** Whether a shard that refused a writing transaction with this error may still admit a read. */
  static boolean mayAdmitRead(String error) {
    return error.startsWith("NOREPLICAS ")
        || error.startsWith("MISCONF ")
        || error.startsWith(ProxyCommands.AGAIN + " ");
  }

  static String lockTimeout(String shard) {
    return retry("keys on " + shard + " stayed locked, or that shard's replicas did not answer");
  }

  /** The proxy does not retry this error, because each attempt blocks all shards. */
  static String shardLockTimeout(String shard) {
    return "MASTERDOWN "
        + shard
        + " could not be locked in time: the transaction was not executed.";
  }

  static String redirect(String shard) {
    return ProxyCommands.REDIRECT + " " + shard;
  }
}
