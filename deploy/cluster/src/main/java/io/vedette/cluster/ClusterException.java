package io.vedette.cluster;

import java.util.Locale;

/** A failed operation, with a message for the user. Reported without a stack trace. */
public sealed class ClusterException extends RuntimeException
    permits MisplacedKeysException, NoSentinelReachableException {
  private static final long serialVersionUID = 1L;

  public ClusterException(String message) {
    super(message);
  }

  public ClusterException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Returns an exception whose message is formatted in the root locale. */
  public static ClusterException format(String format, Object... arguments) {
    return new ClusterException(String.format(Locale.ROOT, format, arguments));
  }

  /** Restores the thread's interrupt status, and returns the exception to throw. */
  public static ClusterException interrupted(InterruptedException cause) {
    Thread.currentThread().interrupt();
    return new ClusterException("interrupted", cause);
  }

  /** Throws an exception with the message unless the condition holds. */
  public static void require(boolean condition, String message) {
    if (!condition) {
      throw new ClusterException(message);
    }
  }

  /** Prints the message to standard error, and returns the exit status of a failed command. */
  public int report() {
    System.err.println("vedette: " + getMessage());
    return 1;
  }
}
