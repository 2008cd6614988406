package io.vedette.protocol.rdb;

import io.vedette.protocol.rdb.error.RdbException;

/**
 * An {@link RdbVisitor} that receives values as serialized {@code RESTORE} payloads. Its
 * {@linkplain #decoder decoders} only validate the values.
 */
public interface RdbPayloadVisitor extends RdbVisitor {
  /** Called instead of {@link #value} for entries that are not strings. */
  void payload(Slice key, byte[] payload, long expireAtMs) throws RdbException;

  @Override
  default void value(Slice key, Object value, long expireAtMs) {
    throw new IllegalStateException(
        "this visitor receives serialized payloads, not decoded values");
  }
}
