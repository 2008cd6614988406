package io.vedette.node.subsystem.script;

import io.vedette.lua.LuaEnvironment;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.node.engine.admission.CopyState;
import io.vedette.node.subsystem.transaction.isolation.ScriptHost;
import io.vedette.node.subsystem.transaction.isolation.SpeculativeExecution;
import io.vedette.node.subsystem.transaction.isolation.TransactionScripts;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.Refusals;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ProxySocket;
import io.vedette.store.command.Session;
import io.vedette.store.script.ScriptFlag;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;

/** Runs a script or function for a client and writes the reply. Confined to the shard's thread. */
final class ScriptRunner {
  static final LuaString KEYS = LuaString.of("KEYS");
  static final LuaString ARGV = LuaString.of("ARGV");
  private static final int FIRST_KEY = 3;

  private final CopyState copy;
  private final ScriptPort port;
  private final SpeculativeExecution speculation;
  private final TransactionScripts transactions;
  private final ScriptRun run;
  private final ScriptCalls calls;
  private final ScriptWatchdog watch;
  private final LuaToReply reply;

  ScriptRunner(
      CopyState copy,
      ScriptPort port,
      SpeculativeExecution speculation,
      TransactionScripts transactions,
      ScriptRun run,
      ScriptCalls calls,
      ScriptWatchdog watch) {
    this.copy = copy;
    this.speculation = speculation;
    this.port = port;
    this.transactions = transactions;
    this.run = run;
    this.calls = calls;
    this.watch = watch;
    this.reply =
        new LuaToReply((error, counted) -> port.failed(run.caller().spec(), error, counted));
  }

  /** Returns the index of the first argument after the keys, as given by numkeys. */
  static int keysEnd(Execution x) {
    long keys = x.integer(2);
    if (keys > x.argumentCount() - FIRST_KEY) {
      throw new CommandError("ERR Number of keys can't be greater than number of args");
    }
    if (keys < 0) {
      throw new CommandError("ERR Number of keys can't be negative");
    }
    return FIRST_KEY + (int) keys;
  }

  static Object[] keys(Execution x, int keysEnd) {
    return texts(x, FIRST_KEY, keysEnd);
  }

  static Object[] arguments(Execution x, int keysEnd) {
    return texts(x, keysEnd, x.argumentCount());
  }

  private static Object[] texts(Execution x, int from, int to) {
    if (from == to) {
      return LuaFunction.NOTHING;
    }
    Object[] values = new Object[to - from];
    for (int i = from; i < to; i++) {
      values[i - from] = LuaString.copyOf(x.bytes(), x.offset(i), x.offset(i) + x.length(i));
    }
    return values;
  }

  /** A script or function that can be called. */
  interface Callee {
    /** Returns the script's digest or the function's name. */
    String name();

    boolean isEval();

    /** Returns the declared flags; null if there is no declaration. */
    Set<ScriptFlag> flags();

    LuaFunction body();

    /** Returns the source of the script, or of the function's library. */
    byte[] source();
  }

  /** Whether the next script runs in a cross-shard transaction, which may suspend it. */
  boolean isInTransaction() {
    return transactions.host() != null;
  }

  /** Sets the running script aside, so that others can run. Returns the action that resumes it. */
  Runnable suspend() {
    if (!run.isRunning()) {
      return () -> {};
    }
    LuaTable globals = run.world.globals();
    Object keys = globals.get(KEYS);
    Object arguments = globals.get(ARGV);
    List<Runnable> resumers =
        List.of(run.world.suspend(), calls.suspend(), watch.suspend(), run.suspend());
    return () -> {
      globals.set((Object) KEYS, keys);
      globals.set((Object) ARGV, arguments);
      resumers.forEach(Runnable::run);
    };
  }

