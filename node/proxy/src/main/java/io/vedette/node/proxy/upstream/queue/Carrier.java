package io.vedette.node.proxy.upstream.queue;

import io.vedette.node.proxy.upstream.link.KnownMaster;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.protocol.confirm.ConfirmPolicy;

/**
 * A connection to a master, as the commands on it see it. It sends them in order, and reports each
 * outcome to the command's {@link CommandQueue}. After a refusal, the master executes none of the
 * commands behind it.
 */
public interface Carrier extends WaitLocation {
  KnownMaster shard();

  int protocol();

  /** Returns the write confirmation policy, or null for the default policy of the shard. */
  ConfirmPolicy policy();

  WatchStatus watch();

  /** Returns the buffer in which consecutive requests can be sent with one copy. */
  ResendBuffer resendBuffer();

  boolean isExactlyOnce();

  /** Whether the connection carries only reads that another connection would have delayed. */
  boolean isBypass();

  /**
   * Whether the connection takes no more commands, because its shard or its only client is gone.
   */
  boolean isRetired();

  /** Whether the connection was closed by its only client, possibly with commands in flight. */
  boolean isAbandoned();

  /**
   * Appends a command to the next batch. It answers no command.
   *
   * @return false if a new command would exceed the {@link FailoverBufferLimit}
   */
  boolean tryEnqueue(PendingCommand command, boolean isNew);

  /** Queues a request from the proxy itself. Its reply is discarded. */
  void addInternal(Kind kind, byte[] request);

  /** Makes the master keep the messages of all later commands until a closed gate opens. */
  void pauseForwardingUntil(MessageGate gate);

  /** Closes the socket and schedules an immediate reconnect, unless the shard was removed. */
  void abandonSocket();

  /** Invalidates all client-side caches if keys were tracked on this connection. */
  void invalidateClientCaches();

  /** Whether a new command would wait, because no master accepts commands on this connection. */
  boolean isParking();
}
