package io.vedette.node.proxy.upstream;

/**
 * Keeps the request of a blocked command so that the command can block again on another shard or
 * master.
 */
final class MovableWait {
  /** What the shard was asked, with what comes before it. */
  final byte[] request;

  final int blockReplies;
  private final long sinceMs;

  /** Whether the shard was told to end it, since another one has its keys. */
  private boolean leaves;

  /** Whether its client is to be answered, and whether by an error. */
  private boolean ends;

  private boolean endsByError;

  MovableWait(byte[] request, int blockReplies, long nowMs) {
    this.request = request;
    this.blockReplies = blockReplies;
    this.sinceMs = nowMs;
  }

  /** Its keys are elsewhere. */
  void leaves() {
    leaves = true;
  }

  /** CLIENT UNBLOCK, which must hold wherever it waits. */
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

  /** The request for where it waits on. */
  byte[] remainingRequest(long nowMs) {
    return RemainingTimeout.in(request, ends ? Long.MAX_VALUE : nowMs - sinceMs);
  }
}
