package io.vedette.node.engine;

/** Sends messages to a shard copy from any thread. */
@FunctionalInterface
public interface ShardInbox {
  /** Has the copy handle a message, behind those that it was told before; does not wait. */
  void tell(ShardMessage message);
}
