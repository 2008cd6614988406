package io.vedette.cli.restore;

/** Reports a file that was saved while a restore into its database was unfinished. */
final class PartialBackupException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  PartialBackupException(String file) {
    super(
        file
            + " was saved during an unfinished restore and may lack keys; to restore it anyway,"
            + " use --allow-partial");
  }
}
