package io.vedette.node.subsystem.replication.replica;

import io.vedette.node.engine.execution.ReplicatedCommandExecutor;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.subsystem.replication.common.LocalPersistence;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ReplyVisitor;
import io.vedette.store.command.Session;
import java.nio.charset.StandardCharsets;

/**
 * Applies a master's replication stream on a replica. It executes the commands and appends the same
 * bytes to the local log, so offsets match the master's and chained replicas receive an identical
 * stream.
 *
 * <p>A transaction is buffered until its EXEC arrives, so neither the data nor the offset ever
 * reflects a partial transaction. After a broken link, replication resumes before the buffered
 * bytes.
 */
public final class StreamApplier {
  private static final int MAX_REQUEST_BYTES = 32;
  private static final long NO_CALLBACK_OFFSET = Long.MAX_VALUE;

  /** The result of {@link #takeSaveWantedOffset} when no snapshot was requested. */
  static final long NO_SAVE = -1;

  private final ReplicationLog log;
  private final ReplicatedCommandExecutor executor;
  private final HeldTransaction held = new HeldTransaction();

  /** The database that the commands which {@link #supports} has checked end with. */
  private int checkedDatabase;

  private int database;
  private boolean acknowledgementWanted;
  private boolean ackEachRequested;
  private boolean fsyncWanted;
  private long saveWantedOffset = NO_SAVE;
  private String unsupported;

  private final ReplyVisitor intoLog =
      new ReplyVisitor() {
        @Override
        public void bytes(byte[] bytes, int offset, int length) {
          log.appendRaw(bytes, offset, length);
        }

        @Override
        public void pages(PagedBytes pages, int from, int length) {
          log.appendRaw(pages);
        }
      };

  private long callbackOffset = NO_CALLBACK_OFFSET;
  private Runnable offsetCallback = () -> {};

  public StreamApplier(ReplicationLog log, ReplicatedCommandExecutor executor) {
    this.log = log;
    this.executor = executor;
  }

  /**
   * Applies the commands of a batch; the bytes must continue what was applied before.
   *
   * @return null, or the name of a command that cannot be executed here: it and what follows it
   *     were not applied
   */
  public String apply(CommandBatch batch) {
    unsupported = null;
    executor.beginBatch();
    applyAndHold(batch);
    executor.endBatch();
    return unsupported;
  }

  private void applyAndHold(CommandBatch batch) {
    int first = 0;
    if (!held.isEmpty()) {
      int exec = nextExec(batch, 0);
      if (!supports(batch, 0, exec)) {
        held.clear();
        return;
      }
      if (exec == batch.size()) {
        batch.visit(0, endOf(batch, exec), held);
        return;
      }
      if (batch.wireBytes(exec) == 0) {
        // An inline command has no raw bytes, so the log would lack the end of the transaction.
        unsupported = "inline EXEC";
        held.clear();
        return;
      }
      first = exec + 1;
      held.drainTo(part -> applyPart(part, part.size()));
      applyPart(batch, first);
      if (log.offset() >= callbackOffset) {
        runOffsetCallback();
      }
    }
    int applied = applyWhole(batch, first);
    int complete = endOf(batch, batch.size());
    if (applied < complete && unsupported == null) {
      batch.visit(applied, complete, held);
    }
  }

  /** Returns the position after the first commands of a batch. */
  private static int endOf(CommandBatch batch, int commands) {
    return commands == 0 ? 0 : batch.rawEnd(commands - 1);
  }

  /** Executes and logs the first commands of a batch, which belong to a complete transaction. */
  private void applyPart(CommandBatch batch, int commands) {
    for (int i = 0; i < commands; i++) {
      if (!is(batch, i, 0, "MULTI") && !is(batch, i, 0, "EXEC")) {
        one(batch, i);
      }
    }
    batch.visit(0, endOf(batch, commands), intoLog);
  }

  /**
   * Executes from a command up to an unfinished transaction; returns where the applied bytes end.
   */
  private int applyWhole(CommandBatch batch, int first) {
    int logged = endOf(batch, first);
    int applied = logged;
    int next = first;
    while (next < batch.size()) {
      checkedDatabase = database;
      if (is(batch, next, 0, "MULTI")) {
        int exec = nextExec(batch, next + 1);
        if (!supports(batch, next + 1, exec) || exec == batch.size()) {
          break;
        }
        for (int i = next + 1; i < exec; i++) {
          one(batch, i);
        }
        next = exec + 1;
      } else if (supports(batch, next, next + 1)) {
        one(batch, next++);
      } else {
        break;
      }
      applied = batch.rawEnd(next - 1);
      if (callbackOffset != NO_CALLBACK_OFFSET
          && (batch.hasPages() || log.offset() + applied - logged >= callbackOffset)) {
        batch.visit(logged, applied, intoLog);
        logged = applied;
        if (log.offset() >= callbackOffset) {
          runOffsetCallback();
        }
      }
    }
    if (applied > logged) {
      batch.visit(logged, applied, intoLog);
    }
    return applied;
  }

  /** Returns the index of the first EXEC at or after a command, or the batch's size. */
  private static int nextExec(CommandBatch batch, int from) {
    int exec = from;
    while (exec < batch.size() && !is(batch, exec, 0, "EXEC")) {
      exec++;
    }
    return exec;
  }

