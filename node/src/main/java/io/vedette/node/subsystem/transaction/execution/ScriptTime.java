package io.vedette.node.subsystem.transaction.execution;

import io.vedette.node.subsystem.transaction.isolation.TransactionCommand;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.command.CommandSpec;

/**
 * Detects that a script may have read a timestamp that is later than its own {@code TIME}. That
 * time is constant within a script, and another client can write an undeclared key until the script
 * locks it.
 */
final class ScriptTime {
  /** A shorter reply, such as a status, a null or a small count, cannot hold a Unix time. */
  private static final int MIN_TIMESTAMP_REPLY_BYTES = 10;

  private static final long NOT_READ = Long.MAX_VALUE;

  private final TransactionSteps steps;
  private final Branches branches;
  private final TransactionFiber fiber;

  /** How often the fiber had paused when the running script first called TIME. */
  private long pausesAtRead = NOT_READ;

  private boolean isStale;

  ScriptTime(TransactionSteps steps, Branches branches, TransactionFiber fiber) {
    this.steps = steps;
    this.branches = branches;
    this.fiber = fiber;
  }

  /** Begins a run of all steps of the transaction. */
  void beginRun() {
    isStale = false;
    branches.markHeldLocks();
  }

  void beginScript() {
    pausesAtRead = NOT_READ;
  }

  void onTimeRead() {
    if (pausesAtRead == NOT_READ) {
      pausesAtRead = fiber.pauseCount();
      branches.markHeldLocks();
    }
  }

  /** Notes a command that may move a newer value into a key that was locked in time. */
  void onSubmitted(TransactionCommand command) {
    if (pausesAtRead != NOT_READ
        && command.spec().isWrite()
        && command.keys().size() > 1
        && !CommandSplitter.isSplittable(command)) {
      isStale |= usesLaterLock(command);
    }
  }

  /** Notes a reply that the script uses. */
  void onReply(TransactionCommand command, byte[] reply) {
    // Without a pause, no other client has run since TIME.
    if (fiber.pauseCount() > pausesAtRead && mayRevealTimestamp(command.spec(), reply)) {
      isStale |= usesLaterLock(command);
    }
  }

  /** Even a count or a rank reveals how scores and entry IDs compare with the script's time. */
  private static boolean mayRevealTimestamp(CommandSpec spec, byte[] reply) {
    return reply.length >= MIN_TIMESTAMP_REPLY_BYTES
        || spec.has(CommandCategory.SORTEDSET)
        || spec.has(CommandCategory.STREAM);
  }

  private boolean usesLaterLock(TransactionCommand command) {
    if (command.spec().isForAllKeys() || command.spec().hasUndeclaredKeys()) {
      return branches.any(Branch::hasLockedSinceMark);
    }
    for (String key : command.keys()) {
      String owner = steps.ownerOf(key);
      if (branches.any(branch -> branch.shard.equals(owner) && !branch.wasLockedAtMark(key))) {
        return true;
      }
    }
    return false;
  }

  /** Whether the steps must run again. */
  boolean isStale() {
    return isStale;
  }
}
