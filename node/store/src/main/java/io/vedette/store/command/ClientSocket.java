package io.vedette.store.command;

import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ReplyBuffer;
import java.util.Optional;

/** The operations that command execution may perform on a client's socket. Shard's thread only. */
public interface ClientSocket {
  /**
   * Sends bytes that were produced outside a batch of this client, for example a late WAIT reply.
   */
  void send(byte[] bytes, int offset, int length);

  /** Sends all that was written; long values are shared until they have left. */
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

  /** As {@link #send}, but the bytes may wait for what follows until {@link #flush}. */
  default void sendLater(byte[] bytes, int offset, int length) {
    send(bytes, offset, length);
  }

  /** Sends what {@link #sendLater} left waiting. */
  default void flush() {}

  /** Whether the client takes what is sent; who produces output by itself waits until it does. */
  boolean isWritable();

  /** Whether the client's next command may run: it takes its replies, or there is room for them. */
  default boolean hasOutputCapacity() {
    return isWritable();
  }

  /** What has arrived of a command that is not complete; null if nothing has. */
  default CommandBatch arriving() {
    return null;
  }

  /** Reports that the actor that has taken over the connection has handled this much input. */
  default void onInputHandled(int bytes) {}

  /** Bytes of replies that have not left yet. */
  default long outputBytes() {
    return 0;
  }

  /** Whether the client is connected with TLS. */
  default boolean isEncrypted() {
    return false;
  }

  /** Number of the socket in this process, -1 if there is none. */
  default int fileDescriptor() {
    return -1;
  }

  /**
   * Has the socket carry connections to other copies from now on; for this one it ends with {@link
   * #close}. Returns what its peer is to be answered; empty if it stays what it is.
   */
  default Optional<String> upgradeToMux() {
    return Optional.empty();
  }

  /** Closes the connection after what was sent has left. */
  void close();

  /** Closes the connection at once, for example because its peer takes nothing any more. */
  void abort();
}
