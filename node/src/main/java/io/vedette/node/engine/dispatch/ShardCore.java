package io.vedette.node.engine.dispatch;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.admission.ClientPause;
import io.vedette.node.engine.admission.EvictionHook;
import io.vedette.node.engine.client.ClientInputQueue;
import io.vedette.node.engine.execution.BlockedClientHandler;
import io.vedette.node.engine.execution.CommandObserver;
import io.vedette.node.engine.execution.CommandPipeline;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.store.command.Session;

/**
 * Runs the clients of a shard copy, one at a time: in the {@link CommandLoop}, or in the {@link
 * PausedScriptLoop} while a script is paused. Its only I/O goes through {@link
 * io.vedette.store.command.ClientSocket}. Confined to the shard's thread.
 *
 * <p>A client's commands pause while it is blocked or does not read its replies (backpressure);
 * {@link #run} resumes them.
 */
public final class ShardCore {
  private final CommandSteps steps;
  private final CommandLoop loop;
  private final PausedScriptLoop pausedLoop;
  private final ExpiryCycle expiry;
  private final ScriptScheduler scripts;
  private final BlockedClientHandler blocking;
  private final ClientPause pause;
  private final ShardCopyContext copy;

  public ShardCore(
      ShardCopyContext copy,
      CommandPipeline pipeline,
      WriteStream stream,
      CommandObserver observation,
      ClientPause pause,
      EvictionHook evictor,
      ScriptScheduler scripts) {
    this.copy = copy;
    this.scripts = scripts;
    this.pause = pause;
    this.blocking = pipeline.blocking();
    this.steps = new CommandSteps(copy, pipeline, stream);
    this.loop = new CommandLoop(copy, pipeline, steps, pause, evictor, scripts);
    this.pausedLoop =
        new PausedScriptLoop(
            new CommandSteps(copy, pipeline, stream),
            pipeline.preconditions(),
            scripts,
            copy.clock());
    this.expiry = new ExpiryCycle(copy, pipeline, stream, observation, pause);
    scripts.attach(steps);
  }

  /** Executes as much of the client's input as possible and sends the replies. */
  public void run(ClientInputQueue client) {
    if (client.isGone() || scripts.isRunningFor(client)) {
      return;
    }
    if (scripts.isPaused()) {
      pausedLoop.run(client);
    } else {
      loop.run(client);
    }
  }

  /** Makes this session the running client. */
  void enter(Session session) {
    steps.enter(session);
  }

  /** Records that no client is running. */
  void leave() {
    steps.leave();
  }

  /**
   * Serves the blocked clients that were woken by a write that came from no client, or by the end
   * of a pause.
   */
  public void serveWoken() {
    if (!scripts.isPaused()) {
      loop.serveWoken();
    }
  }

  /** Does periodic work, such as active expiry. Call it about ten times a second. */
  public void tick() {
    if (!scripts.isPaused()) {
      expiry.tick();
    }
    copy.stats()
        .sample(copy.clock().monotonicMs(), copy.ticks().coveredTicks(), copy.keyspace().stats());
    blocking.tick();
    pause.tick();
  }

  /** Whether {@link #tick} has no work until the next message. */
  boolean isIdle() {
    return copy.stats().isQuiet()
        && !scripts.isPaused()
        && !pause.isActive()
        && blocking.isIdle()
        && expiry.isIdle();
  }
}
