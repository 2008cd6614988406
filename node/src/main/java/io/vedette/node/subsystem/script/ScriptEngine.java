package io.vedette.node.subsystem.script;

import io.vedette.auth.login.AccessGuard;
import io.vedette.node.engine.admission.CopyState;
import io.vedette.node.engine.dispatch.RunningScripts;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.subsystem.transaction.isolation.KeyIsolation;
import io.vedette.node.subsystem.transaction.isolation.SpeculativeExecution;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ScriptGate;
import io.vedette.store.keyspace.scripts.CachedScript;
import io.vedette.store.keyspace.scripts.ScriptCache;
import io.vedette.store.script.ScriptFlag;
import io.vedette.store.script.ScriptHeader;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Creates the scripting components of a shard copy, registers their commands, and reports the state
 * of the running script. Confined to the shard's thread.
 */
public final class ScriptEngine implements RunningScripts {
  private static final String SHUTDOWN = "shutdown";

  private final Commands commands;
  private final ScriptRun run;
  private final ScriptWatchdog watch;
  private final ScriptCache cache;
  private final FunctionRegistry functions;
  private final FunctionReporter reporter;

  private ScriptEngine(
      Commands commands,
      ScriptRun run,
      ScriptWatchdog watch,
      ScriptCache cache,
      FunctionRegistry functions,
      FunctionReporter reporter) {
    this.commands = commands;
    this.run = run;
    this.watch = watch;
    this.cache = cache;
    this.functions = functions;
    this.reporter = reporter;
  }

  /**
   * Adds the commands to a copy.
   *
   * @param execution for the commands that scripts call, with a reply buffer of its own
   * @param proxies sends a push frame to the proxies that have asked for the proven functions
   */
  public static ScriptEngine register(
      Commands commands,
      CopyState copy,
      AccessGuard access,
      ScriptPort port,
      KeyIsolation isolation,
      Execution execution,
      ShardClock clock,
      Consumer<ReplyBuffer> proxies) {
    SpeculativeExecution speculation = isolation.speculation();
    ScriptRun run = new ScriptRun();
    ScriptMemoryGuard memory =
        new ScriptMemoryGuard(
            MemoryLedger.ofProcess(),
            ScriptMemoryGuard.Heap.OF_THIS_PROCESS,
            execution.keyspace()::memoryBytes);
    ScriptWatchdog watch = new ScriptWatchdog(run, speculation, clock, memory);
    ScriptCalls calls =
        new ScriptCalls(commands, copy, access, port, speculation, run, watch, execution);
    ScriptRunner runner =
        new ScriptRunner(copy, port, speculation, isolation.scripts(), run, calls, watch);
    RedisLibrary redis = new RedisLibrary(calls, run, commands::reportedVersion);
    calls.setPredictor(new CommandPredictor(run, calls, redis));
    isolation.scripts().setSuspender(runner::suspend);
    ScriptCache cache = execution.keyspace().scripts();
    FunctionRegistry functions = new FunctionRegistry(redis, watch, execution.keyspace());
    FunctionReporter reporter = new FunctionReporter(functions, run, proxies);
    commands.register("vedette|functions", reporter::subscribe);
    commands.register(
        "vedette|caller",
        x -> {
          watch.onCallerNamed(x.text(2));
          x.reply().ok();
        });
    commands.setScriptMemoryCheck(new DeclaredFlagsCheck(commands.table(), cache, functions));
    commands.registerLazily(
        CommandCategory.SCRIPTING,
        all -> {
          new ScriptCommands(runner, redis, watch, cache, port).register(all);
          new FunctionCommands(runner, functions, port, reporter).register(all);
          new BusyScript(run, watch, functions, isolation.scripts()).register(all);
        });
    return new ScriptEngine(commands, run, watch, cache, functions, reporter);
  }

  @Override
  public void onInterval(Runnable action) {
    watch.onInterval(action);
  }

  /** Compiles newly loaded libraries, so that an error is logged before a client needs them. */
  void compileLibraries() {
    if (!run.isRunning()) {
      functions.refresh();
      reporter.reportChanges();
    }
  }

  /** Sets {@code busy-reply-threshold}. With 0 or less, other clients wait indefinitely. */
  public void busyAfterMs(long thresholdMs) {
    watch.busyAfterMs(thresholdMs);
  }

  void setTimeoutMs(long timeoutMs) {
    watch.setTimeoutMs(timeoutMs);
  }

  @Override
  public Optional<String> overdueScript() {
    return watch.isOverdue() ? Optional.of(watch.describeOverdue()) : Optional.empty();
  }

  @Override
  public Optional<String> longScript() {
    return watch.describeLongRun();
  }

  @Override
  public String scriptName() {
    return watch.scriptName();
  }

  @Override
  public void setRefused(Set<String> names) {
    commands.setScriptGate(
        names.isEmpty()
            ? ScriptGate.OPEN
            : new RefusedScripts(commands.table(), Set.copyOf(names)));
  }

  @Override
  public void setSuccessorCheck(BooleanSupplier check) {
    watch.setSuccessorCheck(check);
  }

  @Override
  public void abort() {
    throw new ScriptKilled(ScriptKilled.ABORTED);
  }

  @Override
  public boolean isBusy() {
    return watch.isBusy();
  }

  @Override
  public boolean isSuspended() {
    return watch.isSuspended();
  }

  @Override
  public Refusal busyRefusal(CommandSpec spec, CommandBatch batch, int command) {
    boolean may =
        BusyScript.mayRun(spec) && !(spec.name().equals(SHUTDOWN) && saves(batch, command));
    return may ? null : BusyScript.busy(run);
  }

  @Override
  public boolean isReadOnlyCall(CommandSpec spec, CommandBatch batch, int command) {
    if (batch.argumentCount(command) < 2) {
      return false;
    }
    byte[] bytes = batch.bytes();
    int offset = batch.offset(command, 1);
    int length = batch.length(command, 1);
    if (spec.name().startsWith("fcall")) {
      FunctionLibrary.Function function = functions.find(bytes, offset, length);
      return function != null && function.flags().contains(ScriptFlag.NO_WRITES);
    }
    byte[] source = Arrays.copyOfRange(bytes, offset, offset + length);
    if (spec.name().startsWith("evalsha")) {
      CachedScript script = cache.find(bytes, offset, length);
      source = script == null ? source : script.source();
    }
    try {
      Set<ScriptFlag> flags = ScriptHeader.of(source).flags();
      return flags != null && flags.contains(ScriptFlag.NO_WRITES);
    } catch (CommandError e) {
      // The invalid header is reported when the script is called.
      return false;
    }
  }

  private static boolean saves(CommandBatch batch, int command) {
    for (int i = 1; i < batch.argumentCount(command); i++) {
      if (BusyScript.isNoSave(batch, command, i)) {
        return false;
      }
    }
    return true;
  }
}
