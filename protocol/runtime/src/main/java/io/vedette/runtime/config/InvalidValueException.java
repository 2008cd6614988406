package io.vedette.runtime.config;

/** Thrown when a directive's arguments are invalid. The message matches Redis's. */
public final class InvalidValueException extends Exception {
  private static final long serialVersionUID = 1L;

  public InvalidValueException(String reason) {
    super(reason, null, false, false);
  }
}
