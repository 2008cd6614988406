package io.vedette.runtime.process;

import io.vedette.runtime.config.ConfigException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import org.slf4j.LoggerFactory;

/** Reports why a process cannot start, and exits with status 1. */
public final class StartupFailure {
  private StartupFailure() {}

  /**
   * Prints one message for a problem with the configuration, a file or a port, which the operator
   * can fix. Any other failure is also logged with its stack trace. Does not return.
   *
   * @param role {@code server}, {@code node}, {@code proxy} or {@code sentinel}
   */
  public static void exit(String role, Throwable failure) {
    String prefix = "vedette " + role + ": ";
    if (failure instanceof ConfigException
        || failure instanceof IOException
        || failure instanceof UncheckedIOException) {
      System.err.println(prefix + describe(failure));
      System.exit(1);
    }
    try {
      System.err.println(
          prefix + "cannot start: " + failure + "; the log contains the stack trace");
      LoggerFactory.getLogger("Startup")
          .error("The {} cannot start because of an unexpected error", role, failure);
    } finally {
      // A shutdown hook could wait for parts that have not started, or exit with status 0.
      Runtime.getRuntime().halt(1);
    }
  }

  /** Adds the reason to exceptions whose message is only a path. */
  private static String describe(Throwable failure) {
    return switch (failure) {
      case NoSuchFileException e -> e.getMessage() + ": no such file or directory";
      case AccessDeniedException e -> e.getMessage() + ": permission denied";
      default -> failure.getMessage();
    };
  }
}
