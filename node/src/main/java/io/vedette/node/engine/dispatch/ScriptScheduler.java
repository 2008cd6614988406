package io.vedette.node.engine.dispatch;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.client.ClientInputQueue;
import io.vedette.node.engine.execution.CommandInvoker;
import io.vedette.node.engine.reply.PushMessages;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.engine.runtime.ShardMessage;
import io.vedette.node.engine.runtime.ShardRuntime;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.Refusal;
import io.vedette.store.command.Session;
import io.vedette.store.command.Transaction;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Keeps a shard copy responsive during a long script. It pauses the script periodically and serves
 * other clients' commands that need no data. Other commands wait until {@code busy-reply-threshold}
 * and are rejected after it. Confined to the shard's thread.
 *
 * <p>A paused script is an unfinished transaction. The clock for key expiry therefore stops, and no
 * data may be accessed, expired, replicated or saved.
 */
public final class ScriptScheduler {
  /** How long a script runs before other clients are served. */
  private static final long SLICE_NS = 10_000_000;

  /** How often a suspended script checks whether memory has been freed. */
  private static final long SUSPENDED_RETRY_MS = 100;

  /** A sample command, used to obtain the BUSY error that any ordinary command would get. */
  private static final CommandBatch PING = InternalCommands.parse(CommandText.of("PING"));

  private final RunningScripts scripts;
  private final PushMessages pushes;
  private final CommandInvoker invoker;
  private final ShardClock clock;
  private final ShardRuntime runtime;
  private final Runnable resumeAll;
  private CommandSteps steps;

  /** Null unless a client's commands are paused. */
  private PausableTask paused;

  private ClientInputQueue client;
  private boolean wrote;
  private long shown;
  private boolean busy;

  private long yieldAtNs;

  /** Whether a pausable task is executing. */
  private boolean running;

  public ScriptScheduler(
      RunningScripts scripts, CommandInvoker invoker, ShardClock clock, ShardCopyContext copy) {
    this.scripts = scripts;
    this.pushes = copy.pushes();
    this.invoker = invoker;
    this.clock = clock;
    this.runtime = copy.ports();
    this.resumeAll = copy.ports().resumeAll();
    scripts.onInterval(this::yieldIfDue);
  }

  /** Connects the loop in which scripts run. */
  void attach(CommandSteps steps) {
    this.steps = steps;
  }

  /** Returns whether a command calls a script or function that is declared as read-only. */
  boolean isReadOnlyCall(CommandSpec spec, CommandBatch batch, int command) {
    return spec.runsScript() && scripts.isReadOnlyCall(spec, batch, command);
  }

  /**
   * Returns whether a script is suspended midway. False while its client's commands run, including
   * those pipelined after the script.
   */
  public boolean isPaused() {
    return paused != null && !running;
  }

  public boolean isRunningFor(ClientInputQueue asked) {
    return paused != null && asked == client;
  }

  /** Returns whether the command runs a script now, as opposed to being queued. */
  boolean isNeeded(Session session, CommandSpec spec) {
    Transaction transaction = session.transaction();
    return spec.name().equals(Transaction.EXEC)
        ? transaction != null && transaction.runsScript()
        : transaction == null;
  }

  /** Runs a client's commands, which may pause. */
  void begin(ClientInputQueue of, Runnable commands) {
    yieldAtNs = clock.monotonicNs() + SLICE_NS;
    running = true;
    PausableTask rest = PausableTask.run(commands);
    running = false;
    if (rest != null) {
      paused = rest;
      client = of;
      suspendScript();
    }
  }

  private void yieldIfDue() {
    if (running && !isAborting() && (clock.monotonicNs() >= yieldAtNs || scripts.isSuspended())) {
      PausableTask.pause();
    }
    if (isAborting()) {
      scripts.abort();
    }
  }

  /**
   * Describes the paused script if it has exceeded its time limit or its memory, and cannot be
   * killed.
   */
  public Optional<String> overdueScript() {
    return isPaused() && busy ? scripts.overdueScript() : Optional.empty();
  }

  /** Describes the paused script if it has been running for seconds. */
  public Optional<String> longScript() {
    return isPaused() ? scripts.longScript() : Optional.empty();
  }

  public void setRefused(Set<String> names) {
    scripts.setRefused(names);
  }

  public void setSuccessorCheck(BooleanSupplier check) {
    scripts.setSuccessorCheck(check);
  }

  /** Returns the paused script's SHA or function name. */
  public String scriptName() {
    return scripts.scriptName();
  }

  /**
   * Ends the paused script and disconnects its client. The caller must discard the data and the
   * log, which hold the script's partial writes.
   */
  public void abort() {
    client.session().closeAfterReply(true);
    client.session().socket().abort();
    invoker.setAborting(true);
    resume();
    invoker.setAborting(false);
  }

  boolean isAborting() {
    return invoker.isAborting();
  }

  private void suspendScript() {
    wrote = invoker.getAndClearDirty();
    shown = invoker.takeExposedOffset();
    steps.leave();
    boolean before = busy;
    // The client may have started another script, which is not busy yet.
    busy = scripts.isBusy();
    if (busy && !before) {
      if (client.session().proxy() != null) {
        ProxyDuringScript.reportBusy(client.session(), steps.reply(), busyRefusal());
      }
      resumeAll.run();
    }
    runtime.schedule(
        scripts.isSuspended() ? SUSPENDED_RETRY_MS : 0, ShardMessage.ResumeScript.INSTANCE);
  }

  /** Handles {@link ShardMessage.ResumeScript}. */
  public void resume() {
    if (paused == null) {
      // The script was aborted.
      return;
    }
    steps.enter(client.session());
    client.session().markActive(clock.wallMs());
    invoker.wrote(wrote);
    invoker.shown(shown);
    yieldAtNs = clock.monotonicNs() + SLICE_NS;
    running = true;
    boolean ended = paused.resume();
    running = false;
    if (!ended) {
      suspendScript();
      return;
    }
    paused = null;
    client = null;
    busy = false;
    resumeAll.run();
  }

  /** Whether a command waits while the script is paused. */
  boolean holds(Session session, CommandSpec spec) {
    return !busy
        && spec != null
        && !spec.has(CommandFlag.ALLOW_BUSY)
        && !ProxyDuringScript.isConnectionSetup(session, spec);
  }

  /** Why a command may not run while the script is paused; null if it may. */
  Refusal refusal(CommandSpec spec, CommandBatch batch, int command) {
    return ProxyDuringScript.isConnectionSetup(pushes.running(), spec)
        ? null
        : scripts.busyRefusal(spec, batch, command);
  }

  /** Returns the {@code BUSY} error that other clients get now, or null if no script is busy. */
  Refusal busyRefusal() {
    return isPaused() && busy
        ? scripts.busyRefusal(CommandTable.standard().find("ping"), PING, 0)
        : null;
  }
}
