package io.vedette.node.proxy.upstream.wait;

import io.vedette.node.proxy.upstream.codec.ShardError;

/**
 * Keeps the request of a blocked command so that the command can block again on another shard or
 * master.
 */
final class MovableWait {
  /** The request with its pinned arguments, including its preface. */
  final byte[] request;

  private final long sinceMs;

  /** Whether the wait was interrupted because its keys moved to another shard. */
  private boolean leaves;

  /** Whether the client has been unblocked and must get a reply. */
  private boolean ends;

  private boolean endsByError;

  MovableWait(byte[] request, long nowMs) {
    this.request = request;

    this.sinceMs = nowMs;
  }

  /** Records that the keys have moved to another shard. */
  void leaves() {
    leaves = true;
  }

  /** Records a CLIENT UNBLOCK, which must still apply if the wait moves. */
  void unblock(boolean byError) {
    ends = true;
    endsByError = byError;
  }

  /**
   * Whether a reply only says that the command must block somewhere else.
   *
   * @param followsMaster whether that includes the error from a master that has been demoted
   */
  boolean shouldContinue(byte[] bytes, int from, int to, boolean followsMaster) {
    ShardError error = ShardError.of(bytes, from, to);
    return error == ShardError.REFUSED
        || error == ShardError.UNBLOCKED && (leaves || followsMaster) && !(ends && endsByError);
  }

  /** Returns the request to resend, with its timeout reduced by the time already waited. */
  byte[] remainingRequest(long nowMs) {
    return RemainingTimeout.in(LastEntryId.pinIn(request), ends ? Long.MAX_VALUE : nowMs - sinceMs);
  }
}
