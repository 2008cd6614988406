package io.vedette.node.subsystem.lostwrites;

import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Behaviors;
import io.vedette.node.engine.runtime.ShardRuntime;

/**
 * Runs one blocking task, such as that of a {@link PreservationQueue}, and then stops.
 *
 * <p>Supervision: the task reports its own failure to the shard.
 */
final class PreservationActor {
  private PreservationActor() {}

  /** Starts the actor as a child of the copy, on a blocking dispatcher. */
  static void start(ShardRuntime ports, Runnable task) {
    ports.children().spawn(create(task), DispatcherSelector.blocking());
  }

  static Behavior<Void> create(Runnable task) {
    return Behaviors.setup(_ -> {
      task.run();
      return Behaviors.stopped();
    });
  }
}
