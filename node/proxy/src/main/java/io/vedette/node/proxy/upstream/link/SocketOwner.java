package io.vedette.node.proxy.upstream.link;

import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.ReplyBuffer;

/**
 * The user of an {@link UpstreamSocket} to a shard's master or to another copy. It receives the
 * socket's replies and connection events.
 */
public interface SocketOwner {
  KnownMaster shard();

  /** Returns the copy to connect to. */
  default ShardTarget target() {
    return shard().target();
  }

  /** Whether the handshake must verify that the copy is the master. */
  default boolean wantsMaster() {
    return true;
  }

  /**
   * Whether {@link #onReply} gets the input after the handshake as it arrives, instead of whole
   * replies.
   */
  default boolean wantsRawInput() {
    return false;
  }

  /** Returns the name of the connection in the copy's CLIENT LIST. */
  default String clientName(String proxyName) {
    return "proxy:" + proxyName;
  }

  /** Returns the RESP version of the socket's replies. */
  int protocol();

  /** Writes setup commands to follow the handshake; returns their number. */
  default int writeSetup(ReplyBuffer out) {
    return 0;
  }

  /** Handles the reply to a setup command; returns whether the connection is usable. */
  default boolean onSetupReply(byte[] bytes, int from, int to) {
    return true;
  }

  /** Called when the socket is connected and the handshake has been accepted. */
  void onReady(UpstreamSocket which);

  /** Connecting failed, or the shard refused the handshake. */
  void onConnectFailed(UpstreamSocket which);

  /** Called when the master temporarily refuses a repeated handshake. */
  default void onStillRefused(UpstreamSocket which) {
    onConnectFailed(which);
  }

  /** Called before the socket closes, because the copy has rejected the handshake. */
  default void onRejected(byte[] bytes, int from, int to) {}

  void onSocketLost(UpstreamSocket which);

  /** Called when bytes arrive, before the replies in them are delivered. */
  void onProgress();

  /**
   * Handles one complete reply or push frame.
   *
   * @return false if it is unexpected, so that the connection must be closed
   */
  boolean onReply(byte[] bytes, int from, int to);

  /** Handles a large bulk reply. The receiver must retain it to keep it. */
  default boolean onReply(PagedBytes reply) {
    byte[] copy = reply.toByteArray();
    return onReply(copy, 0, copy.length);
  }
}
