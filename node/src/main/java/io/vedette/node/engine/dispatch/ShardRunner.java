package io.vedette.node.engine.dispatch;

import io.vedette.node.engine.loop.LoopTicker;
import io.vedette.node.engine.runtime.ChildActorsAdapter;
import io.vedette.node.engine.runtime.ShardInbox;
import io.vedette.node.engine.runtime.ShardMessage;
import io.vedette.node.engine.runtime.ShardRuntime;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs a shard copy on the event loop of its port, so that messages and socket I/O share one
 * thread. Messages run as event loop tasks until the actor system has started, and through {@link
 * ShardActor} afterwards. This lets the copy serve earlier.
 */
public final class ShardRunner implements ShardInbox {
  private final ScheduledExecutorService loop;
  private final ChildActorsAdapter children;
  private volatile ShardInbox way = this::sendToLoop;
  // Confined to the shard's thread.
  private ShardMessageHandler handler;
  private boolean isActor;

  /**
   * Starts a copy.
   *
   * @param loop the event loop of its port
   * @param ticker the ticker of that loop
   * @param assembly builds the copy on its thread
   * @param failed called if building it fails
   * @param requestActorStart called when a task needs the copy's actor to start
   */
  public ShardRunner(
      ScheduledExecutorService loop,
      LoopTicker ticker,
      Function<ShardRuntime, ShardMessageHandler> assembly,
      Consumer<Throwable> failed,
      Runnable requestActorStart) {
    this.loop = loop;
    this.children = new ChildActorsAdapter(requestActorStart);
    loop.execute(() -> {
      try {
        begin(assembly);
        ticker.add(handler::onTickDue);
      } catch (RuntimeException | Error e) {
        failed.accept(e);
      }
    });
  }

  private void begin(Function<ShardRuntime, ShardMessageHandler> assembly) {
    ShardRuntime ports =
        new ShardRuntime(
            children,
            loop,
            this,
            client -> tell(new ShardMessage.Input(client)),
            () -> handler.resumeStalled(),
            this::schedule);
    handler = assembly.apply(ports);
  }

  private Runnable schedule(long delayMs, ShardMessage message) {
    Future<?> due = loop.schedule(() -> tell(message), delayMs, TimeUnit.MILLISECONDS);
    return () -> due.cancel(false);
  }

  @Override
  public void tell(ShardMessage message) {
    way.tell(message);
  }

  /** A message that was sent just before the actor started is forwarded to the actor. */
  private void sendToLoop(ShardMessage message) {
    loop.execute(() -> {
      if (isActor) {
        way.tell(message);
      } else {
        handler.on(message);
      }
    });
  }

  ChildActorsAdapter children() {
    return children;
  }

  /** Routes all further messages through the copy's actor. Called on the shard's thread. */
  ShardMessageHandler handOver(ShardInbox actor) {
    // Switch in a task of its own, so that the messages already queued on the loop run first.
    loop.execute(() -> {
      way = actor;
      isActor = true;
      actor.tell(ShardMessage.ActorStarted.INSTANCE);
    });
    return handler;
  }
}
