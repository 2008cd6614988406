package io.vedette.backup.site;

import java.io.IOException;

/** Reports a refusal by the {@link TakeoverCheck}, which is no failure of the destination. */
final class TakeoverRefusedException extends IOException {
  private static final long serialVersionUID = 1L;

  TakeoverRefusedException(String reason) {
    super(reason);
  }
}
