package io.vedette.backup.site;

import java.io.IOException;

/** Reports the failure of a shard's master, as opposed to a failure of the destination. */
final class ShardUnavailableException extends IOException {
  private static final long serialVersionUID = 1L;

  ShardUnavailableException(String shard, String reason) {
    super(shard + ": " + reason);
  }
}
