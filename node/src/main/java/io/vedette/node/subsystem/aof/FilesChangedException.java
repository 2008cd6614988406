package io.vedette.node.subsystem.aof;

import java.io.IOException;
import java.nio.file.Path;

/**
 * A file of the AOF has been deleted, renamed or replaced, so a restart would not find the data.
 */
final class FilesChangedException extends IOException {
  private static final long serialVersionUID = 1;

  FilesChangedException(Path file) {
    super(file + " was deleted, renamed or replaced");
  }
}
