package io.vedette.node.proxy.upstream;

/** Makes one reply of those to the parts of a command. */
public interface ReplyCollector {
  /** One part's reply. */
  void onPart(int index, byte[] bytes, int from, int to);
}
