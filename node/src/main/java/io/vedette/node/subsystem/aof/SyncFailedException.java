package io.vedette.node.subsystem.aof;

import java.io.IOException;

/**
 * Signals a failed fsync of the open incremental file. Data written since the previous fsync may be
 * lost.
 */
final class SyncFailedException extends IOException {
  private static final long serialVersionUID = 1L;

  SyncFailedException(IOException cause) {
    super(cause.getMessage() == null ? cause.toString() : cause.getMessage(), cause);
  }
}
