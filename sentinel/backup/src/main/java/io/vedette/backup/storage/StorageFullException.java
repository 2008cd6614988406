package io.vedette.backup.storage;

import java.io.IOException;

/** Thrown when a write fails because the storage has no space left or its quota is used up. */
public final class StorageFullException extends IOException {
  private static final long serialVersionUID = 1L;

  public StorageFullException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Whether a failure or one of its causes is of this type. */
  public static boolean isCauseOf(Throwable failure) {
    return failure != null
        && (failure instanceof StorageFullException || isCauseOf(failure.getCause()));
  }
}
