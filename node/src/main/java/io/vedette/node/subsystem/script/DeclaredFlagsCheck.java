package io.vedette.node.subsystem.script;

import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.ScriptMemoryCheck;
import io.vedette.store.keyspace.scripts.CachedScript;
import io.vedette.store.keyspace.scripts.ScriptCache;
import io.vedette.store.script.ScriptFlag;
import io.vedette.store.script.ScriptHeader;
import java.util.Set;

/**
 * Decides from its declared flags whether a call needs memory. A script without a shebang does not:
 * it is checked at its first write. An unknown or malformed script does not either, and gets its
 * own error when it runs.
 */
record DeclaredFlagsCheck(CommandTable table, ScriptCache cache, FunctionRegistry functions)
    implements ScriptMemoryCheck {
  @Override
  public boolean needsMemory(CommandSpec spec, CommandBatch batch, int command) {
    ScriptCommand call = ScriptCommand.of(table, spec, batch, command);
    if (call == null) {
      return false;
    }
    byte[] script = call.script();
    return switch (call.spec().name()) {
      case "eval", "eval_ro" -> declaresWrites(script);
      case "evalsha", "evalsha_ro" ->
          cache.find(script, 0, script.length) instanceof CachedScript cached
              && declaresWrites(cached.source());
      case "fcall", "fcall_ro" ->
          functions.find(script, 0, script.length) instanceof FunctionLibrary.Function function
              && declaresWrites(function.flags());
      default -> call.spec().has(CommandFlag.DENYOOM);
    };
  }

  private static boolean declaresWrites(byte[] source) {
    try {
      return declaresWrites(ScriptHeader.of(source).flags());
    } catch (CommandError _) {
      return false;
    }
  }

  private static boolean declaresWrites(Set<ScriptFlag> flags) {
    return flags != null
        && !flags.contains(ScriptFlag.NO_WRITES)
        && !flags.contains(ScriptFlag.ALLOW_OOM);
  }
}
