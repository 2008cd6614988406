package io.vedette.node.subsystem.script;

import io.vedette.lua.LuaEnvironment;
import io.vedette.node.engine.admission.CopyState;
import io.vedette.node.subsystem.transaction.isolation.ScriptHost;
import io.vedette.protocol.resp.Refusal;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import io.vedette.store.script.ScriptFlag;
import java.util.Set;

/**
 * The state of the current or last script call: its caller and its restrictions. Each shard copy
 * reuses one instance.
 */
final class ScriptRun {
  /** The replication flags of {@code redis.set_repl}. */
  static final int REPL_AOF = 1;

  static final int REPL_REPLICA = 2;
  static final int REPL_ALL = REPL_AOF | REPL_REPLICA;

  private Execution caller;
  private ScriptRunner.Callee callee;
  private boolean readOnly;
  private boolean exceedsMemory;

  /** The RESP version of the replies that the script receives. */
  int protocol;

  /** The propagation targets set with {@code redis.set_repl}. */
  int replicationFlags;

  /** Whether the script has written, so that it can no longer be killed. */
  boolean hasWritten;

  /** Whether the script has published a message, which a second run would publish again. */
  boolean hasPublished;

  /** The last error with which the shard copy refused a command of the script, or null. */
  Refusal refusal;

  /** Whether the next TIME command must read the clock again. */
  boolean timeMoved;

  /** Whether the script has been asked to stop. */
  boolean killed;

  /** The cross-shard transaction in which the script runs; null if there is none. */
  ScriptHost host;

  /** Null unless there is a {@link #host}. */
  CallLog log;

  /** The environment in which the script runs. */
  LuaEnvironment world;

  /** Resets the state for a new call. */
  void begin(
      Execution by, ScriptRunner.Callee called, boolean cannotWrite, ScriptHost transaction) {
    host = transaction;
    log = transaction == null ? null : new CallLog(by.session().db());
    Set<ScriptFlag> flags = called.flags();
    caller = by;
    callee = called;
    readOnly = cannotWrite || flags != null && flags.contains(ScriptFlag.NO_WRITES);
    exceedsMemory = flags != null && flags.contains(ScriptFlag.ALLOW_OOM);
    protocol = 2;
    replicationFlags = REPL_ALL;
    hasWritten = false;
    hasPublished = false;
    refusal = null;
    timeMoved = false;
    killed = false;
  }

  void end() {
    caller = null;
    host = null;
    log = null;
  }

  /** Ends the call for now, and returns the action that continues it. */
  Runnable suspend() {
    ScriptRun saved = new ScriptRun();
    saved.copy(this);
    end();
    return () -> copy(saved);
  }

  private void copy(ScriptRun from) {
    caller = from.caller;
    callee = from.callee;
    readOnly = from.readOnly;
    exceedsMemory = from.exceedsMemory;
    protocol = from.protocol;
    replicationFlags = from.replicationFlags;
    hasWritten = from.hasWritten;
    hasPublished = from.hasPublished;
    refusal = from.refusal;
    timeMoved = from.timeMoved;
    killed = from.killed;
    host = from.host;
    log = from.log;
    world = from.world;
  }

  ScriptRunner.Callee callee() {
    return callee;
  }

  boolean isRunning() {
    return caller != null;
  }

  /** Returns the calling command; null if no script is running. */
  Execution caller() {
    return caller;
  }

  /** Returns the script's digest or the function's name. */
  String name() {
    return callee.name();
  }

  boolean isEval() {
    return callee.isEval();
  }

  /**
   * Returns the error with which the copy refuses a write of this caller's script, or null. A
   * proxy's script and a transaction have already been admitted as a whole. A transaction that has
   * written is never refused, because the copy can lose its lease during an earlier script.
   */
  static Refusal writeRefusal(CopyState copy, Execution caller) {
    if (caller.hasTransactionWritten()) {
      return null;
    }
    Session client = caller.session();
    return caller.mayBlock() && client.proxy() == null
        ? copy.writeRefusal(client)
        : copy.admittedWriteRefusal(client);
  }

  boolean isReadOnly() {
    return readOnly;
  }

  /** Whether the script has the {@code allow-oom} flag. */
  boolean mayExceedMemory() {
    return exceedsMemory;
  }
}
