package io.vedette.node.subsystem.script;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProxyCommands;

/**
 * A command that may run a script, without the wrapper {@link ProxyCommands#FOR}.
 *
 * @param script its first argument: a source, a SHA or a function name
 */
record ScriptCommand(CommandSpec spec, byte[] script) {
  private static final int WRAPPED_COMMAND_INDEX = 4;

  /** Returns null if the command is unknown or has no argument. */
  static ScriptCommand of(CommandTable table, CommandSpec spec, CommandBatch batch, int command) {
    int at = spec.isInternal() ? WRAPPED_COMMAND_INDEX : 0;
    if (at + 1 >= batch.argumentCount(command)) {
      return null;
    }
    CommandSpec called =
        at == 0
            ? spec
            : table.find(batch.bytes(), batch.offset(command, at), batch.length(command, at));
    return called == null
        ? null
        : new ScriptCommand(called, batch.copy(command, at + 1, Integer.MAX_VALUE));
  }
}
