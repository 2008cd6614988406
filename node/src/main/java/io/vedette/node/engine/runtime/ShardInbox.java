package io.vedette.node.engine.runtime;

/** Sends messages to a shard copy from any thread. */
@FunctionalInterface
public interface ShardInbox {
  /** Enqueues a message in order, without blocking. */
  void tell(ShardMessage message);
}
