package io.vedette.node.engine.dispatch;

import io.vedette.node.engine.CopyHost;
import io.vedette.node.engine.CopyStartup;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.client.ClientInputQueue;
import io.vedette.node.engine.client.Clients;
import io.vedette.node.engine.execution.BlockedClientHandler;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.engine.propagation.WriteStream.HoldReason;
import io.vedette.node.engine.runtime.BackgroundScheduler;
import io.vedette.node.engine.runtime.ShardMessage;
import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.node.engine.runtime.TickPacer;
import java.util.List;
import java.util.Objects;

/**
 * Dispatches each {@link ShardMessage} to {@link ShardCore} or a subsystem, which make the
 * decisions. Confined to the shard's thread.
 */
public final class ShardMessageHandler {
  private static final int TICKS_PER_SECOND = 10;

  private final ShardCopyContext copy;
  private final TickPacer ticks;
  private final CopyHost host;
  private final ShardCore core;
  private final BlockedClientHandler blocking;
  private final ScriptScheduler scriptScheduler;
  private final DeferredDuringScript deferredMessages = new DeferredDuringScript();
  private final Clients clients;
  private final WriteStream stream;
  private final List<Subsystem> subsystems;
  private final Runnable[] afterMessageHooks;
  private int ticksToCheck = TICKS_PER_SECOND;

  /** Starts a copy whose subsystems are installed and connected. */
  public ShardMessageHandler(
      ShardCopyContext copy,
      ShardCore core,
      BlockedClientHandler blocking,
      ScriptScheduler scriptScheduler,
      WriteStream stream,
      CopyHost host,
      CopyStartup start) {
    this.copy = copy;
    this.ticks = copy.ticks();
    this.host = host;
    this.core = core;
    this.blocking = blocking;
    this.scriptScheduler = scriptScheduler;
    this.clients = copy.clients();
    this.stream = stream;
    this.subsystems = copy.subsystems();
    this.afterMessageHooks =
        subsystems.stream()
            .map(Subsystem::afterMessageHook)
            .filter(Objects::nonNull)
            .toArray(Runnable[]::new);
    start.begin();
    endTurn();
  }

  /** Called ten times a second. Sends the copy a tick unless it is idle. */
  void onTickDue() {
    if (!ticks.trySkip()) {
      copy.ports().inbox().tell(ShardMessage.Tick.INSTANCE);
    }
  }

  void on(ShardMessage message) {
    ticks.wake();
    try {
      if (waitsForScript(message)) {
        deferredMessages.add(message);
        stream.holdStream(HoldReason.PAUSED_SCRIPT, deferredMessages.isFull());
      } else {
        handle(message);
      }
      while (!deferredMessages.isEmpty() && !scriptScheduler.isPaused()) {
        ShardMessage next = deferredMessages.remove();
        stream.holdStream(HoldReason.PAUSED_SCRIPT, deferredMessages.isFull());
        handle(next);
      }
    } catch (RuntimeException | Error e) {
      // Stop the whole process. Stopping only the copy would leave its port open and its clients
      // waiting forever.
      host.fail(e);
    }
  }

  private boolean waitsForScript(ShardMessage message) {
    return scriptScheduler.isPaused()
        && switch (message) {
          case SubsystemMessage addressed -> addressed.accessesData();
          case ShardMessage.Ended ended -> scriptScheduler.isRunningFor(ended.client());
          case ShardMessage.Disconnected gone -> scriptScheduler.isRunningFor(gone.client());
          default -> false;
        };
  }

  private void handle(ShardMessage message) {
    BackgroundScheduler background = copy.background();
    boolean accruesBackgroundTime =
        background.hasWork() && !(message instanceof BackgroundScheduler.Message);
    long startedNs = accruesBackgroundTime ? copy.clock().monotonicNs() : 0;
    dispatch(message);
    if (accruesBackgroundTime
        && !scriptScheduler.isPaused()
        && background.afterClientWork(startedNs)) {
      core.serveWoken();
      endTurn();
    }
  }

  private void dispatch(ShardMessage message) {
    switch (message) {
      case ShardMessage.Input input -> run(input.client());
      case ShardMessage.Writable writable -> run(writable.client());
      case SubsystemMessage addressed -> copy.messages().dispatch(addressed);
      case ShardMessage.Connected connected -> clients.onConnected(connected.client());
      case ShardMessage.Ended ended -> run(ended.client().ended());
      case ShardMessage.Disconnected gone -> run(clients.onDisconnected(gone.client()));
      case ShardMessage.BlockTimeout timeout -> blocking.onTimeout(timeout.deadlineMs());
      case ShardMessage.ResumeScript _ -> scriptScheduler.resume();
      case ShardMessage.FlushPushes _ -> copy.pushes().flush();
      case ShardMessage.ActorStarted _ -> copy.ports().children().start();
      case ShardMessage.Retire _ -> {
        subsystems.forEach(Subsystem::retire);
        host.onRetired();
      }
      case ShardMessage.Tick _ -> {
        core.tick();
        ticksToCheck -= ticks.coveredTicks();
        if (ticksToCheck <= 0) {
          ticksToCheck = TICKS_PER_SECOND;
          clients.closeIdleAndSlow(copy.clock().wallMs());
        }
        subsystems.forEach(Subsystem::tick);
      }
    }
    core.serveWoken();
    endTurn();
    if (message == ShardMessage.Tick.INSTANCE) {
      ticks.onTicked(idleUntilMs());
    }
  }

  private long idleUntilMs() {
    long untilMs = core.isIdle() && !copy.background().hasWork() ? TickPacer.IDLE : TickPacer.BUSY;
    for (int i = 0; i < subsystems.size() && untilMs != TickPacer.BUSY; i++) {
      untilMs = Math.min(untilMs, subsystems.get(i).idleUntilMs());
    }
    return untilMs;
  }

  private void endTurn() {
    for (Runnable each : afterMessageHooks) {
      each.run();
    }
  }

  private void run(ClientInputQueue client) {
    core.run(client);
    clients.closeIfTooSlow(client, copy.clock().wallMs());
    clients.leaveIfDone(client);
  }

  /** Resumes all postponed clients. */
  void resumeStalled() {
    for (ClientInputQueue client : clients.stalled()) {
      copy.ports().inbox().tell(new ShardMessage.Input(client));
    }
  }
}