  /**
   * Runs an action exactly when the stream reaches an offset, or now if it already has. Replaces
   * any pending action.
   */
  void whenReached(long offset, Runnable action) {
    callbackOffset = offset;
    offsetCallback = action;
    if (log.offset() >= offset) {
      runOffsetCallback();
    }
  }

  /** Cancels the action of {@link #whenReached}. */
  void cancelOffsetCallback() {
    callbackOffset = NO_CALLBACK_OFFSET;
  }

  private void runOffsetCallback() {
    callbackOffset = NO_CALLBACK_OFFSET;
    offsetCallback.run();
  }

  /** Checked before the first command of a transaction runs, because nothing can be undone. */
  private boolean supports(CommandBatch batch, int from, int to) {
    for (int i = from; i < to; i++) {
      boolean isSelect = isSelect(batch, i);
      if (isSelect) {
        checkedDatabase = number(batch, i, 1);
      } else if (isLinkControl(batch, i)) {
        continue;
      }
      // Check the database for every write, because a snapshot can select it without a SELECT.
      if (!executor.hasDatabase(checkedDatabase)) {
        unsupported = "SELECT " + checkedDatabase;
        return false;
      }
      if (!isSelect && !executor.supports(batch, i)) {
        unsupported =
            new String(
                batch.bytes(), batch.offset(i, 0), batch.length(i, 0), StandardCharsets.UTF_8);
        return false;
      }
    }
    return true;
  }

  private static boolean isSelect(CommandBatch batch, int command) {
    return is(batch, command, 0, "SELECT") && batch.argumentCount(command) == 2;
  }

  private static boolean isLinkControl(CommandBatch batch, int command) {
    return is(batch, command, 0, "REPLCONF") || is(batch, command, 0, "PING");
  }

  private void one(CommandBatch batch, int command) {
    if (isSelect(batch, command)) {
      database = number(batch, command, 1);
    } else if (is(batch, command, 0, "REPLCONF")) {
      if (batch.argumentCount(command) == 3 && is(batch, command, 1, "GETACK")) {
        boolean fsync = is(batch, command, 2, "FSYNC");
        ackEachRequested |= is(batch, command, 2, "EACH");
        fsyncWanted |= fsync;
        acknowledgementWanted |= !fsync;
        saveWantedOffset = Math.max(saveWantedOffset, saveOffset(batch, command));
      } else if (batch.argumentCount(command) == 3) {
        executor.replconf(batch, command);
      }
    } else if (!is(batch, command, 0, "PING")) {
      executor.execute(batch, command, database);
    }
  }

  private static long saveOffset(CommandBatch batch, int command) {
    int prefixLength = LocalPersistence.SAVE_PREFIX.length();
    if (batch.length(command, 2) <= prefixLength) {
      return NO_SAVE;
    }
    String text = new String(batch.copy(command, 2, MAX_REQUEST_BYTES), StandardCharsets.US_ASCII);
    try {
      return text.startsWith(LocalPersistence.SAVE_PREFIX)
          ? Long.parseLong(text.substring(prefixLength))
          : NO_SAVE;
    } catch (NumberFormatException _) {
      return NO_SAVE;
    }
  }

  private static boolean is(CommandBatch batch, int command, int argument, String upperCase) {
    int length = batch.length(command, argument);
    if (length != upperCase.length()) {
      return false;
    }
    int offset = batch.offset(command, argument);
    for (int i = 0; i < length; i++) {
      int letter = batch.bytes()[offset + i];
      if ((letter >= 'a' && letter <= 'z' ? letter - 32 : letter) != upperCase.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  private static int number(CommandBatch batch, int command, int argument) {
    int value = 0;
    int offset = batch.offset(command, argument);
    for (int i = 0; i < batch.length(command, argument); i++) {
      value = value * 10 + batch.bytes()[offset + i] - '0';
    }
    return value;
  }

  /** Whether the master asked for an acknowledgement since the last call. */
  public boolean takeAcknowledgementWanted() {
    boolean wanted = acknowledgementWanted;
    acknowledgementWanted = false;
    return wanted;
  }

  /** Returns and clears the master's request to acknowledge each batch. */
  boolean takeAckEachRequested() {
    boolean wanted = ackEachRequested;
    ackEachRequested = false;
    return wanted;
  }

  /** Returns and clears the master's request to fsync and then acknowledge. */
  boolean takeFsyncWanted() {
    boolean wanted = fsyncWanted;
    fsyncWanted = false;
    return wanted;
  }

  /** Returns and clears the offset up to which the master has requested a snapshot. */
  long takeSaveWantedOffset() {
    long offset = saveWantedOffset;
    saveWantedOffset = NO_SAVE;
    return offset;
  }

  /** Sets the session of the master that sends the stream; null for none. */
  void from(Session master) {
    executor.setMaster(master);
  }

  /** The database that the stream has selected. */
  public int database() {
    return database;
  }

  /** Drops a partial transaction when the link ends. It is resent, or was never committed. */
  public void dropUnfinished() {
    held.clear();
  }

  /** Resets the state after a snapshot load, with the stream's selected database. */
  public void restart(int selectedDatabase) {
    dropUnfinished();
    database = selectedDatabase;
  }
}
