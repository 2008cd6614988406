package io.vedette.node.subsystem.recovery;

import io.vedette.protocol.rdb.FunctionPayload;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.keyspace.scripts.FunctionLibraries;
import io.vedette.store.script.LibraryHeader;
import java.util.List;

/**
 * Replays FUNCTION commands from a data file. It stores only the source code, which was validated
 * when first loaded and is compiled again on first use.
 */
final class LibraryCommands {
  private LibraryCommands() {}

  /** Registers the FUNCTION subcommands that can appear in a data file. */
  static void register(Commands commands) {
    commands
        .register("function|load", LibraryCommands::load)
        .register(
            "function|delete",
            x -> {
              libraries(x).remove(x.text(2));
              x.reply().ok();
            })
        .register(
            "function|flush",
            x -> {
              libraries(x).clear();
              x.reply().ok();
            })
        .register("function|restore", LibraryCommands::restore);
  }

  private static FunctionLibraries libraries(Execution x) {
    return x.keyspace().libraries();
  }

  private static void load(Execution x) {
    byte[] source = x.copy(x.argumentCount() - 1);
    libraries(x).put(LibraryHeader.of(source).name(), source);
    x.reply().ok();
  }

  private static void restore(Execution x) {
    List<byte[]> sources;
    try {
      sources = FunctionPayload.read(x.bytes(), x.offset(2), x.length(2));
    } catch (RdbException e) {
      throw new CommandError("ERR " + e.getMessage());
    }
    if (x.argumentCount() > 3 && x.is(3, "FLUSH")) {
      libraries(x).clear();
    }
    for (byte[] source : sources) {
      libraries(x).put(LibraryHeader.of(source).name(), source);
    }
    x.reply().ok();
  }
}
