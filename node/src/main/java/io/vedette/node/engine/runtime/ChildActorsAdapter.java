package io.vedette.node.engine.runtime;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Spawns the child actors of a shard copy. A copy starts serving before it has an actor; children
 * requested until then start when the actor does, and their messages are buffered. Confined to the
 * shard's thread.
 */
public final class ChildActorsAdapter {
  /**
   * A child actor.
   *
   * @param <M> its message type
   */
  @FunctionalInterface
  public interface Child<M> {
    void tell(M message);
  }

  private final Runnable wanted;
  private final List<Runnable> early = new ArrayList<>();
  private ActorContext<?> parent;
  private boolean isStarted;

  /**
   * @param wanted called when a child has to wait because the copy's actor has not started yet
   */
  public ChildActorsAdapter(Runnable wanted) {
    this.wanted = wanted;
  }

  /** Sets the parent of the children. They start only after {@link #start}. */
  public void bind(ActorContext<?> actor) {
    parent = actor;
  }

  /**
   * Starts the children that were requested so far. Akka allows a spawn only while the parent
   * handles a message, so all messages must go through the parent from here on.
   */
  public void start() {
    isStarted = true;
    early.forEach(Runnable::run);
    early.clear();
  }

  /** Spawns an actor. The name must be unique. */
  public <M> Child<M> spawn(Behavior<M> behavior, String name, DispatcherSelector where) {
    return begin(actor -> actor.spawn(behavior, name, where));
  }

  /** Spawns an anonymous actor. */
  public <M> Child<M> spawn(Behavior<M> behavior, DispatcherSelector where) {
    return begin(actor -> actor.spawnAnonymous(behavior, where));
  }

  private <M> Child<M> begin(Function<ActorContext<?>, ActorRef<M>> start) {
    if (isStarted) {
      return start.apply(parent)::tell;
    }
    EarlyChild<M> child = new EarlyChild<>();
    early.add(() -> child.onSpawned(start.apply(parent)));
    wanted.run();
    return child;
  }

  /**
   * Buffers messages until the actor starts. There are few, because a child gets its next task only
   * after it finishes the previous one.
   */
  private static final class EarlyChild<M> implements Child<M> {
    private final List<M> pendingMessages = new ArrayList<>();
    private ActorRef<M> actor;

    @Override
    public void tell(M message) {
      if (actor == null) {
        pendingMessages.add(message);
      } else {
        actor.tell(message);
      }
    }

    void onSpawned(ActorRef<M> begun) {
      actor = begun;
      pendingMessages.forEach(begun::tell);
      pendingMessages.clear();
    }
  }
}
