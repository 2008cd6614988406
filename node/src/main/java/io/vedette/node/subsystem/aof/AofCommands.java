package io.vedette.node.subsystem.aof;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;

/** Implements BGREWRITEAOF. */
public final class AofCommands {
  private final AppendOnlyFile aof;

  private AofCommands(AppendOnlyFile aof) {
    this.aof = aof;
  }

  public static void register(Commands commands, AppendOnlyFile aof) {
    commands.register("bgrewriteaof", new AofCommands(aof)::rewrite);
  }

  private void rewrite(Execution x) {
    if (!aof.isEnabled()) {
      throw new CommandError(
          "ERR There is no append only file to rewrite; enable it with CONFIG SET appendonly yes");
    }
    // The base that is written at startup does not count as a rewrite; a request waits for it.
    if (aof.isRewriting()) {
      throw new CommandError("ERR Background append only file rewriting already in progress");
    }
    x.reply()
        .simple(
            aof.requestRewrite()
                ? "Background append only file rewriting started"
                : "Background append only file rewriting scheduled");
  }
}
