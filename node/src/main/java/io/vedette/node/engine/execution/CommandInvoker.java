package io.vedette.node.engine.execution;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.TransactionHooks;
import io.vedette.node.engine.propagation.MigrationEffects;
import io.vedette.node.engine.propagation.PartialWriteError;
import io.vedette.node.engine.propagation.WritePropagation;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.engine.reply.Durability;
import io.vedette.node.engine.reply.WriteConfirmation;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.stats.CopyStats;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ErrorReply;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import io.vedette.store.command.Tracker;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.ReplicaExpiry;

/**
 * Executes a command: runs its handler, turns a failure into an error reply, and appends its
 * changes to the replication log. Commands of clients, transactions, unblocked clients and scripts
 * all pass through here. The caller must have checked the preconditions. Confined to the shard's
 * thread.
 */
public final class CommandInvoker {
  /** The error that replaces a reply that is too large. */
  public static final String TOO_LARGE =
      "ERR the command was executed, but its reply exceeds "
          + ReplyBuffer.MAX_REPLY_BYTES
          + " bytes or the available memory";

  /** The clock is read again after a timed command that takes at least this long. */
  private static final long SLOW_NS = 1_000_000;

  private final Keyspace keyspace;
  private final Commands commands;
  private final WriteStream stream;
  private final CopyStats stats;
  private final CommandObserver observer;
  private final ShardClock clock;
  private final WriteConfirmation confirmation;
  private final MigrationEffects leaving;
  private final WritePropagation propagation;
  private final ReplicaExpiry replicaExpiry;
  private final TransactionHooks.Guard guard;

  /** Whether the running command is a write. */
  private boolean writing;

  private boolean wrote;
  private boolean isAborting;

  /** The stream offset up to which replies expose unconfirmed changes. */
  private long shown = Durability.NOTHING;

  CommandInvoker(
      ShardCopyContext copy,
      WriteStream stream,
      CommandObserver observer,
      WriteConfirmation confirmation,
      TransactionHooks transactions) {
    this.keyspace = copy.keyspace();
    this.commands = copy.commands();
    this.stream = stream;
    this.stats = copy.stats();
    this.observer = observer;
    this.clock = copy.clock();
    this.confirmation = confirmation;
    this.leaving = new MigrationEffects(keyspace, commands, stream);
    this.propagation = new WritePropagation(stream, commands, leaving);
    this.replicaExpiry = new ReplicaExpiry(keyspace);
    this.guard = transactions.guard();
  }

  /** Sets the slots that another shard's master is importing from the stream; empty for none. */
  public void leaving(SlotSet slots) {
    leaving.setMigratingSlots(slots);
  }

  /** Returns whether data has changed since the previous call, and clears the flag. */
  public boolean getAndClearDirty() {
    boolean taken = wrote;
    wrote = false;
    return taken;
  }

  /**
   * Returns and resets the stream offset up to which the replies since the previous call expose
   * unconfirmed changes; {@link Durability#NOTHING} if they expose none.
   */
  public long takeExposedOffset() {
    long taken = shown;
    shown = Durability.NOTHING;
    return taken;
  }

  public void shown(long shown) {
    this.shown = shown;
  }

  public void wrote(boolean wrote) {
    this.wrote = wrote;
  }

  public void setAborting(boolean isOn) {
    isAborting = isOn;
  }

  /** Whether an overdue script is being discarded, so that no further command may run. */
  public boolean isAborting() {
    return isAborting;
  }

  public boolean isWriting() {
    return writing;
  }

  /**
   * Executes a command and updates client tracking, statistics and monitors.
   *
   * @param replicates whether its changes are propagated to replicas and the AOF
   */
  public void call(
      Execution x,
      Session session,
      CommandBatch batch,
      int command,
      CommandSpec spec,
      long nowMs,
      boolean replicates) {
    callObserved(x, session, batch, command, spec, nowMs, guard.isNeeded(spec));
    if (replicates) {
      propagateChanges(x);
    } else {
      count(x);
    }
  }

  /** Like {@link #call}, for a transaction that holds the locks and collects the effects itself. */
  public void callInWorkspace(
      Execution x, Session session, CommandBatch batch, CommandSpec spec, long nowMs) {
    callObserved(x, session, batch, 0, spec, nowMs, false);
  }

  private void callObserved(
      Execution x,
      Session session,
      CommandBatch batch,
      int command,
      CommandSpec spec,
      long nowMs,
      boolean isGuarded) {
    boolean timed = observer.shouldTime(spec);
    long startedNs = timed ? clock.monotonicNs() : 0;
    long repliedBytes = x.reply().totalBytes();
    execute(x, session, batch, command, spec, nowMs, isGuarded);
    Tracker tracker = session.client().tracker();
    if (tracker != null) {
      tracker.onExecuted(x);
    }
    boolean waits = x.waiting() != null;
    if (timed && !waits) {
      long tookNs = clock.monotonicNs() - startedNs;
      observer.recordDuration(spec, session, batch, command, nowMs, tookNs);
      observer.recordKeys(x, tookNs, x.reply().totalBytes() - repliedBytes);
      if (tookNs >= SLOW_NS && x.mayBlock()) {
        // Advance the clock after a slow command, so that later TTLs count from the current time.
        // Inside a transaction, time is frozen.
        keyspace.advanceTo(clock.wallMs());
      }
    }
    if (observer.isMonitored()) {
      observer.feedMonitors(spec, session, batch, command, clock.wallMs() * 1000);
    }
    if (!waits) {
      stats.recordCall(spec);
      observer.recordSizes(
          spec, session, batch, command, nowMs, x.reply().totalBytes() - repliedBytes);
      if (observer.countDownToSample()) {
        observer.recordSample(spec, batch, command);
      }
    }
  }

