package io.vedette.node.proxy.upstream.queue;

/** Receives the replies to the per-shard requests of a command, to merge them into one reply. */
public interface ReplyCollector {
  /** Receives the reply to one subrequest. */
  void onPart(int index, byte[] bytes, int from, int to);

  /**
   * Whether the collector has no use for a reply of this size, and accepts an empty one instead.
   */
  default boolean drops(long replyBytes) {
    return false;
  }
}
