package io.vedette.protocol.rdb.error;

/** Thrown when RDB data is malformed or uses an unsupported feature. */
public final class RdbException extends Exception {
  private static final long serialVersionUID = 1L;

  private final boolean isConfigurationError;

  public RdbException(String message) {
    this(message, false);
  }

  private RdbException(String message, boolean isConfigurationError) {
    super(message);
    this.isConfigurationError = isConfigurationError;
  }

  /** Returns an exception for data that another setting would load. */
  public static RdbException ofConfiguration(String message) {
    return new RdbException(message, true);
  }

  public boolean isConfigurationError() {
    return isConfigurationError;
  }
}
