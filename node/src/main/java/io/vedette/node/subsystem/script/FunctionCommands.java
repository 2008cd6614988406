package io.vedette.node.subsystem.script;

import io.vedette.lua.runtime.LuaTable;
import io.vedette.protocol.rdb.DumpPayload;
import io.vedette.protocol.rdb.FunctionPayload;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.runtime.glob.Glob;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Effects;
import io.vedette.store.command.Execution;
import io.vedette.store.command.HelpText;
import io.vedette.store.command.WorkingMemory;
import io.vedette.store.script.ScriptHelp;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;

/** Implements FCALL and FUNCTION. Confined to the shard's thread. */
final class FunctionCommands {
  private final ScriptRunner runner;
  private final FunctionRegistry functions;
  private final ScriptPort port;
  private final FunctionReporter reporter;

  FunctionCommands(
      ScriptRunner runner, FunctionRegistry functions, ScriptPort port, FunctionReporter reporter) {
    this.runner = runner;
    this.functions = functions;
    this.port = port;
    this.reporter = reporter;
  }

  void register(Commands commands) {
    commands
        .register("fcall", x -> call(x, false))
        .register("fcall_ro", x -> call(x, true))
        .register("function|load", this::load)
        .register("function|delete", this::delete)
        .register("function|flush", this::flush)
        .register("function|list", this::list)
        .register("function|dump", this::dump)
        .register("function|restore", this::restore)
        .register("function|help", HelpText.handler(ScriptHelp.FUNCTION.toArray(String[]::new)));
  }

  private void call(Execution x, boolean readOnly) {
    port.feedMonitors(x);
    FunctionLibrary.Function function = functions.find(x.bytes(), x.offset(1), x.length(1));
    if (function == null) {
      throw new CommandError("ERR Function not found");
    }
    if (x.mayBlock() && x.session().proxy() != null && !runner.isInTransaction()) {
      reporter.checkCall(x.session().proxy(), function.name());
    }
    if (!Decimal.isLong(x.bytes(), x.offset(2), x.length(2))) {
      throw new CommandError("ERR Bad number of keys provided");
    }
    int keysEnd = ScriptRunner.keysEnd(x);
    Object[] keys = ScriptRunner.keys(x, keysEnd);
    Object[] arguments = ScriptRunner.arguments(x, keysEnd);
    Object[] tables = {LuaTable.ofList(keys), LuaTable.ofList(arguments)};
    if (runner.isInTransaction()) {
      functions.callExclusively(
          function, own -> runner.call(x, own, readOnly, functions.world(), tables));
    } else {
      runner.call(x, function, readOnly, functions.world(), tables);
    }
  }

  private void load(Execution x) {
    boolean replace = false;
    int last = x.argumentCount() - 1;
    for (int i = 2; i < last; i++) {
      if (!x.is(i, "REPLACE")) {
        throw new CommandError("ERR Unknown option given: " + x.text(i));
      }
      replace = true;
    }
    String name = functions.load(x.copy(last), replace || isReplicated(x));
    onChanged(x);
    x.reply().bulk(name);
  }

  /**
   * Whether the command comes from the master, in which case it implies REPLACE. It has succeeded
   * there, so a library of the same name is obsolete. Earlier releases overwrite a library that
   * they cannot compile, even without REPLACE.
   */
  private static boolean isReplicated(Execution x) {
    return x.session().kind() == ClientKind.MASTER;
  }

  private void onChanged(Execution x) {
    x.markChanged();
    reporter.reportChanges();
  }

  private void delete(Execution x) {
    if (!functions.delete(x.text(2))) {
      throw new CommandError("ERR Library not found");
    }
    onChanged(x);
    x.reply().ok();
  }

  private void flush(Execution x) {
    if (x.argumentCount() > 3) {
      throw CommandError.subcommandSyntax(x);
    }
    if (x.argumentCount() == 3 && !x.is(2, "SYNC") && !x.is(2, "ASYNC")) {
      throw new CommandError("ERR FUNCTION FLUSH only supports SYNC|ASYNC option");
    }
    functions.clear();
    onChanged(x);
    x.reply().ok();
  }

