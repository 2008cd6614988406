package io.vedette.cli.restore;

/** Reports a file that is damaged or partial, so that an older backup may be used instead. */
final class UnusableFileException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UnusableFileException(String message) {
    super(message);
  }
}
