package io.vedette.node.engine;

import java.util.function.Consumer;

/** A message to a shard copy. */
public sealed interface ShardMessage {
  /** A client has input to execute. */
  record Input(ClientInputQueue client) implements ShardMessage {}

  /** A client's connection has room for replies again. */
  record Writable(ClientInputQueue client) implements ShardMessage {}

  /** A client has connected. */
  record Connected(ClientInputQueue client) implements ShardMessage {}

  /** A client sends nothing more; what it sent before stands in front of this. */
  record Ended(ClientInputQueue client) implements ShardMessage {}

  /** A client's connection is closed. */
  record Disconnected(ClientInputQueue client) implements ShardMessage {}

  /** Something to do on the shard's thread, in its turn. */
  record Task(Runnable task) implements ShardMessage {}

  /**
   * The same where it reads or changes all data: it waits while a script stands half way.
   *
   * @param streamBytes of the master's stream that it holds meanwhile
   */
  record DataTask(long streamBytes, Runnable task) implements ShardMessage {}

  /**
   * A message for the subsystem of the given class.
   *
   * @param <P> its type
   */
  record ToSubsystem<P extends Subsystem>(Class<P> subsystem, Consumer<P> what)
      implements ShardMessage {}

  /**
   * The process ends: the copy gives up its lease for good, then runs what follows, which is to
   * close the port. In this order, since a closed port tells the sentinels that nobody can
   * acknowledge writes here any more.
   */
  record Retire(Runnable then) implements ShardMessage {}

  /** A tenth of a second has passed. */
  enum Tick implements ShardMessage {
    INSTANCE
  }
}
