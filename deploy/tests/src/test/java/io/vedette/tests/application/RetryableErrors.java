package io.vedette.tests.application;

import java.util.Set;

/** The error prefixes that the test applications treat as transient. */
final class RetryableErrors {
  /** The errors that occur during a failover. */
  private static final Set<String> CODES =
      Set.of(
          "READONLY", "LOADING", "MASTERDOWN", "NOREPLICAS", "UNKNOWN", "UNBLOCKED", "EXECABORT");

  private RetryableErrors() {}

  /** Returns whether a retry may succeed. */
  static boolean isTransient(String error) {
    return CODES.contains(error.split(" ", 2)[0]);
  }
}
