package io.vedette.node.proxy.upstream;

import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.channel.ChannelKind;
import io.vedette.store.channel.ChannelName;

/** The services that an event loop provides to its upstream connections. */
public interface UpstreamContext {
  /** Monotonic milliseconds, as of the loop's last input. */
  long nowMs();

  PendingCommand.Pool pool();

  FailoverBufferLimit bufferLimit();

  /** Returns a new id for a request that a push frame answers. */
  long nextWaitId();

  /** Returns a random number from 0 (inclusive) to the bound (exclusive). */
  int randomBelow(int bound);

  /** Opens a socket and reports the outcome to its owner. */
  UpstreamSocket connect(SocketOwner upstream);

  /** The upstream connection has something to send at the end of the iteration. */
  void markDirty(UpstreamConnection upstream);

  /** Has every {@link SubscriptionConnection} flush at the end of the iteration. */
  void flushSubscriptions();

  /** Has every upstream connection be told soon that time has passed. */
  void scheduleTick();

  /** The reply of a command arrived. */
  void answer(PendingCommand pending, byte[] bytes, int from, int to);

  /** The same for a whole array. */
  void answer(PendingCommand pending, byte[] reply);

  /** The command is answered by an error of the proxy's own. */
  void fail(PendingCommand pending, String error);

  byte[] nullArray(int protocol);

  /** Whether the keys of a request that waits at an upstream connection are its shard's. */
  boolean isRoutedCorrectly(UpstreamConnection upstream, CommandBatch request);

  /** Whether a rerouted request becomes a cross-shard transaction. */
  boolean needsTransaction(CommandBatch request);

  /** Sends a command on for which that is not so. */
  void reroute(UpstreamConnection upstream, PendingCommand stray);

  /** Some users' writes are confirmed by other policies from now on. */
  void policiesChanged();

  /** An upstream connection for clients' commands has a new socket. */
  void onUpstreamConnected(UpstreamConnection upstream);

  /** An upstream connection for clients' commands has lost its socket. */
  void onUpstreamLost();

  /** Takes a push frame about changed keys; false if it is another one. */
  boolean handleInvalidation(byte[] bytes, int from, int to);

  /** A message for the subscribers of a channel or pattern; its first byte may be changed. */
  void deliver(ChannelKind kind, ChannelName name, byte[] bytes, int from, int to);

  /** Called when subscribers may have missed messages of a shard. */
  void onMessagesMissed();
}
