package io.vedette.node.proxy.upstream;

/** Receives the replies to the per-shard requests of a command, to merge them into one reply. */
public interface ReplyCollector {
  /** One part's reply. */
  void onPart(int index, byte[] bytes, int from, int to);
}
