package io.vedette.node.subsystem.script;

import io.vedette.node.engine.admission.CopyState;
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

  /** Whether it has published a message, which a second run would publish again. */
  boolean hasPublished;

  /** The last error with which the shard copy refused a command of the script, or null. */
  String refusal;

  /** Whether the next TIME command must read the clock again. */
  boolean timeMoved;

  /** Whether the script has been asked to stop. */
  boolean killed;

  /** Resets the state for a new call. */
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

  /** Whether the script has the {@code allow-oom} flag. */
  boolean mayExceedMemory() {
    return exceedsMemory;
  }
}
