package io.vedette.node.subsystem.script;

import io.vedette.node.engine.CopyState;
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

  /** What the script sees of replies, 2 or 3. */
  int protocol;

  /** Where its writes go. */
  int replicationFlags;

  /** Whether it has written, so that nothing may stop it any more. */
  boolean hasWritten;

  /** Whether it has published a message, which a second run would publish again. */
  boolean hasPublished;

  /** The last error with which the shard copy refused a command of the script, or null. */
  String refusal;

  /** Whether the clock is to be read again for the next TIME. */
  boolean timeMoved;

  /** Whether the script has been asked to stop. */
  boolean killed;

  /** A script begins, which may be called so that it cannot write. */
  void begin(Execution by, ScriptRunner.Callee called, boolean cannotWrite) {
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
  }

  boolean isRunning() {
    return caller != null;
  }

  /** The command that called it; null if none runs. */
  Execution caller() {
    return caller;
  }

  /** The digest of a script, the name of a function. */
  String name() {
    return callee.name();
  }

  boolean isEval() {
    return callee.isEval();
  }

  /**
   * Returns the error with which the copy refuses a write of this caller's script, or null. A
   * proxy's script and a transaction have already been admitted as a whole.
   */
  static String writeRefusal(CopyState copy, Execution caller) {
    Session client = caller.session();
    return caller.mayBlock() && client.proxy() == null
        ? copy.writeRefusal(client)
        : copy.admittedWriteRefusal(client);
  }

  boolean isReadOnly() {
    return readOnly;
  }

  /** Whether it may call commands that need memory where there is none. */
  boolean mayExceedMemory() {
    return exceedsMemory;
  }
}
