package io.vedette.node.engine.runtime;

import io.vedette.node.engine.client.ClientInputQueue;

/**
 * A message to a shard copy. The cases here belong to the engine; each subsystem adds its own
 * protocol through {@link SubsystemMessage}.
 */
public sealed interface ShardMessage
    permits SubsystemMessage,
        ShardMessage.Input,
        ShardMessage.Writable,
        ShardMessage.Connected,
        ShardMessage.Ended,
        ShardMessage.Disconnected,
        ShardMessage.BlockTimeout,
        ShardMessage.ResumeScript,
        ShardMessage.FlushPushes,
        ShardMessage.ActorStarted,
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

  /**
   * The earliest timeout of a blocked client has expired.
   *
   * @param deadlineMs the monotonic time that the timer was set for; identifies a canceled timer
   */
  record BlockTimeout(long deadlineMs) implements ShardMessage {}

  /** The paused script may run its next time slice. */
  enum ResumeScript implements ShardMessage {
    INSTANCE
  }

  /** Clients have buffered push messages to flush. */
  enum FlushPushes implements ShardMessage {
    INSTANCE
  }

  /**
   * The first message that goes through {@link io.vedette.node.engine.dispatch.ShardActor}. Child
   * actors can start now.
   */
  enum ActorStarted implements ShardMessage {
    INSTANCE
  }

  /**
   * The process is stopping. The copy permanently gives up its lease and then calls {@link
   * io.vedette.node.engine.CopyHost#onRetired}, which closes the port. The order matters: sentinels
   * take a closed port as proof that this copy can no longer acknowledge writes.
   */
  enum Retire implements ShardMessage {
    INSTANCE
  }

  /** The periodic timer, sent every 100 ms. */
  enum Tick implements ShardMessage {
    INSTANCE
  }
}
