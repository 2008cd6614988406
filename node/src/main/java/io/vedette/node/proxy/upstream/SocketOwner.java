package io.vedette.node.proxy.upstream;

import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.ReplyBuffer;

/**
 * The user of an {@link UpstreamSocket} to a shard's master or to another copy. It receives the
 * socket's replies and connection events.
 */
public interface SocketOwner {
  /** The shard whose master is spoken to. */
  ShardState shard();

  /** Where it is. */
  default ShardTarget target() {
    return shard().target();
  }

  /** Whether only the master will do, and is to say so. */
  default boolean wantsMaster() {
    return true;
  }

  /** Whether it says so much that a socket is worth sharing with those to other shards. */
  default boolean sharesSockets() {
    return false;
  }

  /** RESP version of its replies. */
  int protocol();

  /** Writes what it has to say behind the handshake; answers the number of lines. */
  default int writeSetup(ReplyBuffer out) {
    return 0;
  }

  /** Takes the answer to such a line; says whether the connection is of use. */
  default boolean onSetupReply(byte[] bytes, int from, int to) {
    return true;
  }

  /** The shell connected and the shard accepted the handshake. */
  void onReady(UpstreamSocket which);

  /** Connecting failed, or the shard refused the handshake. */
  void onConnectFailed(UpstreamSocket which);

  /** A master to which hands were shaken before does not take commands again yet. */
  default void onStillRefused(UpstreamSocket which) {
    onConnectFailed(which);
  }

  /** The connection ended. */
  void onSocketLost(UpstreamSocket which);

  /** Bytes arrived from the shard: its replies follow. */
  void onProgress();

  /**
   * One complete reply or push frame.
   *
   * @return false if it answers nothing: the stream is out of step and must be cut
   */
  boolean onReply(byte[] bytes, int from, int to);

  /** The same of a long reply that is one string; who keeps it retains it. */
  default boolean onReply(PagedBytes reply) {
    byte[] copy = reply.toByteArray();
    return onReply(copy, 0, copy.length);
  }
}
