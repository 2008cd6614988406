package io.vedette.node.proxy.upstream.codec;

import io.vedette.protocol.resp.ProxyCommands;

/** Builds the proxy's own errors about a shard. */
public final class UpstreamErrors {
  public static final String ABANDONED =
      "UNBLOCKED The client disconnected: the command was not executed.";

  private UpstreamErrors() {}

  /** Returns the error of an EXEC that was refused with the given error. */
  public static String execRefused(String error) {
    return "EXECABORT Transaction discarded because of: " + error;
  }

  public static String unknownOutcome(String shard) {
    return "UNKNOWN The master of "
        + shard
        + " failed while this write was in flight: it may or may not have been executed.";
  }

  public static String unknownAfterMigration(String shard) {
    return "UNKNOWN The master of "
        + shard
        + " failed during a slot migration: this write may or may not have been executed.";
  }

  public static String readBeforeUnknownWrite(String shard, boolean isMigrating) {
    return "UNKNOWN The master of "
        + shard
        + (isMigrating ? " failed during a slot migration" : " failed")
        + ": this read was not repeated, because it might see a later write of its pipeline.";
  }

  public static String lostWhileWaiting(String shard) {
    return "UNBLOCKED The connection to the master of "
        + shard
        + " was lost while the command was blocked: it may or may not have been executed.";
  }

  public static String parkedTooLong(String shard, long timeoutMs) {
    return "MASTERDOWN The master of "
        + shard
        + " could not be reached for "
        + timeoutMs
        + " ms: the command was not executed.";
  }

  public static String lockedTooLong(String shard, long timeoutMs) {
    return ProxyCommands.AGAIN
        + " A cross-shard transaction has locked a key on "
        + shard
        + " for "
        + timeoutMs
        + " ms: the command was not executed.";
  }

  public static String parkingFull(String shard, long bytes) {
    return "MASTERDOWN The master of "
        + shard
        + " cannot be reached and the queue is full ("
        + bytes
        + " bytes of commands): the command was not executed.";
  }
}
