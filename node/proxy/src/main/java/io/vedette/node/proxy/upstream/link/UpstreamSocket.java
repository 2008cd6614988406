package io.vedette.node.proxy.upstream.link;

import io.vedette.offheap.PagedBytes;

/** The socket to a shard copy, as seen by its {@link SocketOwner}. */
public interface UpstreamSocket {
  /** Copies the bytes, to be sent by {@link #flush}. */
  void write(byte[] bytes, int from, int to);

  /** Queues a large value, which is shared until it has been sent. */
  default void write(PagedBytes pages) {
    byte[] copy = pages.toByteArray();
    write(copy, 0, copy.length);
  }

  void flush();

  /**
   * Resumes or pauses reading, if the socket has flow control. A read that is under way can still
   * arrive.
   */
  default void setReading(boolean on) {}

  /** Repeats the handshake after a refusal. On success, database 0 is selected. */
  void repeatHandshake();

  void close();
}
