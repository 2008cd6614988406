package io.vedette.cli.importer;

import java.io.IOException;

/** Thrown when the import from a master can continue only with a new snapshot. */
final class ResyncRequiredException extends IOException {
  private static final long serialVersionUID = 1L;

  ResyncRequiredException(String reason) {
    super(reason);
  }
}
