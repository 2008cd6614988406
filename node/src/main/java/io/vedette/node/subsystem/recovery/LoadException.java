package io.vedette.node.subsystem.recovery;

import java.nio.file.Path;

/**
 * Signals a data file that cannot be loaded safely. The message gives the file, the position and
 * the reason.
 */
public final class LoadException extends Exception {
  private static final long serialVersionUID = 1L;

  private final boolean isDamage;

  /**
   * @param position the zero-based file offset of the error
   */
  public LoadException(Path file, long position, String reason) {
    this(file, reason + " at byte " + position, false);
  }

  /** Creates an exception without a file position. */
  public LoadException(Path file, String reason) {
    this(file, reason, false);
  }

  private LoadException(Path file, String reason, boolean isDamage) {
    super("can't load " + file + ": " + reason);
    this.isDamage = isDamage;
  }

  static LoadException damaged(Path file, String reason) {
    return new LoadException(file, reason, true);
  }

  static LoadException damaged(Path file, long position, String reason) {
    return damaged(file, reason + " at byte " + position);
  }

  /**
   * Whether the content of the files is wrong, as opposed to a permission, the disk or a directive.
   */
  public boolean isDamage() {
    return isDamage;
  }
}
