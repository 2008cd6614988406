package io.vedette.tests.application;

import java.util.Set;

/** The error prefixes that the test applications treat as transient. */
final class RetryableErrors {
  /** What is said while there is no master, or of a command whose master has just gone. */
  private static final Set<String> CODES =
      Set.of(
          "READONLY", "LOADING", "MASTERDOWN", "NOREPLICAS", "UNKNOWN", "UNBLOCKED", "EXECABORT");

  private RetryableErrors() {}

  /** Whether what got this error may work in a moment. */
  static boolean isPassing(String error) {
    return CODES.contains(error.split(" ", 2)[0]);
  }
}
