package io.vedette.cli.check;

import java.util.Locale;

/** Stops a check. The message is the last line of its output. */
final class CheckFailed extends RuntimeException {
  private static final long serialVersionUID = 1L;

  CheckFailed(String format, Object... arguments) {
    super(String.format(Locale.ROOT, format, arguments));
  }
}
