package io.vedette.runtime.file;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Words file errors for the operator. */
public final class FileErrors {
  private FileErrors() {}

  /** Returns the reason, also for the exceptions whose message is only a path. */
  public static String reason(IOException failure) {
    return switch (failure) {
      case NoSuchFileException _ -> "No such file or directory";
      case AccessDeniedException _ ->
          "Permission denied for user " + System.getProperty("user.name");
      case FileSystemException other when other.getReason() != null -> other.getReason();
      default -> failure.getMessage();
    };
  }
}
