package io.vedette.node.engine.dispatch;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Refusal;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Lets {@link ScriptScheduler} inspect and control the running script. Confined to the shard's
 * thread.
 */
public interface RunningScripts {
  /** Sets an action that runs periodically during a long script and may pause it. */
  void onInterval(Runnable action);

  /** Returns whether the running script has exceeded {@code busy-reply-threshold}. */
  boolean isBusy();

  /** Returns whether the running script waits for memory, and so has nothing to do when resumed. */
  boolean isSuspended();

  /**
   * Describes the script if it has exceeded {@code script-timeout-ms} or its memory, and cannot be
   * killed.
   */
  Optional<String> overdueScript();

  /** Describes the script if it has been running for seconds. */
  Optional<String> longScript();

  /** Returns the running script's SHA or function name. */
  String scriptName();

  /** Refuses further calls of these scripts and functions, and of no others. */
  void setRefused(Set<String> names);

  /** Sets the check for a replica that may take over from a script without memory. */
  void setSuccessorCheck(BooleanSupplier check);

  /** Ends the running script by throwing. Only the action of {@link #onInterval} may call it. */
  void abort();

  /** Returns the error for a command during a script; null if the command may run. */
  Refusal busyRefusal(CommandSpec spec, CommandBatch batch, int command);

  /** Returns whether the called script or function is declared as read-only. */
  boolean isReadOnlyCall(CommandSpec spec, CommandBatch batch, int command);
}
