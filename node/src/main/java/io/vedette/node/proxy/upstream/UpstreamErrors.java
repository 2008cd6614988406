package io.vedette.node.proxy.upstream;

import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.UndeclaredKeysError;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Recognizes the shard errors that the proxy handles itself, and builds the proxy's own errors
 * about a shard.
 */
final class UpstreamErrors {
  static final String ABANDONED =
      "UNBLOCKED The client disconnected: the command was not executed.";

  private static final byte[][] REFUSALS = {
    word("READONLY"), word("LOADING"), word("MASTERDOWN"), word(ProxyCommands.STALE_PROXY)
  };
  private static final byte[] ELSEWHERE = word("-" + ProxyCommands.ELSEWHERE + " ");
  private static final byte[] LOCKED = word("-" + ProxyCommands.LOCKED);
  private static final byte[] BUSY = word("-BUSY ");
  private static final byte[] NO_REPLICAS = word("-NOREPLICAS ");
  private static final byte[] UNBLOCKED = word("-UNBLOCKED");

  /**
   * Begins "The command was executed, but ..." and "The cross-shard command may or may not ...".
   */
  private static final byte[] UNCONFIRMED = word("-UNKNOWN The c");

  private static final byte[] EXEC_ABORT = word("-EXECABORT");

  /** Begins the error of an EXEC that was refused itself; the refusal follows. */
  private static final byte[] EXEC_REFUSED = word("-" + execRefused(""));

  private UpstreamErrors() {}

  /** Whether the error says that the command was surely not executed, and may be later. */
  static boolean isRefusal(byte[] bytes, int from, int to) {
    int code =
        from + (ReplyBytes.startsWith(EXEC_REFUSED, bytes, from, to) ? EXEC_REFUSED.length : 1);
    for (byte[] word : REFUSALS) {
      if (ReplyBytes.startsWith(word, bytes, code, to)) {
        return true;
      }
    }
    return false;
  }

  /** Whether the error says that scripts need keys of other shards; nothing was executed. */
  static boolean isElsewhere(byte[] bytes, int from, int to) {
    return ReplyBytes.startsWith(ELSEWHERE, bytes, from, to);
  }

  /** Whether the error says that a transaction locks the keys; nothing was executed. */
  static boolean isLocked(byte[] bytes, int from, int to) {
    return ReplyBytes.startsWith(LOCKED, bytes, from, to);
  }

  /** Returns the keys in such an error; none if the command needs the whole shard. */
  static List<byte[]> lockedKeys(byte[] bytes, int from, int to) {
    return bytes[from + LOCKED.length] == ' ' ? UndeclaredKeysError.in(bytes, from, to) : List.of();
  }

  /** Whether the error says that a command waits for keys no longer. */
  static boolean isUnblocked(byte[] bytes, int from, int to) {
    return ReplyBytes.startsWith(UNBLOCKED, bytes, from, to);
  }

  /** Whether the error says that a script runs. */
  static boolean isBusy(byte[] bytes, int from, int to) {
    return ReplyBytes.startsWith(BUSY, bytes, from, to);
  }

  /** Whether the error says that too few replicas are available; nothing was executed. */
  static boolean isNoReplicas(byte[] bytes, int from, int to) {
    return ReplyBytes.startsWith(NO_REPLICAS, bytes, from, to);
  }

  /**
   * Whether the master has executed a command but cannot confirm that its writes will survive. A
   * script can return the same text, so this applies only to replies of internal commands.
   */
  static boolean isUnconfirmed(byte[] bytes, int from, int to) {
    return ReplyBytes.startsWith(UNCONFIRMED, bytes, from, to);
  }

  static boolean isExecAbort(byte[] bytes, int from, int to) {
    return ReplyBytes.startsWith(EXEC_ABORT, bytes, from, to);
  }

  /** Returns the error of an EXEC that was refused with the given error. */
  static String execRefused(String error) {
    return "EXECABORT Transaction discarded because of: " + error;
  }

  static String unknownFate(String shard) {
    return "UNKNOWN The master of "
        + shard
        + " failed while this write was in flight: it may or may not have been executed.";
  }

  static String unknownAfterMigration(String shard) {
    return "UNKNOWN The master of "
        + shard
        + " failed during a slot migration: this write may or may not have been executed.";
  }

  static String readBeforeUnknownWrite(String shard, boolean isMigrating) {
    return "UNKNOWN The master of "
        + shard
        + (isMigrating ? " failed during a slot migration" : " failed")
        + ": this read was not repeated, because it might see a later write of its pipeline.";
  }

  static String lostWhileWaiting(String shard) {
    return "UNBLOCKED The connection to the master of "
        + shard
        + " was lost while the command was blocked: it may or may not have been executed.";
  }

  static String parkedTooLong(String shard, long timeoutMs) {
    return "MASTERDOWN The master of "
        + shard
        + " could not be reached for "
        + timeoutMs
        + " ms: the command was not executed.";
  }

  static String lockedTooLong(String shard, long timeoutMs) {
    return ProxyCommands.AGAIN
        + " A cross-shard transaction has locked a key on "
        + shard
        + " for "
        + timeoutMs
        + " ms: the command was not executed.";
  }

  static String parkingFull(String shard, long bytes) {
    return "MASTERDOWN The master of "
        + shard
        + " cannot be reached and the queue is full ("
        + bytes
        + " bytes of commands): the command was not executed.";
  }

  private static byte[] word(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
