package io.vedette.cli.importer.destination;

import io.vedette.cli.importer.connection.ReconnectingClient;
import io.vedette.client.Reply;
import io.vedette.protocol.rdb.RdbFormat;

/**
 * The sizes that the target accepts.
 *
 * @param maxArgumentBytes its {@code proto-max-bulk-len}
 * @param maxPayloadBytes the largest payload that is sent with RESTORE
 */
public record TargetLimits(long maxArgumentBytes, long maxPayloadBytes) {
  /** The lowest value that {@code proto-max-bulk-len} can have. */
  private static final long MIN_LIMIT_BYTES = 1 << 20;

  public static TargetLimits of(ReconnectingClient target) {
    Reply limit =
        target.call("CONFIG", "GET", "proto-max-bulk-len").fields().get("proto-max-bulk-len");
    if (limit == null) {
      return new TargetLimits(RdbFormat.MAX_STRING_BYTES, MIN_LIMIT_BYTES);
    }
    long bytes = Long.parseLong(limit.text());
    return new TargetLimits(bytes, bytes);
  }

  public boolean accepts(byte[][] command) {
    for (byte[] argument : command) {
      if (argument.length > maxArgumentBytes) {
        return false;
      }
    }
    return true;
  }
}