  /**
   * Records the completion of a blocked command.
   *
   * @param tookNs the execution time, without the wait that the client asked for
   */
  void recordUnblocked(Session session, CommandBatch batch, CommandSpec spec, long tookNs) {
    stats.recordBlockedCall(spec, tookNs);
    if (observer.shouldTime(spec)) {
      observer.recordDuration(spec, session, batch, 0, clock.wallMs(), tookNs);
    }
  }

  /** Shows a script's calling command to monitors, ahead of the commands that the script runs. */
  public void monitorCaller(Execution x) {
    if (observer.isMonitored()) {
      observer.feedMonitorsWithCaller(x, clock.wallMs() * 1000);
    }
  }

  /** Runs a command's handler and appends its reply, which may be an error. */
  void execute(
      Execution x, Session session, CommandBatch batch, int command, CommandSpec spec, long nowMs) {
    execute(x, session, batch, command, spec, nowMs, guard.isNeeded(spec));
  }

  private void execute(
      Execution x,
      Session session,
      CommandBatch batch,
      int command,
      CommandSpec spec,
      long nowMs,
      boolean isGuarded) {
    x.begin(batch, command, spec, session, nowMs);
    int before = x.reply().size();
    writing = spec.isWrite();

    if (isGuarded) {
      guard.enter(x);
    }
    boolean isRecorded = writing && leaving.tryRecord(batch, command, spec);
    if (isRecorded) {
      x.markSpansShards();
    }
    boolean isConfirming = confirmation.isOn();
    long exposedByCaller =
        isConfirming ? confirmation.swapExposedOffset(Durability.NOTHING) : Durability.NOTHING;
    try {
      commands.handler(spec).execute(x);
    } catch (ErrorReply e) {
      fail(x, before, e.getMessage());
    } catch (RuntimeException | VirtualMachineError e) {
      fail(x, before, PartialWriteError.answerTo(spec, e));
    }
    writing = false;
    if (isRecorded) {
      leaving.stopRecording();
    }
    if (isGuarded) {
      guard.exit();
    }
    if (isConfirming) {
      recordExposure(x, spec, confirmation.swapExposedOffset(exposedByCaller));
    }
  }

  private void recordExposure(Execution x, CommandSpec spec, long offset) {
    // The reply to a command that changed data is already held like any write's. The internal
    // messages of cross-shard transactions have their own wait for confirmation.
    if (x.changes() == 0 && (spec.touchesData() || !spec.isInternal())) {
      shown = Math.max(shown, spec.has(CommandFlag.PUBLISHES) ? offsetExposedByMessage(x) : offset);
    }
  }

  /** A message follows all earlier writes, and the whole transaction or script that contains it. */
  private long offsetExposedByMessage(Execution x) {
    return x.mayBlock() ? stream.log().dataOffset() : Long.MAX_VALUE;
  }

  /**
   * Returns the offset up to which the timeout of a blocked command exposes changes to its keys.
   */
  long offsetExposedByTimeout(CommandSpec spec, CommandBatch batch) {
    long exposedByCaller = confirmation.swapExposedOffset(Durability.NOTHING);
    for (int key : spec.keysIn(batch, 0, 0)) {
      keyspace
          .listeners()
          .accessListener()
          .onRead(batch.bytes(), batch.offset(0, key), batch.length(0, key));
    }
    return confirmation.swapExposedOffset(exposedByCaller);
  }

  /**
   * Replaces everything written to the reply buffer after position {@code before} with an error.
   */
  void fail(Execution x, int before, String error) {
    ReplyBuffer reply = x.reply();
    reply.truncate(before);
    reply.error(error);
    stats.failed(x.spec(), error);
  }

  /**
   * Counts the changes of the executed command and propagates them to replicas.
   *
   * @return whether it changed data
   */
  boolean propagateChanges(Execution x) {
    boolean changed = count(x);
    if (changed || x.isReplicated() && stream.hasEverHadReplicas()) {
      propagation.append(x);
    }
    return changed;
  }

  /**
   * Runs {@code apply} for an effect that was computed on another shard, then counts and logs it.
   */
  public void applyAndLog(int database, CommandBatch batch, int command, Runnable apply) {
    boolean isRecorded = leaving.tryRecord(batch, command, commands.resolve(batch, command));
    apply.run();
    stats.recordChanges(1);
    int start = batch.rawStart(command);
    stream.append(database, batch.bytes(), start, batch.rawEnd(command) - start);
    if (isRecorded) {
      leaving.stopRecording();
      leaving.appendValues();
    }
  }

  private boolean count(Execution x) {
    if (x.changes() == 0) {
      return false;
    }
    stats.recordChanges(x.changes());
    wrote = true;
    if (stream.isReplica()) {
      for (int key : x.spec().keysIn(x.batch(), x.commandIndex(), 0)) {
        replicaExpiry.onKeyWritten(x.session().db(), x.bytes(), x.offset(key), x.length(key));
      }
    }
    return true;
  }

  /** Returns the expiry of keys that clients wrote to this replica, which no master will delete. */
  public ReplicaExpiry replicaExpiry() {
    return replicaExpiry;
  }
}
