package io.vedette.node.proxy.upstream.queue;

import io.vedette.node.proxy.upstream.link.KnownMaster;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.protocol.resp.CommandBatch;

/** The connection that holds a command, as waits and exactly-once writes see it. */
public interface CommandOwner extends WaitLocation {
  KnownMaster shard();

  int protocol();

  boolean ownsKeysOf(CommandBatch request);

  /** Forwards a command to the shards that own its keys now. */
  void reroute(PendingCommand pending);

  boolean isExactlyOnce();

  /** Queues a command that was accepted earlier. The parking size limit does not apply. */
  void requeue(PendingCommand pending);

  /** Frees the stored request of a command that will not be sent from this connection again. */
  void release(PendingCommand pending);

  /** Queues a request from the proxy itself. Its reply is discarded. */
  void addInternal(Kind kind, byte[] request);

  /** Closes the socket and schedules an immediate reconnect, unless the shard was removed. */
  void abandonSocket();

  /** Invalidates all client-side caches if keys were tracked on this connection. */
  void invalidateClientCaches();
}
