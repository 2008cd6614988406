package io.vedette.node.proxy.upstream.queue;

import java.util.Locale;

/** Why the proxy answers a command with an error of its own. */
public enum CommandFailure {
  UNKNOWN_OUTCOME(
      "UNKNOWN The master of %1$s failed while this write was in flight: it may or may not have been executed."),
  UNKNOWN_AFTER_MIGRATION(
      "UNKNOWN The master of %1$s failed during a slot migration: this write may or may not have been executed."),
  READ_BEFORE_UNKNOWN_WRITE(
      "UNKNOWN The master of %1$s failed: this read was not repeated, because it might see a later write of"
          + " its pipeline."),
  READ_BEFORE_MIGRATED_WRITE(
      "UNKNOWN The master of %1$s failed during a slot migration: this read was not repeated, because it"
          + " might see a later write of its pipeline."),
  BUSY_SCRIPT(
      "UNKNOWN The master of %1$s failed or was replaced while this script was busy: it was not"
          + " resent, and may or may not have been executed. Check it for an endless loop."),
  LOST_WHILE_BLOCKED(
      "UNBLOCKED The connection to the master of %1$s was lost while the command was blocked: it may or may"
          + " not have been executed."),
  ABANDONED("UNBLOCKED The client disconnected: the command was not executed."),
  NO_MASTER(
      "MASTERDOWN The master of %1$s could not be reached for %2$d ms: the command was not executed."),
  BUFFER_FULL(
      "MASTERDOWN The master of %1$s cannot be reached and the queue is full (%3$d bytes of commands): the"
          + " command was not executed."),
  SHARD_REMOVED("MASTERDOWN %1$s is no longer part of the database."),
  FUNCTION_REPLACED(
      "TRYAGAIN The function was replaced during this pipeline and now needs other shards: the command was not executed."),
  LOCKED_TOO_LONG(
      "TRYAGAIN A cross-shard transaction has locked a key on %1$s for %2$d ms: the command was not executed.");

  private final String format;

  CommandFailure(String format) {
    this.format = format;
  }

  String error(String shard, FailoverBufferLimit limit) {
    return String.format(Locale.ROOT, format, shard, limit.timeoutMs(), limit.bytes());
  }

  /** Returns the failure of a command that may or may not have been executed. */
  public static CommandFailure unknownOutcomeOf(PendingCommand command) {
    return command.mayWaitForKeys() ? LOST_WHILE_BLOCKED : UNKNOWN_OUTCOME;
  }
}
