package io.vedette.node.subsystem.script;

import io.vedette.node.subsystem.transaction.isolation.TransactionScripts;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import java.nio.charset.StandardCharsets;

/** Implements SCRIPT KILL, FUNCTION KILL and FUNCTION STATS for a running script. */
final class BusyScript {
  private static final Refusal BUSY_SCRIPT = busyRunning("SCRIPT");
  private static final Refusal BUSY_FUNCTION = busyRunning("FUNCTION");
  private static final String NO_SAVE = "NOSAVE";

  private final ScriptRun run;
  private final ScriptWatchdog watch;
  private final FunctionRegistry functions;
  private final TransactionScripts transactions;

  BusyScript(
      ScriptRun run,
      ScriptWatchdog watch,
      FunctionRegistry functions,
      TransactionScripts transactions) {
    this.transactions = transactions;
    this.run = run;
    this.watch = watch;
    this.functions = functions;
  }

  private static Refusal busyRunning(String command) {
    return Refusal.of(
        ErrorCode.BUSY,
        "Redis is busy running a script. You can only call "
            + command
            + " KILL or SHUTDOWN NOSAVE.");
  }

  void register(Commands commands) {
    commands
        .register("script|kill", x -> kill(x, true))
        .register("function|kill", x -> kill(x, false))
        .register("function|stats", this::stats);
  }

  /** Whether a command is allowed while a script is busy. */
  static boolean mayRun(CommandSpec spec) {
    return spec.has(CommandFlag.ALLOW_BUSY);
  }

  static boolean isNoSave(CommandBatch batch, int command, int argument) {
    return new String(
            batch.bytes(),
            batch.offset(command, argument),
            batch.length(command, argument),
            StandardCharsets.ISO_8859_1)
        .equalsIgnoreCase(NO_SAVE);
  }

  /** Returns the BUSY error for other clients. */
  static Refusal busy(ScriptRun run) {
    return run.isEval() ? BUSY_SCRIPT : BUSY_FUNCTION;
  }

  private void kill(Execution x, boolean eval) {
    if (!run.isRunning() && transactions.tryKill(eval)) {
      x.reply().ok();
      return;
    }
    if (!run.isRunning()) {
      throw new CommandError("NOTBUSY No scripts in execution right now.");
    }
    if (run.caller().session().kind() == ClientKind.MASTER) {
      throw new CommandError(
          "UNKILLABLE The busy script was sent by a master instance in the context of replication"
              + " and cannot be killed.");
    }
    if (run.hasWritten) {
      throw new CommandError(
          "UNKILLABLE Sorry the script already executed write commands against the dataset. You"
              + " can either wait the script termination or kill the server in a hard way using the"
              + " SHUTDOWN NOSAVE command.");
    }
    if (run.isEval() != eval) {
      throw new CommandError(busy(run));
    }
    run.killed = true;
    x.reply().ok();
  }

  private void stats(Execution x) {
    if (run.isRunning() && run.isEval()) {
      throw new CommandError(BUSY_SCRIPT);
    }
    x.reply().map(2);
    x.reply().bulk("running_script");
    if (run.isRunning()) {
      running(x);
    } else {
      x.reply().nullBulk();
    }
    x.reply().bulk("engines");
    x.reply().map(1);
    x.reply().bulk("LUA");
    x.reply().map(2);
    x.reply().bulk("libraries_count");
    x.reply().integer(functions.libraries().size());
    x.reply().bulk("functions_count");
    x.reply().integer(functions.count());
  }

  private void running(Execution x) {
    x.reply().map(3);
    x.reply().bulk("name");
    x.reply().bulk(run.name());
    x.reply().bulk("command");
    Execution caller = run.caller();
    x.reply().array(caller.argumentCount());
    for (int i = 0; i < caller.argumentCount(); i++) {
      x.reply().bulk(caller.bytes(), caller.offset(i), caller.length(i));
    }
    x.reply().bulk("duration_ms");
    x.reply().integer(watch.elapsedMs());
  }
}
