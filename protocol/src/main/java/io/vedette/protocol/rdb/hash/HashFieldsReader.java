package io.vedette.protocol.rdb.hash;

import io.vedette.protocol.rdb.RdbDecoder;
import io.vedette.protocol.rdb.RdbDialect;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbInput;
import io.vedette.protocol.rdb.Slice;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.protocol.rdb.packed.Listpack;
import io.vedette.protocol.rdb.packed.PackedVisitor;
import io.vedette.protocol.resp.Decimal;

/**
 * Reads a hash with field expiration, in any of its RDB encodings, and delivers it field by field.
 *
 * <p>Redis's hash table encoding has a count, and then the expiry time, name and value of each
 * field. The time is 0 for none. Otherwise it is relative to the earliest expiry time, which
 * precedes the fields, or absolute in the older type. Redis's listpack encoding repeats name, value
 * and absolute time. Valkey's encoding has a count, and then the name, value and eight-byte
 * absolute time (-1 for none) of each field.
 */
public final class HashFieldsReader implements RdbDecoder {
  /** The only Redis encoding with field expiration that Vedette writes. */
  public static final int TABLE = 24;

  private static final int EARLY_LISTPACK = 23;
  private static final int LISTPACK = 25;

  /** Receives the fields of a hash. */
  public interface Visitor {
    /**
     * A field; the slices are valid during the call only.
     *
     * @param expiresAtMs Unix time in milliseconds, or {@link RdbFormat#NO_EXPIRY}; may have passed
     */
    void field(Slice name, Slice value, long expiresAtMs) throws RdbException;

    /** Called after the last field; returns the decoded value. */
    Object end();
  }

  private final int type;
  private final Visitor visitor;
  private final Slice name = new Slice();
  private final Slice value = new Slice();

  /** The base of relative expiry times. */
  private long baseMs;

  private long left = -1;

  /**
   * Creates a reader for one value.
   *
   * @param type a hash type with {@linkplain RdbFormat#hasExpiringFields field expiration}
   */
  public HashFieldsReader(int type, Visitor visitor) {
    this.type = type;
    this.visitor = visitor;
  }

  @Override
  public Object decode(RdbInput in) throws RdbException, RdbInput.Underflow {
    if (left < 0) {
      long earliestMs = type == TABLE || type == LISTPACK ? in.littleEndian(Long.BYTES) : 1;
      if (type == LISTPACK || type == EARLY_LISTPACK) {
        in.string(value);
        triplets();
        return visitor.end();
      }
      left = in.length();
      baseMs = earliestMs - 1;
      in.mark();
    }
    while (left > 0) {
      field(in);
      left--;
      in.mark();
    }
    return visitor.end();
  }

  private void field(RdbInput in) throws RdbException, RdbInput.Underflow {
    if (type == RdbDialect.VALKEY_HASH) {
      in.string(name);
      in.string(value);
      visitor.field(name, value, Math.max(RdbFormat.NO_EXPIRY, in.littleEndian(Long.BYTES)));
      return;
    }
    long time = in.length();
    in.string(name);
    in.string(value);
    visitor.field(name, value, time == 0 ? RdbFormat.NO_EXPIRY : checked(time + baseMs));
  }

  private static long checked(long expiresAtMs) throws RdbException {
    if (expiresAtMs < 0) {
      throw new RdbException("Hash field has an invalid expiration time");
    }
    return expiresAtMs;
  }

  private void triplets() throws RdbException {
    Triplets triplets = new Triplets();
    Listpack.read(value.bytes(), value.offset(), value.length(), triplets);
    if (triplets.seen % 3 != 0) {
      throw new RdbException("Hash field is missing its value or expiration time");
    }
  }

  /** Groups listpack entries into name, value and expiry time. */
  private final class Triplets implements PackedVisitor {
    private final Slice content = new Slice();
    private int seen;

    @Override
    public void string(byte[] bytes, int offset, int length) throws RdbException {
      switch (seen++ % 3) {
        case 0 -> name.set(bytes, offset, length);
        case 1 -> content.set(bytes, offset, length);
        default -> throw new RdbException("Hash field expiration time is not a number");
      }
    }

    @Override
    public void integer(long number) throws RdbException {
      if (seen % 3 == 2) {
        seen++;
        visitor.field(name, content, number == 0 ? RdbFormat.NO_EXPIRY : checked(number));
        return;
      }
      byte[] text = new byte[Decimal.length(number)];
      string(text, 0, Decimal.write(number, text, 0));
    }
  }
}
