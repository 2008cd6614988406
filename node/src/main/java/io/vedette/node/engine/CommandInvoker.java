package io.vedette.node.engine;

import io.vedette.node.stats.CopyStats;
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
  /** Behind a command that is seen to take so long the clock is read again. */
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
  private final TransactionHooks.Rollback speculation;

  /** Whether the command that runs is a write. */
  private boolean writing;

  private boolean wrote;

  /** Up to where in the stream replies show changes that are not confirmed. */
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
    this.speculation = transactions.rollback();
  }

  /** Says which slots another shard's master copies, reading the stream; empty: none. */
  public void leaving(SlotSet slots) {
    leaving.setMigratingSlots(slots);
  }

  /** Whether data changed since the last call of this. */
  boolean takeWrote() {
    boolean taken = wrote;
    wrote = false;
    return taken;
  }

  /**
   * Up to where in the stream replies since the last call of this show changes that are not
   * confirmed; {@link Durability#NOTHING}: they show none.
   */
  long takeExposedOffset() {
    long taken = shown;
    shown = Durability.NOTHING;
    return taken;
  }

  void shown(long now) {
    shown = now;
  }

  void wrote(boolean now) {
    wrote = now;
  }

  /** Whether a write is being executed. */
  boolean isWriting() {
    return writing;
  }

  /**
   * Executes a command and tells those who observe commands.
   *
   * @param replicates whether replicas and files are to hear of what it changes
   */
  public void call(
      Execution x,
      Session session,
      CommandBatch batch,
      int command,
      CommandSpec spec,
      long nowMs,
      boolean replicates) {
    boolean timed = observer.shouldTime(spec);
    long startedNs = timed ? clock.monotonicNs() : 0;
    execute(x, session, batch, command, spec, nowMs);
    Tracker tracker = session.client().tracker();
    if (tracker != null) {
      tracker.onExecuted(x);
    }
    boolean waits = x.waiting() != null;
    if (timed && !waits) {
      long tookNs = clock.monotonicNs() - startedNs;
      observer.recordDuration(spec, session, batch, command, nowMs, tookNs);
      if (tookNs >= SLOW_NS && x.mayBlock()) {
        // Deadlines of the commands behind it count from now; in a transaction time stands still.
        keyspace.advanceTo(clock.wallMs());
      }
    }
    if (observer.isMonitored()) {
      observer.feedMonitors(spec, session, batch, command, clock.wallMs() * 1000);
    }
    if (!waits) {
      stats.recordCall(spec);
      if (observer.isNextSampled()) {
        observer.recordSample(spec, batch, command);
      }
    }
    if (replicates) {
      propagateChanges(x);
    } else if (count(x)) {
      speculation.tryForward(x);
    }
  }

  /** A command that had to wait is answered; its time is counted from when its client asked. */
  void recordUnblocked(Session session, CommandBatch batch, CommandSpec spec, long tookNs) {
    stats.recordBlockedCall(spec, tookNs);
    if (observer.shouldTime(spec)) {
      observer.recordDuration(spec, session, batch, 0, clock.wallMs(), tookNs);
    }
  }

  /** Shows the command that called a script, which comes before those that the script calls. */
  public void monitorCaller(Execution x) {
    if (observer.isMonitored()) {
      observer.feedMonitorsWithCaller(x, clock.wallMs() * 1000);
    }
  }

  /** Executes a command; there is one reply more then, which may be its failure. */
  void execute(
      Execution x, Session session, CommandBatch batch, int command, CommandSpec spec, long nowMs) {
    x.begin(batch, command, spec, session, nowMs);
    int before = x.reply().size();
    writing = spec.isWrite();
    boolean isGuarded = guard.isNeeded(spec);
    if (isGuarded) {
      guard.enter(session);
    }
    try {
      commands.handler(spec).execute(x);
    } catch (ErrorReply e) {
      fail(x, before, e.getMessage());
    } catch (RuntimeException | VirtualMachineError e) {
      fail(x, before, PartialWriteError.answerTo(spec, e));
    }
    writing = false;
    if (isGuarded) {
      guard.exit();
    }
    // The reply to what changed data waits as a write's anyway.
    if (confirmation.isOn() && spec.touchesData() && x.changes() == 0) {
      shown = Math.max(shown, confirmation.offsetExposedBy(spec, batch, command));
    }
  }

  /** Answers an error in place of what was written since the buffer had the given size. */
  void fail(Execution x, int before, String error) {
    ReplyBuffer reply = x.reply();
    reply.truncate(before);
    reply.error(error);
    stats.failed(x.spec(), error);
  }

  /**
   * Counts what the executed command changed, and has replicas hear of it.
   *
   * @return whether it changed data
   */
  boolean propagateChanges(Execution x) {
    boolean changed = count(x);
    if (changed ? !speculation.tryForward(x) : x.isReplicated() && stream.hasEverHadReplicas()) {
      propagation.append(x);
    }
    return changed;
  }

  /** Counts and logs an effect that was computed on another shard and applied here. */
  void logApplied(int database, CommandBatch batch, int command) {
    stats.recordChanges(1);
    int start = batch.rawStart(command);
    stream.append(database, batch.bytes(), start, batch.rawEnd(command) - start);
    if (leaving.hasImporter()) {
      leaving.explain(database, batch, command, commands.resolve(batch, command));
    }
  }

  private boolean count(Execution x) {
    if (x.changes() == 0) {
      return false;
    }
    stats.recordChanges(x.changes());
    wrote = true;
    if (!stream.isMaster()) {
      for (int key : x.spec().keysIn(x.batch(), x.commandIndex(), 0)) {
        replicaExpiry.onKeyWritten(x.session().db(), x.bytes(), x.offset(key), x.length(key));
      }
    }
    return true;
  }

  /** What clients of a replica wrote, and nobody but this copy will delete. */
  ReplicaExpiry replicaExpiry() {
    return replicaExpiry;
  }
}
