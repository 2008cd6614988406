package io.vedette.cluster;

/** Thrown when no sentinel is reachable. A later retry may succeed. */
public final class NoSentinelReachableException extends ClusterException {
  private static final long serialVersionUID = 1L;

  public NoSentinelReachableException(String message) {
    super(message);
  }
}
