package io.vedette.cli.importer.replication;

import java.io.IOException;

/** Thrown when the import from a master can continue only with a new snapshot. */
public final class ResyncRequiredException extends IOException {
  private static final long serialVersionUID = 1L;

  ResyncRequiredException(String reason) {
    super(reason);
  }
}
