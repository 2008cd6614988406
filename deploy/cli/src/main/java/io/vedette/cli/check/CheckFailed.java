package io.vedette.cli.check;

/** Thrown when a check has failed and its diagnostics have already been printed. */
final class CheckFailed extends RuntimeException {
  private static final long serialVersionUID = 1L;

  CheckFailed() {
    super("check failed");
  }
}
