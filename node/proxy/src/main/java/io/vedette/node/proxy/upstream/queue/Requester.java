package io.vedette.node.proxy.upstream.queue;

import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.WaitingStatus;
import java.util.Map;

/** The sender of commands on an upstream connection: a client session or the proxy itself. */
public interface Requester {
  /** Returns the RESP version of the requester's replies. */
  int protocol();

  /** Returns the record of the requester's writes, for WAIT. */
  UnconfirmedWrites written();

  /** Returns the request to send directly before the next command; null for none. */
  byte[] preface();

  /** Whether the request may block on keys although its client has disconnected. */
  default boolean hasAbandoned(PendingCommand pending) {
    return false;
  }

  /** Identifies the requester in log messages. */
  default String describe() {
    return "a client";
  }

  /** Returns the owner of the requester's submitted commands. */
  CommandQueue queue();

  /**
   * Called when a command continues on another connection than the one that it was submitted to.
   */
  default void onRerouted() {}

  /** Delays further commands, because the last one may block at the given location. */
  void mayWaitAt(WaitLocation at);

  void onReply(PendingCommand pending, byte[] bytes, int from, int to);

  /**
   * Disconnects the client after an unexpected exception, which may have lost one of its replies.
   * Returns false if there is no client.
   */
  default boolean tryAbort(Throwable cause) {
    return false;
  }

  /** Returns true if the reply is dropped for lack of memory, and the read is repeated later. */
  default boolean tryPostpone(PendingCommand read, long replyBytes) {
    return false;
  }

  /** Delivers a large reply. The receiver must retain it to keep it. */
  void onReply(PendingCommand pending, PagedBytes reply);

  /** Receives the {@linkplain WaitingStatus pinned arguments} of a command that has blocked. */
  default void onArgumentsPinned(PendingCommand wait, Map<Integer, String> pinned) {}

  /** Called when a shard reports that a command has blocked. */
  void onBlocked(PendingCommand wait, WaitLocation at);

  /** Called when a command is no longer blocked. */
  void onUnblocked(PendingCommand wait);

  /** Called when a command is answered or blocks, before its request is released. */
  default void endTiming(PendingCommand command) {}
}
