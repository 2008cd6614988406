package io.vedette.store.command;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Refusal;

/** Refuses calls of certain scripts or functions before they are run or queued. */
@FunctionalInterface
public interface ScriptGate {
  ScriptGate OPEN = (_, _, _) -> null;

  /** Returns the error for the command, or null if it may run. */
  Refusal refusal(CommandSpec spec, CommandBatch batch, int command);
}
