package io.vedette.node.subsystem.script;

import io.vedette.lua.LuaEnvironment;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaHost;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.HelpText;
import io.vedette.store.keyspace.scripts.CachedScript;
import io.vedette.store.keyspace.scripts.ScriptCache;
import io.vedette.store.script.ScriptFlag;
import io.vedette.store.script.ScriptHeader;
import io.vedette.store.script.ScriptHelp;
import java.util.Set;

/** Implements EVAL, its variants and SCRIPT. Confined to the shard's thread. */
final class ScriptCommands {
  private static final int DIGEST_LENGTH = 40;
  private static final CommandError NO_SCRIPT =
      new CommandError("NOSCRIPT No matching script. Please use EVAL.");
  static final String CHUNK = "@user_script";

  /**
   * A compiled script.
   *
   * @param flags the flags in its shebang line; null without one
   */
  private record Compiled(String name, Set<ScriptFlag> flags, LuaFunction body, byte[] source)
      implements ScriptRunner.Callee {
    @Override
    public boolean isEval() {
      return true;
    }
  }

  private final ScriptRunner runner;
  private final RedisLibrary redis;
  private final LuaHost host;
  private final ScriptCache cache;
  private final ScriptPort port;

  /** Created on first use, since most copies never run a script. */
  private LuaEnvironment world;

  /**
   * The {@code KEYS} table. It is reused, because no script can keep a reference to it after it
   * ends.
   */
  private final LuaTable reusedKeys = new LuaTable();

  private final LuaTable reusedArguments = new LuaTable();

  ScriptCommands(
      ScriptRunner runner, RedisLibrary redis, LuaHost host, ScriptCache cache, ScriptPort port) {
    this.runner = runner;
    this.redis = redis;
    this.host = host;
    this.cache = cache;
    this.port = port;
  }

  void register(Commands commands) {
    commands
        .register("eval", x -> eval(x, false))
        .register("eval_ro", x -> eval(x, true))
        .register("evalsha", x -> evalSha(x, false))
        .register("evalsha_ro", x -> evalSha(x, true))
        .register("script|load", this::load)
        .register("vedette|script", this::learn)
        .register("script|exists", this::exists)
        .register("script|show", this::show)
        .register("script|flush", this::flush)
        .register("script|debug", ScriptCommands::debug)
        .register("script|help", HelpText.handler(ScriptHelp.SCRIPT.toArray(String[]::new)));
  }

  private void eval(Execution x, boolean readOnly) {
    port.feedMonitors(x);
    int keysEnd = ScriptRunner.keysEnd(x);
    CachedScript script = cache.findSource(x.bytes(), x.offset(1), x.length(1));
    call(x, script != null ? script : add(x, 1, false), keysEnd, readOnly);
  }

  private void evalSha(Execution x, boolean readOnly) {
    port.feedMonitors(x);
    if (x.length(1) != DIGEST_LENGTH) {
      throw NO_SCRIPT;
    }
    int keysEnd = ScriptRunner.keysEnd(x);
    CachedScript script = cache.find(x.bytes(), x.offset(1), x.length(1));
    if (script == null) {
      throw NO_SCRIPT;
    }
    call(x, script, keysEnd, readOnly);
  }

  private void call(Execution x, CachedScript script, int keysEnd, boolean readOnly) {
    Compiled compiled = compile(script);
    // Other scripts run while that of a cross-shard transaction is suspended.
    LuaTable keys = runner.isInTransaction() ? new LuaTable() : reusedKeys;
    LuaTable arguments = runner.isInTransaction() ? new LuaTable() : reusedArguments;
    world.globals().set((Object) ScriptRunner.KEYS, keys);
    world.globals().set((Object) ScriptRunner.ARGV, arguments);
    keys.become(ScriptRunner.keys(x, keysEnd));
    arguments.become(ScriptRunner.arguments(x, keysEnd));
    try {
      runner.call(x, compiled, readOnly, world, LuaFunction.NOTHING);
    } finally {
      keys.become(LuaFunction.NOTHING);
      arguments.become(LuaFunction.NOTHING);
    }
  }

  /** Compiles a cached script on first use. */
  private Compiled compile(CachedScript script) {
    if (script.compiled() instanceof Compiled compiled) {
      return compiled;
    }
    ScriptHeader header = ScriptHeader.of(script.source());
    if (world == null) {
      world = new LuaEnvironment(host);
      RedisLibrary.complete(world, redis.ofScripts());
    }
    try {
      Compiled compiled =
          new Compiled(
              script.sha(), header.flags(), world.load(header.code(), CHUNK), script.source());
      script.compiled(compiled);
      return compiled;
    } catch (LuaError e) {
      throw new CommandError("ERR Error compiling script (new function): " + e.getMessage());
    }
  }

  /** Compiles, caches and replicates a script. */
  private CachedScript add(Execution x, int argument, boolean kept) {
    CachedScript script = new CachedScript(x.copy(argument), kept);
    compile(script);
    cache.add(script);
    port.onScriptCached(script);
    return script;
  }

  private void load(Execution x) {
    CachedScript script = cache.findSource(x.bytes(), x.offset(2), x.length(2));
    if (script == null) {
      script = add(x, 2, true);
    } else if (!script.isKept()) {
      cache.keep(script);
      port.onScriptCached(script);
    }
    x.reply().bulk(script.sha());
  }

  /** Caches a script that another shard has already validated. */
  private void learn(Execution x) {
    if (cache.findSource(x.bytes(), x.offset(2), x.length(2)) == null) {
      port.onScriptCached(cache.add(x.copy(2), false));
    }
    x.reply().ok();
  }

  private void exists(Execution x) {
    x.reply().array(x.argumentCount() - 2);
    for (int i = 2; i < x.argumentCount(); i++) {
      x.reply().integer(cache.has(x.bytes(), x.offset(i), x.length(i)) ? 1 : 0);
    }
  }

  private void show(Execution x) {
    CachedScript script = cache.find(x.bytes(), x.offset(2), x.length(2));
    if (script == null) {
      throw new CommandError("NOSCRIPT No matching script.");
    }
    x.reply().bulk(script.source());
  }

  private void flush(Execution x) {
    if (x.argumentCount() > 3 || x.argumentCount() == 3 && !x.is(2, "SYNC") && !x.is(2, "ASYNC")) {
      throw new CommandError("ERR SCRIPT FLUSH only support SYNC|ASYNC option");
    }
    port.checkMayFlush(x.session());
    cache.clear();
    world = null;
    port.onScriptsFlushed();
    x.reply().ok();
  }

  private static void debug(Execution x) {
    if (x.is(2, "NO")) {
      x.reply().ok();
    } else if (x.is(2, "YES") || x.is(2, "SYNC")) {
      throw new CommandError("ERR SCRIPT DEBUG is not supported: this server has no debugger");
    } else {
      throw new CommandError("ERR Use SCRIPT DEBUG YES/SYNC/NO");
    }
  }
}
