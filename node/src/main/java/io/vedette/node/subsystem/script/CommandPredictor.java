package io.vedette.node.subsystem.script;

import io.vedette.lua.LuaEnvironment;
import io.vedette.lua.runtime.JavaFunction;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaHost;
import io.vedette.lua.runtime.LuaNumber;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.node.subsystem.transaction.isolation.ScriptHost;
import io.vedette.node.subsystem.transaction.isolation.TransactionCommand;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.store.command.CommandError;
import io.vedette.store.script.LibraryHeader;
import io.vedette.store.script.ScriptHeader;
import java.util.List;
import java.util.function.Predicate;

/**
 * Predicts the next commands of a script that waits for another shard.
 *
 * <p>It evaluates the script's code in a Lua environment of its own, in which no command is
 * executed. The commands so far get their logged replies, and each later one gets the latest reply
 * to a command of its name. The result is only a hint, so a wrong guess costs time but changes
 * nothing.
 */
final class CommandPredictor implements ScriptHost.Predictor, LuaHost {

  /** The limit on the work of one prediction, in units of 100,000 steps of the script. */
  private static final int MAX_INTERVALS = 50;

  /**
   * The maximum number of commands predicted after the current one, including those that are not
   * sent in advance.
   */
  private static final int MAX_GUESSES = 200_000;

  private static final ScriptKilled STOP = new ScriptKilled("ERR the prediction has ended");

  private final ScriptRun run;
  private final ScriptCalls calls;
  private final RedisLibrary library;
  private final ReplyToLua values = new ReplyToLua();

  // The code that was predicted last, and its environment.
  private ScriptRunner.Callee loaded;
  private LuaEnvironment world;
  private LuaFunction body;

  // The current prediction.
  private Predicate<TransactionCommand> consumer;
  private int position;
  private int intervals;
  private int database;
  private int protocol;

  CommandPredictor(ScriptRun run, ScriptCalls calls, RedisLibrary library) {
    this.run = run;
    this.calls = calls;
    this.library = library;
  }

  @Override
  public int replayedCommands() {
    return run.log.replies() == null ? -1 : run.log.replies().size();
  }

  @Override
  public void predict(Predicate<TransactionCommand> next) {
    consumer = next;
    position = 0;
    intervals = 0;
    database = run.log.firstDatabase();
    protocol = 2;
    int keysEnd = ScriptRunner.keysEnd(run.caller());
    LuaTable keys = LuaTable.ofList(ScriptRunner.keys(run.caller(), keysEnd));
    LuaTable arguments = LuaTable.ofList(ScriptRunner.arguments(run.caller(), keysEnd));
    try {
      load(run.callee());
      world.globals().set((Object) ScriptRunner.KEYS, keys);
      world.globals().set((Object) ScriptRunner.ARGV, arguments);
      world.call(body, run.isEval() ? LuaFunction.NOTHING : new Object[] {keys, arguments});
    } catch (LuaError | ScriptKilled | CommandError _) {
      // A guessed reply may make the script fail. The commands up to there are still useful.
    } finally {
      consumer = null;
      keys.become(LuaFunction.NOTHING);
      arguments.become(LuaFunction.NOTHING);
    }
  }

  private void load(ScriptRunner.Callee callee) {
    if (loaded != null
        && callee.source() == loaded.source()
        && callee.name().equals(loaded.name())) {
      return;
    }
    loaded = null;
    LuaTable redis = library.ofScripts();
    redis.set("call", new JavaFunction(words -> call(words, true), words -> call(words, false)));
    redis.set("pcall", redis.get("call"));
    RedisLibrary.put(redis, "setresp", this::setResp);
    RedisLibrary.put(redis, "set_repl", _ -> LuaFunction.NOTHING);
    RedisLibrary.put(redis, "log", _ -> LuaFunction.NOTHING);
    if (callee.isEval()) {
      world = new LuaEnvironment(this);
      RedisLibrary.complete(world, redis);
      body = world.load(ScriptHeader.of(callee.source()).code(), ScriptCommands.CHUNK);
    } else {
      FunctionEnvironment functions = new FunctionEnvironment(library, redis, this);
      world = functions.world();
      FunctionLibrary.Function function =
          functions
              .load(callee.source(), LibraryHeader.of(callee.source()))
              .functions()
              .get(callee.name());
      if (function == null) {
        throw STOP;
      }
      body = function.body();
    }
    loaded = callee;
  }

  private Object setResp(Object[] arguments) {
    protocol =
        arguments.length == 1 && Double.valueOf(3).equals(LuaNumber.of(arguments[0])) ? 3 : 2;
    return LuaFunction.NOTHING;
  }

  private Object call(Object[] words, boolean isUsed) {
    if (words.length == 2
        && words[0] instanceof LuaString name
        && name.bytes().length == "select".length()
        && name.toString().equalsIgnoreCase("select")) {
      select(words[1]);
    }
    List<byte[]> logged = run.log.replies();
    int ahead = position++ - logged.size();
    byte[] reply = ahead < 0 ? logged.get(position - 1) : guess(words, ahead);
    if (isUsed && reply == null) {
      throw STOP;
    }
    return isUsed ? values.read(reply) : null;
  }

  private void select(Object argument) {
    Double index = LuaNumber.of(argument);
    if (index != null && index >= 0 && index < run.caller().keyspace().databases()) {
      database = index.intValue();
    }
  }

  /**
   * @param ahead 0 for the command for which the script waits
   */
  private byte[] guess(Object[] words, int ahead) {
    TransactionCommand command = calls.toCommand(words, database, protocol);
    if (ahead > MAX_GUESSES || ahead > 0 && command != null && !consumer.test(command)) {
      throw STOP;
    }
    return command == null ? null : run.log.latest(command.spec());
  }

  @Override
  public long memoryLimitBytes() {
    return MemoryLedger.ofProcess().scriptBytes();
  }

  @Override
  public void onInterval() {
    if (++intervals > MAX_INTERVALS) {
      throw STOP;
    }
  }
}
