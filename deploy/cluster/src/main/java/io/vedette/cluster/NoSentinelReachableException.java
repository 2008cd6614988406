package io.vedette.cluster;

/** No sentinel could be spoken to; a moment later one may be there. */
public final class NoSentinelReachableException extends ClusterException {
  private static final long serialVersionUID = 1L;

  public NoSentinelReachableException(String message) {
    super(message);
  }
}
