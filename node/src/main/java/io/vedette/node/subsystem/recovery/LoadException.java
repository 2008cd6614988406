package io.vedette.node.subsystem.recovery;

import java.nio.file.Path;

/**
 * Signals a data file that cannot be loaded safely. The message gives the file, the position and
 * the reason.
 */
public final class LoadException extends Exception {
  private static final long serialVersionUID = 1L;

  /**
   * @param position the zero-based file offset of the error
   */
  public LoadException(Path file, long position, String reason) {
    super("can't load " + file + ": " + reason + " at byte " + position);
  }

  /** Creates an exception without a file position. */
  public LoadException(Path file, String reason) {
    super("can't load " + file + ": " + reason);
  }
}
