package io.vedette.store.type.zset;

import io.vedette.protocol.rdb.RdbDecoder;
import io.vedette.protocol.rdb.RdbInput;
import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.protocol.rdb.Slice;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.protocol.rdb.packed.Listpack;
import io.vedette.protocol.rdb.packed.PackedVisitor;
import io.vedette.protocol.rdb.packed.Ziplist;
import io.vedette.protocol.resp.Decimal;
import io.vedette.store.keyspace.value.FrozenValue;
import io.vedette.store.keyspace.value.PackedForm;
import io.vedette.store.keyspace.value.PackedLimits;
import io.vedette.store.type.table.FrozenEntries;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/** Reads and writes the RDB encodings of sorted sets, and reads those of older Redis versions. */
public final class ZSetRdb {
  private static final int TEXT_SCORES = 3;
  private static final int BINARY_SCORES = 5;
  private static final int ZIPLIST = 12;
  static final int LISTPACK = 17;

  /** Special lengths of a text score, which encode NaN and the infinities. */
  private static final int NOT_A_NUMBER = 253;

  private static final int POSITIVE_INFINITY = 254;
  private static final int NEGATIVE_INFINITY = 255;

  private ZSetRdb() {}

  /** Returns the decoder for an RDB type; null if it is not a sorted set type. */
  public static RdbDecoder decoder(int type, PackedLimits limits) {
    return switch (type) {
      case TEXT_SCORES -> new ElementsDecoder(limits, ZSetRdb::textScore);
      case BINARY_SCORES ->
          new ElementsDecoder(limits, in -> Double.longBitsToDouble(in.littleEndian(8)));
      case ZIPLIST -> in -> flat(in, limits, Ziplist::read);
      case LISTPACK -> in -> listpack(in, limits);
      default -> null;
    };
  }

  /**
   * Returns a point-in-time view of a skip list. The highest score comes first, so that Redis can
   * insert each element at the head of its skip list.
   */
  static FrozenValue freeze(int size, Supplier<byte[]> highestFirst) {
    return new FrozenEntries(BINARY_SCORES, size, highestFirst, ZSetRdb::write);
  }

  private static void write(RdbWriter out, byte[] element) {
    int at = ScoredMember.MEMBER_AT;
    out.writeString(element, at, element.length - at);
    out.writeRaw(element, 0, at);
  }

  /** Reads the score after a member. */
  @FunctionalInterface
  private interface ScoreReader {
    double read(RdbInput in) throws RdbException, RdbInput.Underflow;
  }

  private static double textScore(RdbInput in) throws RdbException, RdbInput.Underflow {
    int length = in.byte1();
    return switch (length) {
      case NOT_A_NUMBER -> Double.NaN;
      case POSITIVE_INFINITY -> Double.POSITIVE_INFINITY;
      case NEGATIVE_INFINITY -> Double.NEGATIVE_INFINITY;
      default -> {
        Slice text = new Slice();
        in.raw(length, text);
        yield ScoreText.parse(text.bytes(), text.offset(), text.length());
      }
    };
  }

  /** Reads a count, members and scores. If input runs out, it resumes after the last pair. */
  private static final class ElementsDecoder implements RdbDecoder {
    private final PackedLimits limits;
    private final ScoreReader scores;
    private final Slice member = new Slice();
    private ZSetValue set;
    private long left;

    /** Members with the score -0, whose sign the listpack encoding cannot keep. */
    private final List<byte[]> negativeZeros = new ArrayList<>();

    ElementsDecoder(PackedLimits limits, ScoreReader scores) {
      this.limits = limits;
      this.scores = scores;
    }

    @Override
    public Object decode(RdbInput in) throws RdbException, RdbInput.Underflow {
      if (set == null) {
        left = in.length();
        set = new ZSetValue();
        if (left > limits.zsetMaxListpackEntries) {
          // The count is untrusted, so limit the preallocation.
          set.convert(Math.min(left, MAX_EXPECTED));
        }
        in.mark();
      }
      while (left > 0) {
        in.string(member);
        double score = scores.read(in);
        add(set, limits, score, member.bytes(), member.offset(), member.length());
        if (!set.isConverted() && score == 0 && 1 / score < 0) {
          int from = member.offset();
          negativeZeros.add(Arrays.copyOfRange(member.bytes(), from, from + member.length()));
        }
        left--;
        in.mark();
      }
      if (set.isConverted()) {
        negativeZeros.forEach(this::putNegativeZero);
      }
      return set;
    }

