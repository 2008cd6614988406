package io.vedette.node.subsystem.script;

import io.vedette.auth.acl.AclDenial;
import io.vedette.auth.acl.DenialLog;
import io.vedette.auth.login.AccessGuard;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.node.engine.admission.CopyState;
import io.vedette.node.engine.client.NullSocket;
import io.vedette.node.subsystem.transaction.isolation.KeyPatterns;
import io.vedette.node.subsystem.transaction.isolation.ScriptHost;
import io.vedette.node.subsystem.transaction.isolation.ScriptHost.ReplyUse;
import io.vedette.node.subsystem.transaction.isolation.SpeculativeExecution;
import io.vedette.node.subsystem.transaction.isolation.TransactionCommand;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.Refusals;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import io.vedette.store.number.DoubleText;
import java.nio.charset.StandardCharsets;

/** Implements {@code redis.call} and {@code redis.pcall}. */
final class ScriptCalls {
  private static final int KEEP_BYTES = 64 * 1024;

  /** Smaller replies cannot fill the memory between two intervals of the watchdog. */
  private static final int UNCOUNTED_REPLY_BYTES = 128;

  private static final Refusal FOREIGN_KEY = Refusal.of(ErrorCode.ERR, ProxyCommands.FOREIGN_KEY);
  private static final LuaString ERR = LuaString.of("err");

  private final Commands commands;
  private final CopyState copy;
  private final AccessGuard access;
  private final ScriptPort port;
  private final SpeculativeExecution speculation;

  private final ScriptRun run;
  private final ScriptWatchdog watch;
  private final Execution execution;
  private final ReplyBuffer reply;
  private final Session session = new Session(0, "lua", "", 0, NullSocket.INSTANCE);
  private final CommandBatch words = new CommandBatch();
  private final ReplyToLua values = new ReplyToLua();

  /** The error that ended the script because it asked for another shard's key; null if none did. */
  private LuaTable foreign;

  private ScriptHost.Predictor predictor;

  ScriptCalls(
      Commands commands,
      CopyState copy,
      AccessGuard access,
      ScriptPort port,
      SpeculativeExecution speculation,
      ScriptRun run,
      ScriptWatchdog watch,
      Execution execution) {
    this.commands = commands;
    this.copy = copy;
    this.access = access;
    this.port = port;
    this.speculation = speculation;

    this.run = run;
    this.watch = watch;
    this.execution = execution;
    this.reply = execution.reply();
    execution.mayBlock(false);
    session.authenticated(true);
  }

  /** Prepares for a script called by this client. */
  void begin(Session caller) {
    session.select(caller.db());
    session.impersonatedUser(caller);
    execution.beginScript();

    foreign = null;
  }

  /** Returns the action that restores the state of the running script after others have run. */
  Runnable suspend() {
    int database = session.db();
    Session caller = session.client();
    Runnable restoreTime = execution.saveTime();
    return () -> {
      session.select(database);
      session.impersonatedUser(caller);
      restoreTime.run();
      foreign = null;
    };
  }

