package io.vedette.store.type.stream.command;

import com.dynatrace.hash4j.hashing.HashValue128;
import com.dynatrace.hash4j.hashing.Hashing;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/**
 * Computes the idempotent ID of IDMPAUTO from an entry's fields, regardless of their order. The
 * result equals that of Redis, so a retry is still detected after the stream has moved.
 */
public final class ContentId {
  private ContentId() {}

  /** Returns the ID for alternating field names and values. */
  public static byte[] of(List<byte[]> fieldsAndValues) {
    long sumLow = 0;
    long sumHigh = 0;
    long xorLow = 0;
    long xorHigh = 0;
    for (int i = 0; i + 1 < fieldsAndValues.size(); i += 2) {
      byte[] field = fieldsAndValues.get(i);
      HashValue128 hash =
          Hashing.xxh3_128()
              .hashStream()
              .putBytes(field)
              .putLong(field.length)
              .putBytes(fieldsAndValues.get(i + 1))
              .get();
      sumLow += hash.getLeastSignificantBits();
      sumHigh += hash.getMostSignificantBits();
      xorLow ^= hash.getLeastSignificantBits();
      xorHigh ^= hash.getMostSignificantBits();
    }
    return ByteBuffer.allocate(2 * Long.BYTES)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putLong(sumLow ^ Long.rotateLeft(xorHigh, 1))
        .putLong(sumHigh ^ Long.rotateLeft(xorLow, 1))
        .array();
  }
}