  private void list(Execution x) {
    boolean withCode = false;
    int pattern = 0;
    for (int i = 2; i < x.argumentCount(); i++) {
      if (!withCode && x.is(i, "WITHCODE")) {
        withCode = true;
      } else if (pattern == 0 && x.is(i, "LIBRARYNAME")) {
        if (i == x.argumentCount() - 1) {
          throw new CommandError("ERR library name argument was not given");
        }
        pattern = ++i;
      } else {
        throw new CommandError("ERR Unknown argument " + x.text(i));
      }
    }
    byte[] wanted = pattern == 0 ? null : x.copy(pattern);
    List<FunctionLibrary> shown =
        functions.libraries().stream()
            .filter(library -> wanted == null || matches(wanted, library.name()))
            .toList();
    x.reply().array(shown.size());
    for (FunctionLibrary library : shown) {
      show(x.reply(), library, withCode);
    }
  }

  private static boolean matches(byte[] pattern, String name) {
    byte[] bytes = name.getBytes(StandardCharsets.ISO_8859_1);
    return Glob.matches(pattern, 0, pattern.length, bytes, 0, bytes.length, true);
  }

  private static void show(ReplyBuffer reply, FunctionLibrary library, boolean withCode) {
    reply.map(withCode ? 4 : 3);
    reply.bulk("library_name");
    reply.bulk(library.name());
    reply.bulk("engine");
    reply.bulk("LUA");
    reply.bulk("functions");
    Collection<FunctionLibrary.Function> all = library.functions().values();
    reply.array(all.size());
    for (FunctionLibrary.Function function : all) {
      reply.map(3);
      reply.bulk("name");
      reply.bulk(function.name());
      reply.bulk("description");
      if (function.description() == null) {
        reply.nullBulk();
      } else {
        reply.bulk(function.description());
      }
      reply.bulk("flags");
      reply.set(function.flags().size());
      function.flags().forEach(flag -> reply.simple(flag.text()));
    }
    if (withCode) {
      reply.bulk("library_code");
      reply.bulk(library.source());
    }
  }

  private void dump(Execution x) {
    x.reply().bulk(FunctionPayload.of(functions.sources()));
  }

  private void restore(Execution x) {
    if (x.argumentCount() > 4) {
      throw CommandError.subcommandSyntax(x);
    }
    boolean flush = x.argumentCount() == 4 && x.is(3, "FLUSH");
    boolean replace = x.argumentCount() == 4 && x.is(3, "REPLACE");
    if (x.argumentCount() == 4 && !flush && !replace && !x.is(3, "APPEND")) {
      throw new CommandError(
          "ERR Wrong restore policy given, value should be either FLUSH, APPEND or REPLACE.");
    }
    if (!DumpPayload.isIntact(x.bytes(), x.offset(2), x.length(2))) {
      throw new CommandError("ERR DUMP payload version or checksum are wrong");
    }
    List<byte[]> sources;
    try {
      sources =
          FunctionPayload.read(x.bytes(), x.offset(2), x.length(2), new WorkingMemory(x)::add);
    } catch (RdbException e) {
      throw new CommandError("ERR " + e.getMessage());
    }
    functions.restore(sources, flush, replace || isReplicated(x));
    onChanged(x);
    if (DumpPayload.version(x.bytes(), x.offset(2), x.length(2)) > RdbFormat.WRITTEN_VERSION) {
      // Re-encode the payload for replication, because Redis replicas and earlier releases reject
      // an RDB version that they do not know.
      Effects effects = x.effects().command(x.argumentCount());
      effects.arg(x, 0).arg(x, 1).arg(FunctionPayload.of(sources));
      if (x.argumentCount() == 4) {
        effects.arg(x, 3);
      }
    }
    x.reply().ok();
  }
}
