package io.vedette.protocol.rdb;

/** Wants values as {@code RESTORE} takes them: their {@linkplain #decoder decoders} only check. */
public interface RdbPayloadVisitor extends RdbVisitor {
  /** An entry that is no string, in place of {@link #value}. */
  void payload(Slice key, byte[] payload, long expireAtMs) throws RdbException;

  @Override
  default void value(Slice key, Object value, long expireAtMs) {
    throw new IllegalStateException(
        "this visitor receives serialized payloads, not decoded values");
  }
}