  /**
   * Executes a command and returns its reply. An error is thrown if {@code raises} is set.
   *
   * @param isUsed false if the script discards the reply
   */
  Object call(Object[] arguments, boolean raises, boolean isUsed) {

    if (!take(arguments)) {
      logReply(CallLog.REFUSED);
      return fail(
          arguments.length == 0
              ? "ERR Please specify at least one argument for this redis lib call"
              : "ERR Lua redis lib command arguments must be strings or integers",
          raises);
    }
    CommandSpec spec = commands.resolveNamed(words, 0);
    Refusal refusal = refusal(spec);
    if (refusal != null) {
      port.rejected(spec, refusal);
      logReply(CallLog.REFUSED);
      LuaTable error = error(refusal.reply());
      error.set((Object) ReplyToLua.COUNTED, true);
      foreign = refusal == FOREIGN_KEY ? error : foreign;
      return raised(error, raises);
    }
    if (spec.isForAllKeys() && run.host == null) {
      // SCAN always runs in a cross-shard transaction, so that its cursors are the same as those of
      // a SCAN through the proxy.
      boolean isKeys = spec.name().equals("keys");
      speculation.beforeAllKeysCommand(
          isKeys
              ? KeyPatterns.onlySlot(
                  copy.placement(), RespArrayBuilder.text(words.copy(0, 1, Integer.MAX_VALUE)))
              : KeyPlacement.ANY_SLOT);
    }
    if (spec.has(CommandFlag.PUBLISHES) && run.host == null) {
      speculation.beforePublish(session.client(), spec, words);
    }
    if (speculation.isRollbackOnly()) {
      throw new ScriptKilled(FOREIGN_KEY.reply());
    }

    if (spec.mayReplicate()) {
      watch.beforeWrite(words.commandBytes(0), run.host != null || port.keepsEffects());
    }
    if (spec.isWrite()) {
      run.hasWritten = true;
    }
    run.hasPublished |= spec.has(CommandFlag.PUBLISHES);
    if (run.timeMoved) {
      run.timeMoved = false;
      execution.advanceTime();
    }
    if (run.host != null && ScriptHost.handles(spec)) {
      return callInTransaction(
          spec, isUsed ? ReplyUse.USED : raises ? ReplyUse.ONLY_ERROR : ReplyUse.UNUSED, raises);
    }
    reply.clear();
    reply.protocol(run.protocol);
    port.call(
        execution,
        session,
        words,
        spec,
        run.caller().nowMs(),
        (run.replicationFlags & ScriptRun.REPL_REPLICA) != 0);
    if (speculation.isRollbackOnly()) {
      throw new ScriptKilled(FOREIGN_KEY.reply());
    }
    // The Lua value is a second copy of the reply. A replayed script must not stop halfway.
    if (reply.isOverfull()
        || reply.size() > MemoryBudgets.SMALL_BYTES
            && run.caller().session().kind() != ClientKind.MASTER
            && !MemoryLedger.ofProcess().hasHeapFor((long) reply.bytes().length + reply.size())) {
      reply.clear();
      logReply(CallLog.REFUSED);
      return fail("ERR the reply of '" + spec.name() + "' is too large", raises);
    }
    if (run.host != null) {
      logReply(reply.toByteArray());
      if (spec.name().equals("time")) {
        run.host.onTimeRead();
      }
    }
    if (reply.size() > UNCOUNTED_REPLY_BYTES) {
      watch.onReply(reply.size());
    }
    byte[] bytes = reply.bytes();
    // A large array would otherwise stay on the heap, uncounted, until the next script.
    reply.clear();
    return toLua(bytes, raises);
  }

  private Object callInTransaction(CommandSpec spec, ReplyUse use, boolean raises) {
    ScriptHost host = run.host;
    byte[] bytes =
        host.call(
            TransactionCommand.of(session.db(), run.protocol, true, spec, words, 0),
            use,
            predictor);
    if (host.isAborted()) {
      throw new ScriptKilled(ScriptKilled.ABORTED);
    }
    run.log.add(use == ReplyUse.USED ? bytes : null, spec);
    if (bytes != null && bytes.length > UNCOUNTED_REPLY_BYTES) {
      watch.onReply(bytes.length);
    }
    return bytes == null ? null : toLua(bytes, raises);
  }

  private void logReply(byte[] bytes) {
    if (run.host != null) {
      run.log.add(bytes, null);
    }
  }

  private Object toLua(byte[] bytes, boolean raises) {
    Object value = values.read(bytes);
    if (bytes[0] == '-' && raises) {
      throw new LuaError(value);
    }
    return value;
  }

  /** Sets the predictor of the scripts that run in cross-shard transactions. */
  void setPredictor(ScriptHost.Predictor predictor) {
    this.predictor = predictor;
  }

  /** Returns the command that the script could issue with these arguments; null if it may not. */
  TransactionCommand toCommand(Object[] arguments, int database, int protocol) {
    CommandSpec spec = take(arguments) ? commands.resolveNamed(words, 0) : null;
    boolean isPermitted =
        spec != null
            && ScriptHost.handles(spec)
            && spec.accepts(words.argumentCount(0))
            && commands.handler(spec) != null
            && !spec.has(CommandFlag.NOSCRIPT)
            && !(run.isReadOnly() && spec.mayReplicate())
            && access.denial(session.client(), spec, words, 0, database) == null;
    return isPermitted ? TransactionCommand.of(database, protocol, true, spec, words, 0) : null;
  }