    private void putNegativeZero(byte[] name) {
      set.remove(name, 0, name.length);
      set.put(limits, -0.0, name, 0, name.length);
    }
  }

  private static final int MAX_EXPECTED = 1 << 20;

  private static void add(
      ZSetValue set, PackedLimits limits, double score, byte[] member, int offset, int length)
      throws RdbException {
    if (Double.isNaN(score)) {
      throw new RdbException("Zset with NAN score detected");
    }
    if (!set.put(limits, score, member, offset, length)) {
      throw new RdbException("Duplicate zset fields detected");
    }
  }

  /** Iterates over an encoding with alternating members and scores. */
  @FunctionalInterface
  private interface FlatForm {
    int read(byte[] bytes, int offset, int length, PackedVisitor visitor) throws RdbException;
  }

  /** In the common case, the listpack is used unchanged. */
  private static Object listpack(RdbInput in, PackedLimits limits)
      throws RdbException, RdbInput.Underflow {
    byte[] bytes = in.string();
    OrderCheck check = new OrderCheck();
    int entries = Listpack.read(bytes, 0, bytes.length, check);
    return check.inOrder
            && entries % 2 == 0
            && entries / 2 <= limits.zsetMaxListpackEntries
            && check.members.areDifferent()
        ? new ZSetValue(PackedForm.SORTED_SET, bytes, 0)
        : collect(bytes, 0, bytes.length, limits, Listpack::read);
  }

  private static Object flat(RdbInput in, PackedLimits limits, FlatForm form)
      throws RdbException, RdbInput.Underflow {
    Slice slice = new Slice();
    in.string(slice);
    return collect(slice.bytes(), slice.offset(), slice.length(), limits, form);
  }

  private static Object collect(
      byte[] bytes, int offset, int length, PackedLimits limits, FlatForm form)
      throws RdbException {
    Collector collector = new Collector(limits);
    form.read(bytes, offset, length, collector);
    if (collector.member != null) {
      throw new RdbException("Zset member without a score");
    }
    return collector.set;
  }

  /** Checks that scores are valid and non-decreasing, and that members are unique. */
  private static final class OrderCheck implements PackedVisitor {
    private final MemberHashes members = new MemberHashes();
    private boolean inOrder = true;
    private boolean isScore;
    private double last = Double.NEGATIVE_INFINITY;

    @Override
    public void string(byte[] bytes, int offset, int length) {
      if (isScore) {
        score(ScoreText.parse(bytes, offset, length));
      } else {
        members.add(bytes, offset, length);
      }
      isScore = !isScore;
    }

    @Override
    public void integer(long number) {
      if (isScore) {
        score(number);
      } else {
        members.add(number);
      }
      isScore = !isScore;
    }

    private void score(double score) {
      inOrder &= score >= last;
      last = score;
    }
  }

  /**
   * Builds a set from alternating members and scores, so that unordered input or invalid scores
   * cannot corrupt it.
   */
  private static final class Collector implements PackedVisitor {
    private final PackedLimits limits;
    private final ZSetValue set = new ZSetValue();

    /** The member whose score comes next; null if a member comes next. */
    private byte[] member;

    Collector(PackedLimits limits) {
      this.limits = limits;
    }

    @Override
    public void string(byte[] bytes, int offset, int length) throws RdbException {
      if (member == null) {
        member = Arrays.copyOfRange(bytes, offset, offset + length);
      } else {
        score(ScoreText.parse(bytes, offset, length));
      }
    }

    @Override
    public void integer(long number) throws RdbException {
      if (member == null) {
        member = new byte[Decimal.length(number)];
        Decimal.write(number, member, 0);
      } else {
        score(number);
      }
    }

    private void score(double score) throws RdbException {
      add(set, limits, score, member, 0, member.length);
      member = null;
    }
  }
}
