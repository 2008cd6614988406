package io.vedette.protocol.rdb.check;

import io.vedette.protocol.rdb.ModuleValue;
import io.vedette.protocol.rdb.RdbDecoder;
import io.vedette.protocol.rdb.RdbInput;
import io.vedette.protocol.rdb.Slice;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.protocol.rdb.hash.HashFieldsReader;
import io.vedette.protocol.rdb.packed.Intset;
import io.vedette.protocol.rdb.packed.Listpack;
import io.vedette.protocol.rdb.packed.PackedVisitor;
import io.vedette.protocol.rdb.packed.Ziplist;
import io.vedette.protocol.rdb.packed.Zipmap;

/** RDB decoders that validate all value types except streams. Each returns the element count. */
final class ValueChecks {
  private static final int NODE_PLAIN = 1;
  private static final int NODE_PACKED = 2;
  private static final int SCORE_NAN = 253;

  private ValueChecks() {}

  /** Validates one item of a count-prefixed sequence. */
  @FunctionalInterface
  private interface Element {
    /** Reads the item and returns the number of collection elements in it. */
    long read(RdbInput in, Slice scratch) throws RdbException, RdbInput.Underflow;
  }

  /** Validates a sequence of items without keeping them. */
  private static final class Repeated implements RdbDecoder {
    private final Element element;
    private final Slice scratch = new Slice();
    private long left = -1;
    private long count;

    Repeated(Element element) {
      this.element = element;
    }

    @Override
    public Object decode(RdbInput in) throws RdbException, RdbInput.Underflow {
      if (left < 0) {
        left = in.length();
        in.mark();
      }
      while (left > 0) {
        count += element.read(in, scratch);
        left--;
        in.mark();
      }
      return count;
    }
  }

  static RdbDecoder strings() {
    return new Repeated((in, scratch) -> {
      in.string(scratch);
      return 1;
    });
  }

  static RdbDecoder pairs() {
    return new Repeated((in, scratch) -> {
      in.string(scratch);
      in.string(scratch);
      return 1;
    });
  }

  static RdbDecoder hashFields(int type) {
    return new HashFieldsReader(
        type,
        new HashFieldsReader.Visitor() {
          private long count;

          @Override
          public void field(Slice name, Slice value, long expiresAtMs) {
            count++;
          }

          @Override
          public Object end() {
            return count;
          }
        });
  }

  static RdbDecoder binaryScores() {
    return new Repeated((in, scratch) -> {
      in.string(scratch);
      checkScore(Double.longBitsToDouble(in.littleEndian(8)));
      return 1;
    });
  }

  static RdbDecoder textScores() {
    return new Repeated((in, scratch) -> {
      in.string(scratch);
      int length = in.byte1();
      if (length == SCORE_NAN) {
        throw new RdbException("Zset with NAN score detected");
      }
      if (length < SCORE_NAN) {
        in.raw(length, scratch);
        checkScore(scratch.toString());
      }
      return 1;
    });
  }

  private static void checkScore(String text) throws RdbException {
    try {
      checkScore(Double.parseDouble(text));
    } catch (NumberFormatException _) {
      throw new RdbException("Sorted set score is not a number: '" + text + "'");
    }
  }

  private static void checkScore(double score) throws RdbException {
    if (Double.isNaN(score)) {
      throw new RdbException("Zset with NAN score detected");
    }
  }

  static RdbDecoder ziplists() {
    return new Repeated((in, scratch) -> {
      in.string(scratch);
      return Ziplist.read(scratch.bytes(), scratch.offset(), scratch.length(), PackedVisitor.NONE);
    });
  }

  static RdbDecoder quicklistNodes() {
    return new Repeated((in, scratch) -> {
      long container = in.length();
      in.string(scratch);
      if (container == NODE_PLAIN) {
        return 1;
      }
      if (container != NODE_PACKED) {
        throw new RdbException("Unknown quicklist node container type " + container);
      }
      return Listpack.read(scratch.bytes(), scratch.offset(), scratch.length(), PackedVisitor.NONE);
    });
  }

  private static Slice string(RdbInput in) throws RdbException, RdbInput.Underflow {
    Slice slice = new Slice();
    in.string(slice);
    return slice;
  }

  static Object ziplist(RdbInput in) throws RdbException, RdbInput.Underflow {
    Slice list = string(in);
    return (long) Ziplist.read(list.bytes(), list.offset(), list.length(), PackedVisitor.NONE);
  }

  static Object listpack(RdbInput in) throws RdbException, RdbInput.Underflow {
    Slice list = string(in);
    return (long) Listpack.read(list.bytes(), list.offset(), list.length(), PackedVisitor.NONE);
  }

  static Object intset(RdbInput in) throws RdbException, RdbInput.Underflow {
    Slice set = string(in);
    return (long) Intset.read(set.bytes(), set.offset(), set.length(), PackedVisitor.NONE);
  }

  static Object zipmap(RdbInput in) throws RdbException, RdbInput.Underflow {
    Slice map = string(in);
    return (long) Zipmap.read(map.bytes(), map.offset(), map.length(), PackedVisitor.NONE);
  }

  static Object ziplistPairs(RdbInput in) throws RdbException, RdbInput.Underflow {
    return pairsOf((long) ziplist(in));
  }

  static Object listpackPairs(RdbInput in) throws RdbException, RdbInput.Underflow {
    return pairsOf((long) listpack(in));
  }

  private static Object pairsOf(long entries) throws RdbException {
    if (entries % 2 != 0) {
      throw new RdbException("Field or member is missing its value or score");
    }
    return entries / 2;
  }

  static Object module(RdbInput in) throws RdbException, RdbInput.Underflow {
    in.unsigned64();
    ModuleValue.skip(in, new Slice());
    return 1L;
  }
}
