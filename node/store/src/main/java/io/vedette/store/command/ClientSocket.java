package io.vedette.store.command;

import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ReplyBuffer;

/** The operations that command execution may perform on a client's socket. Shard's thread only. */
public interface ClientSocket {
  /**
   * Sends bytes that were produced outside a batch of this client, for example a late WAIT reply.
   */
  void send(byte[] bytes, int offset, int length);

  /** Sends the buffer's content. Large values are shared until they have been sent. */
  default void send(ReplyBuffer replies) {
    byte[] all = replies.toByteArray();
    send(all, 0, all.length);
  }

  /** Sends a range of a large value, which is shared until it has been sent. */
  default void send(PagedBytes pages, int from, int length) {
    byte[] copy = new byte[length];
    pages.copyTo(from, copy, 0, length);
    send(copy, 0, length);
  }

  /** Like {@link #send}, but may buffer the bytes until {@link #flush}. */
  default void sendLater(byte[] bytes, int offset, int length) {
    send(bytes, offset, length);
  }

  /** Sends the bytes that {@link #sendLater} has buffered. */
  default void flush() {}

  /** Whether the socket accepts more output. Streaming producers must wait while it does not. */
  boolean isWritable();

  /** Whether there is enough room for replies to run the client's next command. */
  default boolean hasOutputCapacity() {
    return isWritable();
  }

  /** Reserves memory for a reply. After false, the client is resumed when it is its turn. */
  default boolean reserveReply(long bytes) {
    return true;
  }

  /** Called when output has been buffered behind a held reply. */
  default void onOutputHeld() {}

  /** Returns the partially received command; null if there is none. */
  default CommandBatch arriving() {
    return null;
  }

  /** Reports that this many input bytes were handled by the actor that took over the connection. */
  default void onInputHandled(int bytes) {}

  /** Returns the number of reply bytes not sent yet. */
  default long outputBytes() {
    return 0;
  }

  /** Whether the client is connected with TLS. */
  default boolean isEncrypted() {
    return false;
  }

  /** Returns the socket's file descriptor; -1 if there is none. */
  default int fileDescriptor() {
    return -1;
  }

  /** Closes the connection after pending output has been sent. */
  void close();

  /** Announces that {@link #close} follows the next reply. */
  default void expectClose() {}

  /** Closes the connection at once, for example because the peer has stopped reading. */
  void abort();
}
