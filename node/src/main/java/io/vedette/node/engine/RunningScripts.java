package io.vedette.node.engine;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;

/**
 * Lets {@link ScriptScheduler} inspect and control the running script. Confined to the shard's
 * thread.
 */
public interface RunningScripts {
  /** Has something done now and then while a script runs long: it may pause the script. */
  void onInterval(Runnable action);

  /** Whether the running script has taken so long that others are to be refused. */
  boolean isBusy();

  /** Why a command may not run while a script is under way; null if it may. */
  String busyRefusal(CommandSpec spec, CommandBatch batch, int command);

  /** Whether the script or function that a command calls says that it writes nothing. */
  boolean isReadOnlyCall(CommandSpec spec, CommandBatch batch, int command);
}
