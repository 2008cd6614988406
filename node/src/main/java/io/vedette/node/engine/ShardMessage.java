package io.vedette.node.engine;

import java.util.function.Consumer;

/** A message to a shard copy. */
public sealed interface ShardMessage
    permits SubsystemMessage,
        ShardMessage.Input,
        ShardMessage.Writable,
        ShardMessage.Connected,
        ShardMessage.Ended,
        ShardMessage.Disconnected,
        ShardMessage.Task,
        ShardMessage.DataTask,
        ShardMessage.ToSubsystem,
        ShardMessage.Retire,
        ShardMessage.Tick {
  /** A client has input to execute. */
  record Input(ClientInputQueue client) implements ShardMessage {}

  /** A client's connection can accept replies again. */
  record Writable(ClientInputQueue client) implements ShardMessage {}

  /** A client has connected. */
  record Connected(ClientInputQueue client) implements ShardMessage {}

  /** A client has ended its input. Everything that it sent is ahead of this message. */
  record Ended(ClientInputQueue client) implements ShardMessage {}

  /** A client's connection is closed. */
  record Disconnected(ClientInputQueue client) implements ShardMessage {}

  /** A task to run on the shard's thread, in order with the other messages. */
  record Task(Runnable task) implements ShardMessage {}

  /**
   * A task that reads or changes the whole data set, and therefore waits while a script is paused.
   *
   * @param streamBytes the bytes of the master's stream that the task holds while it waits
   */
  record DataTask(long streamBytes, Runnable task) implements ShardMessage {}

  /**
   * A message for the subsystem of the given class.
   *
   * @param <P> the subsystem's type
   */
  record ToSubsystem<P extends Subsystem>(Class<P> subsystem, Consumer<P> what)
      implements ShardMessage {}

  /**
   * The process is stopping. The copy permanently gives up its lease and then runs {@code then},
   * which closes the port. The order matters: sentinels take a closed port as proof that this copy
   * can no longer acknowledge writes.
   */
  record Retire(Runnable then) implements ShardMessage {}

  /** The periodic timer, sent every 100 ms. */
  enum Tick implements ShardMessage {
    INSTANCE
  }
}
