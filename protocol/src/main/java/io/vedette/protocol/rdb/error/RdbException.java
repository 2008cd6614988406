package io.vedette.protocol.rdb.error;

/** Thrown when RDB data is malformed or uses an unsupported feature. */
public final class RdbException extends Exception {
  private static final long serialVersionUID = 1L;

  public RdbException(String message) {
    super(message);
  }
}
