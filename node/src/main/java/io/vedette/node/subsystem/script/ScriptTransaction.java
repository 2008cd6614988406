package io.vedette.node.subsystem.script;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.admission.CopyState;
import io.vedette.node.engine.execution.CommandInvoker;
import io.vedette.node.engine.propagation.PartialWriteError;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.stats.CopyStats;
import io.vedette.node.subsystem.transaction.isolation.KeyAccessGuard;
import io.vedette.node.subsystem.transaction.isolation.SpeculativeExecution;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.scripts.CachedScript;
import io.vedette.store.script.ScriptReplication;

/**
 * Executes a script's commands like a client's, and replicates their effects as one transaction.
 */
public final class ScriptTransaction implements ScriptPort {
  private final CommandInvoker calls;
  private final WriteStream stream;
  private final CopyStats stats;
  private final CopyState copy;

  private final SpeculativeExecution speculation;
  private final KeyAccessGuard guard;

  /** The savepoint at the start of the current script. */
  private SpeculativeExecution.Mark before;

  public ScriptTransaction(
      ShardCopyContext of,
      WriteStream stream,
      CommandInvoker calls,
      SpeculativeExecution speculation,
      KeyAccessGuard guard) {
    this.speculation = speculation;
    this.guard = guard;
    this.calls = calls;
    this.copy = of.state();
    this.stream = stream;
    this.stats = of.stats();
  }

  /**
   * Whether the script opens its own transaction. False inside MULTI, where one is already open.
   */
  private static boolean isOutermost(Execution caller) {
    return caller.mayBlock();
  }

  @Override
  public void feedMonitors(Execution caller) {
    calls.monitorCaller(caller);
  }

  @Override
  public void begin(Execution caller) {
    if (isOutermost(caller)) {
      stream.beginTransaction();
      speculation.begin(caller.session());
      before = speculation.start();
    } else {
      before = speculation.mark();
    }
  }

  @Override
  public void call(
      Execution x,
      Session session,
      CommandBatch batch,
      CommandSpec spec,
      long nowMs,
      boolean replicates) {
    calls.call(x, session, batch, 0, spec, nowMs, replicates);
  }

  @Override
  public boolean keepsEffects() {
    return stream.log().keepsWrites();
  }

  @Override
  public boolean hasKeysOf(CommandSpec spec, CommandBatch batch) {
    return guard.hasKeysOf(spec, batch, 0);
  }

  @Override
  public void undo() {
    speculation.rollBack(before);
  }

  @Override
  public CommandError end(Execution caller) {
    if (!isOutermost(caller)) {
      return null;
    }
    long before = stream.offset();
    CommandError failure = speculation.end(caller.session());
    try {
      stream.endTransaction();
    } catch (RuntimeException | VirtualMachineError e) {
      throw PartialWriteError.of(caller.spec().name(), e);
    }
    if (stream.offset() != before) {
      caller.session().lastWriteOffset(stream.offset());
    }
    return failure;
  }

  @Override
  public void onScriptCached(CachedScript script) {
    tell(ScriptReplication.of(script));
  }

  @Override
  public void checkMayFlush(Session client) {
    Refusal refusal =
        stream.isReplica() && client.kind() != ClientKind.MASTER ? copy.writeRefusal(client) : null;
    if (refusal != null && refusal.is(ErrorCode.READONLY_SITE)) {
      throw new CommandError(refusal);
    }
  }

  @Override
  public void onScriptsFlushed() {
    tell(ScriptReplication.FORGOTTEN);
  }

  /**
   * Appends a script cache update to the replication stream, unless the master is fenced. A write
   * pause does not prevent this, because no key changes.
   */
  private void tell(byte[] scriptUpdate) {
    if (!stream.isReplica() && copy.publishRefusal() == null) {
      stream.log().appendRaw(scriptUpdate, 0, scriptUpdate.length);
    }
  }

  @Override
  public void rejected(CommandSpec spec, Refusal refusal) {
    stats.rejected(spec, refusal);
  }

  @Override
  public void failed(CommandSpec spec, String error, boolean counted) {
    if (counted) {
      stats.recordNestedFailure(spec);
    } else {
      stats.failed(spec, error);
    }
  }
}
