package io.vedette.protocol.rdb;

/**
 * An {@link RdbVisitor} that receives values as serialized {@code RESTORE} payloads. Its
 * {@linkplain #decoder decoders} only validate the values.
 */
public interface RdbPayloadVisitor extends RdbVisitor {
  /** An entry that is no string, in place of {@link #value}. */
  void payload(Slice key, byte[] payload, long expireAtMs) throws RdbException;

  @Override
  default void value(Slice key, Object value, long expireAtMs) {
    throw new IllegalStateException(
        "this visitor receives serialized payloads, not decoded values");
  }
}