  /** Why a script or function may not run now; null if it may. */
  private Refusal refusal(Execution x, Callee callee, boolean readOnly) {
    Session client = x.session();
    Set<ScriptFlag> flags = callee.flags();
    boolean writes = flags != null && !flags.contains(ScriptFlag.NO_WRITES);
    if (writes) {
      Refusal refusal = copy.diskRefusal();
      refusal = refusal == null ? ScriptRun.writeRefusal(copy, x) : refusal;
      if (copy.lacksMemory() && !flags.contains(ScriptFlag.ALLOW_OOM)) {
        refusal = Refusals.OUT_OF_MEMORY;
      }
      if (refusal != null) {
        return refusal;
      }
    }
    if (copy.isReplica() && (flags == null || !flags.contains(ScriptFlag.ALLOW_STALE))) {
      Refusal stale = copy.readRefusal(client);
      if (stale != null) {
        return stale;
      }
    }
    return writes && readOnly
        ? Refusal.of(ErrorCode.ERR, "Can not execute a script with write flag using *_ro command.")
        : null;
  }

  /**
   * Runs a script or function in a Lua environment and writes its reply.
   *
   * @param readOnly whether writes are forbidden regardless of its flags
   */
  void call(
      Execution x, Callee callee, boolean readOnly, LuaEnvironment world, Object[] arguments) {
    Refusal refusal = x.session().kind() == ClientKind.MASTER ? null : refusal(x, callee, readOnly);
    ProxySocket proxy = x.mayBlock() ? x.session().proxy() : null;
    if (refusal != null) {
      if (proxy != null) {
        proxy.onRefused(refusal);
      }
      throw new CommandError(refusal);
    }
    ScriptHost host = transactions.host();
    run.begin(x, callee, readOnly, host);
    run.world = world;
    watch.onCallStarted();
    calls.begin(x.session());
    if (host == null) {
      port.begin(x);
    }
    int before = x.reply().size();
    CommandError failedAttempts;
    try {
      Object result = LuaFunction.first(world.call(callee.body(), arguments));
      if (!speculation.isRollbackOnly()) {
        reply.write(x.reply(), result, run.protocol);
      }
    } catch (LuaError e) {
      x.reply().truncate(before);
      fail(x, e);
    } catch (ScriptKilled e) {
      x.reply().truncate(before);
      fail(x, e.error());
    } finally {
      if (proxy != null) {
        maskRefusal(proxy, x.reply(), before);
      }
      failedAttempts = host == null ? port.end(x) : null;
      run.end();
    }
    if (failedAttempts != null) {
      throw failedAttempts;
    }
  }

  /**
   * Prefixes a script's error with {@code ERR} if a proxy would mistake it for a refusal and resend
   * the script. A real refusal by this copy stays unchanged if the script has not written or
   * published.
   */
  private void maskRefusal(ProxySocket proxy, ReplyBuffer out, int start) {
    if (out.size() <= start || out.bytes()[start] != '-') {
      return;
    }
    String error = RespArrayBuilder.text(out.bytes(), start + 1, out.size() - start - 3);
    if (run.refusal != null
        && !run.hasWritten
        && !run.hasPublished
        && error.startsWith(run.refusal.reply())) {
      proxy.onRefused(run.refusal);
    } else if (ErrorCode.startOf(error).filter(ScriptRunner::makesProxyResend).isPresent()) {
      out.truncate(start);
      out.line('-', RespArrayBuilder.bytes("ERR " + error));
    }
  }

  private static boolean makesProxyResend(ErrorCode code) {
    return code.retry() == ErrorCode.Retry.IN_ORDER
        || code == ErrorCode.STALE_PROXY
        || code == ErrorCode.EXECABORT;
  }

  private void fail(Execution x, LuaError error) {
    if (speculation.isRollbackOnly() || run.host != null && run.host.isAborted()) {
      return;
    }
    if (calls.isForeign(error)) {
      port.undo();
    }
    String text = ScriptErrors.placed(error, run.name());
    x.reply().line('-', LuaToReply.errorLine(text.getBytes(StandardCharsets.ISO_8859_1)));
    port.failed(x.spec(), text, ScriptErrors.isCounted(error));
  }
}
