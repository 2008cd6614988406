package io.vedette.node.subsystem.replication;

import io.vedette.offheap.PagedBytes;

/** The connection to a replica, as replication uses it. Shard's thread only. */
public interface ReplicaOutput {
  /** Sends bytes, which may be changed once this returns. */
  void send(byte[] bytes, int offset, int length);

  /** Sends a range of a large value, which is retained until it has been sent. */
  default void send(PagedBytes pages, int from, int length) {
    byte[] copy = new byte[length];
    pages.copyTo(from, copy, 0, length);
    send(copy, 0, length);
  }

  /** Whether the connection takes more; if not, its owner is told when it does again. */
  boolean isWritable();

  /** Closes the connection at once. */
  void close();

  /** Closes the connection when all that was sent has left. */
  void closeAfterSending();
}
