package io.vedette.sentinel.journal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;

/**
 * Thrown when a file has corruption that an interrupted write cannot explain. None of its content
 * can be trusted.
 */
public final class DamagedFileException extends IOException {
  private static final long serialVersionUID = 1L;

  public DamagedFileException(Path file, long offsetBytes, String reason) {
    super(String.format(Locale.ROOT, "%s is damaged at byte %d: %s", file, offsetBytes, reason));
  }
}