  /** Whether the caller's user may run the command; null if the command is unknown. */
  Boolean allows(Object[] arguments) {
    if (!take(arguments)) {
      throw new LuaError(
          error(
              arguments.length == 0
                  ? "ERR Please specify at least one argument for this redis lib call"
                  : "ERR Lua redis lib command arguments must be strings or integers"));
    }
    CommandSpec spec = commands.resolveNamed(words, 0);
    return spec == null || isContainerOnly(spec)
        ? null
        : access.denial(session.client(), spec, words, 0, session.db()) == null;
  }

  private boolean take(Object[] arguments) {
    words.clear(KEEP_BYTES);
    for (Object argument : arguments) {
      switch (argument) {
        case LuaString text -> words.add(text.bytes());
        case Double number when DoubleText.isWhole(number) -> words.add((long) (double) number);
        case Double number -> words.add(DoubleText.of(number).getBytes(StandardCharsets.US_ASCII));
        case null, default -> {
          return false;
        }
      }
    }
    if (arguments.length > 0) {
      words.complete();
    }
    return arguments.length > 0;
  }

  /** Whether a subcommand was asked for that the container does not have. */
  private boolean isContainerOnly(CommandSpec spec) {
    return spec.isContainer() && words.argumentCount(0) > 1;
  }

  private Refusal refusal(CommandSpec spec) {
    if (spec == null || isContainerOnly(spec)) {
      return Refusal.of(ErrorCode.ERR, "Unknown Redis command called from script");
    }
    if (!spec.accepts(words.argumentCount(0)) || commands.handler(spec) == null) {
      return Refusal.of(ErrorCode.ERR, "Wrong number of args calling Redis command from script");
    }
    if (spec.has(CommandFlag.NOSCRIPT) && !commands.allInScripts()) {
      return Refusal.of(ErrorCode.ERR, "This Redis command is not allowed from script");
    }
    if (!spec.has(CommandFlag.STALE)
        && copy.isReplica()
        && copy.readRefusal(session.client()) != null) {
      return Refusal.of(ErrorCode.ERR, "Can not execute the command on a stale replica");
    }
    AclDenial denial = access.denial(session.client(), spec, words, 0, session.db());
    if (denial != null) {
      access.logDenial(session.client(), denial, DenialLog.Context.SCRIPT);
      String user = session.client().account().user().name();
      return Refusal.of(ErrorCode.ERR, "ACL failure in script: " + denial.clientReason(user));
    }
    if (run.isReadOnly() && spec.mayReplicate()) {
      return Refusal.of(ErrorCode.ERR, "Write commands are not allowed from read-only scripts.");
    }
    if (run.host == null
        && !speculation.isRetryable()
        && !spec.keySpecs().isEmpty()
        && !port.hasKeysOf(spec, words)) {
      return FOREIGN_KEY;
    }
    if (run.caller().session().kind() == ClientKind.MASTER) {
      return null;
    }
    if (watch.checkStillFull(copy) && spec.has(CommandFlag.DENYOOM)) {
      return Refusals.OUT_OF_MEMORY;
    }
    // Otherwise a script that has already written is never stopped halfway.
    if (run.hasWritten) {
      return null;
    }
    Refusal refusal = refusalByCopy(spec);
    if (refusal != null) {
      run.refusal = refusal;
    }
    return refusal;
  }

  private Refusal refusalByCopy(CommandSpec spec) {
    if (copy.lacksMemory() && spec.has(CommandFlag.DENYOOM) && !run.mayExceedMemory()) {
      return Refusals.OUT_OF_MEMORY;
    }
    if (run.host != null) {
      // The transaction checks the shards that it has written when it commits.
      return null;
    }
    if (spec.isWrite()) {
      Refusal refusal = ScriptRun.writeRefusal(copy, run.caller());
      return refusal == null ? copy.diskRefusal() : refusal;
    }
    return spec.has(CommandFlag.PUBLISHES) && !run.caller().hasTransactionWritten()
        ? copy.publishRefusal()
        : null;
  }

  private static LuaTable error(String text) {
    LuaTable error = new LuaTable();
    error.set((Object) ERR, LuaString.wrap(text.getBytes(StandardCharsets.UTF_8)));
    return error;
  }

  private static LuaTable fail(String text, boolean raises) {
    return raised(error(text), raises);
  }

  /** Whether this error, which ended the script, says that it needs another shard's key. */
  boolean isForeign(LuaError error) {
    return foreign != null && error.value() == foreign;
  }

  private static LuaTable raised(LuaTable error, boolean raises) {
    if (raises) {
      throw new LuaError(error);
    }
    return error;
  }
}
