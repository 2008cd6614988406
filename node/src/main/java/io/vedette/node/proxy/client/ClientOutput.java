package io.vedette.node.proxy.client;

import io.vedette.offheap.PagedBytes;

/** The operations that a session needs on its client's socket: output, flow control and closing. */
public interface ClientOutput {
  /** Takes over a copy of the bytes; they leave at the end of the loop iteration. */
  void append(byte[] bytes, int from, int to);

  /** The same of a long value, which is retained until it has left. */
  default void append(PagedBytes pages) {
    byte[] copy = pages.toByteArray();
    append(copy, 0, copy.length);
  }

  /** Whether its next command may run: it takes its replies, or there is room for them. */
  boolean hasRoom();

  /** Bytes that the client has not taken yet. */
  long queuedBytes();

  /** Begins or ends taking input. */
  void setReading(boolean on);

  /** Closes the connection after what was appended has left. */
  void closeAfterOutput();

  /** Closes the connection now. */
  void close();
}
