package io.vedette.node.proxy.upstream;

import io.vedette.offheap.PagedBytes;
import java.util.List;

/** The sender of commands on an upstream connection: a client session or the proxy itself. */
public interface Requester {
  /** RESP version of its replies. */
  int protocol();

  /** What it wrote, for WAIT. */
  UnconfirmedWrites written();

  /** What the shard must hear right before its next command; null for nothing, as for most. */
  byte[] preface();

  /** Its transaction was void, for the scripts in it need these keys of other shards. */
  void onUndeclaredKeys(List<byte[]> keys);

  /** Whether a request would take an element for a client that has disconnected. */
  default boolean hasAbandoned(PendingCommand pending) {
    return false;
  }

  /** Its next commands start when all so far are answered. */
  void pauseUntilAnswered();

  /** The same, since the newest may wait for keys there. */
  void mayWaitAt(WaitLocation at);

  /** The reply of one of its commands. */
  void onReply(PendingCommand pending, byte[] bytes, int from, int to);

  /** The same of a long reply; who keeps it retains it. */
  void onReply(PendingCommand pending, PagedBytes reply);

  /** A shard has said that one of its commands waits. */
  void onBlocked(PendingCommand wait, WaitLocation at);

  /** One of its commands waits no longer. */
  void onUnblocked(PendingCommand wait);
}
