package io.vedette.node.proxy.upstream;

import io.vedette.offheap.PagedBytes;

/** The socket to a shard copy, as seen by its {@link SocketOwner}. */
public interface UpstreamSocket {
  /** Takes over a copy of the bytes, to be sent by {@link #flush}. */
  void write(byte[] bytes, int from, int to);

  /** The same of a long value, which is shared until it has left. */
  default void write(PagedBytes pages) {
    byte[] copy = pages.toByteArray();
    write(copy, 0, copy.length);
  }

  void flush();

  /**
   * Asks a shard that refused commands whether it takes them now. If so, database 0 is selected, as
   * it is on a new connection.
   */
  void repeatHandshake();

  void close();
}
