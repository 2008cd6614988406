package io.vedette.testkit.suite;

import java.io.Serializable;

/**
 * The outcome of one test, or of a class that failed or was skipped as a whole.
 *
 * @param name {@code Class#method}, followed by the arguments of a parameterized test
 * @param detail the stack trace of a failure, or the reason for a skip
 */
record TestResult(String name, Status status, String detail) implements Serializable {
  enum Status {
    PASSED,
    FAILED,
    SKIPPED
  }
}
