package io.vedette.node.proxy.client.reply;

import io.vedette.offheap.PagedBytes;

/** The operations that a session needs on its client's socket: output, flow control and closing. */
public interface ClientOutput {
  /** Copies the bytes, to be sent at the end of the loop iteration. */
  void append(byte[] bytes, int from, int to);

  /** Appends a large value, which is retained until it has been sent. */
  default void append(PagedBytes pages) {
    byte[] copy = pages.toByteArray();
    append(copy, 0, copy.length);
  }

  /** Appends a push message, which other clients may get too. */
  default void appendMessage(byte[] bytes, int from, int to) {
    append(bytes, from, to);
  }

  /** Whether there is room for more replies, so that the client's next command may run. */
  boolean hasOutputCapacity();

  /** Returns the number of output bytes not yet sent. */
  long queuedBytes();

  /** Counts the session's buffers after a reply or a message, which may close the connection. */
  default void countMemory() {}

  /** Whether a reply fits beside the unread ones, without waiting for a turn. */
  default boolean hasRoomFor(long replyBytes) {
    return true;
  }

  /** Reserves memory for a reply. After false, call {@link #awaitReplyMemory}. */
  default boolean reserveReply(long bytes) {
    return true;
  }

  /** Runs a task when memory for a reply is reserved or no longer needed. */
  default void awaitReplyMemory(long bytes, Runnable onTurn) {
    onTurn.run();
  }

  /** Ends the reservation of {@link #awaitReplyMemory}. */
  default void releaseReply() {}

  /** Whether the client has closed the connection, even if the session has not been told yet. */
  default boolean hasClientClosed() {
    return false;
  }

  /**
   * Whether the client has rejected output, as a closed socket does and a half-closed one does not.
   */
  default boolean isReset() {
    return false;
  }

  /** Resumes or pauses reading from the socket. */
  void setReading(boolean on);

  /** Closes the connection after all output has been sent. */
  void closeAfterOutput();

  /** Closes the connection now. */
  void close();
}
