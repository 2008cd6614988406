package io.vedette.node.engine.dispatch;

import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.vedette.node.engine.runtime.ShardMessage;

/**
 * The actor of one shard copy; it passes every message to {@link ShardMessageHandler}. Its
 * dispatcher is the event loop of the copy's port; see {@link ShardRunner}.
 *
 * <p>Supervision: the actor is never restarted or resumed, because a failure may leave the data
 * half changed; the handler escalates every failure to {@link
 * io.vedette.node.engine.CopyHost#fail}, which stops the process.
 */
public final class ShardActor extends AbstractOnMessageBehavior<ShardMessage> {
  private final ShardMessageHandler handler;

  private ShardActor(ActorContext<ShardMessage> context, ShardMessageHandler handler) {
    super(context);
    this.handler = handler;
  }

  /**
   * Spawns the actor for a copy that is already running.
   *
   * @param dispatcher the dispatcher that is the event loop of the copy's port
   */
  public static void begin(
      ActorContext<?> parent, ShardRunner copy, String name, String dispatcher) {
    parent.spawn(create(copy), name, DispatcherSelector.fromConfig(dispatcher));
  }

  private static Behavior<ShardMessage> create(ShardRunner copy) {
    return Behaviors.setup(context -> {
      copy.children().bind(context);
      return new ShardActor(context, copy.handOver(context.getSelf()::tell));
    });
  }

  @Override
  public Behavior<ShardMessage> onMessage(ShardMessage message) {
    handler.on(message);
    return this;
  }
}
