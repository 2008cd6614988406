package io.vedette.backup;

/** Thrown when a backup cannot be created or does not match its manifest. */
public final class BackupException extends Exception {
  private static final long serialVersionUID = 1L;

  public BackupException(String message) {
    super(message);
  }
}
