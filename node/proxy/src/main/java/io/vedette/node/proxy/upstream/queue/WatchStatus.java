package io.vedette.node.proxy.upstream.queue;

/** Tracks whether the master still watches the keys of the client that holds a connection. */
public final class WatchStatus {
  private boolean isAcknowledged;
  private boolean isBroken;

  /** Returns whether the watched keys may have changed undetected. */
  public boolean isBroken() {
    return isBroken;
  }

  public void onWatchReply(boolean isAccepted) {
    isAcknowledged |= isAccepted;
  }

  /**
   * Marks acknowledged watches as broken. An unacknowledged WATCH is sent again, so it is not lost.
   */
  public void onSocketLost() {
    isBroken |= isAcknowledged;
  }

  /** Records that the watched keys may have moved to another shard. */
  public void markBroken() {
    isBroken = true;
  }

  /** Clears the status when the client returns the connection. */
  public void reset() {
    isAcknowledged = false;
    isBroken = false;
  }
}
