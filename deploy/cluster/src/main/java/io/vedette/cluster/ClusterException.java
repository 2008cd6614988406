package io.vedette.cluster;

/** A failed operation, with a message for the user. Reported without a stack trace. */
public sealed class ClusterException extends RuntimeException permits NoSentinelReachableException {
  private static final long serialVersionUID = 1L;

  public ClusterException(String message) {
    super(message);
  }

  public ClusterException(String message, Throwable cause) {
    super(message, cause);
  }
}
