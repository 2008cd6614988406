package io.vedette.store.type.hash;

import io.vedette.protocol.rdb.RdbDecoder;
import io.vedette.protocol.rdb.RdbDialect;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbInput;
import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.protocol.rdb.Slice;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.protocol.rdb.hash.HashFieldsReader;
import io.vedette.protocol.rdb.packed.Listpack;
import io.vedette.protocol.rdb.packed.PackedVisitor;
import io.vedette.protocol.rdb.packed.Ziplist;
import io.vedette.protocol.rdb.packed.Zipmap;
import io.vedette.protocol.resp.Decimal;
import io.vedette.store.keyspace.layout.SplitBytes;
import io.vedette.store.keyspace.value.FrozenValue;
import io.vedette.store.keyspace.value.PackedForm;
import io.vedette.store.keyspace.value.PackedLimits;
import io.vedette.store.type.packed.ExpiringListpack;
import io.vedette.store.type.packed.PackedList;
import io.vedette.store.type.packed.PackedText;
import io.vedette.store.type.table.FrozenEntries;
import io.vedette.store.type.table.MemberLayout;
import io.vedette.store.type.table.MemberTable;
import java.util.Arrays;

/** Reads and writes the RDB encodings of hashes. It also reads those of older Redis versions. */
public final class HashRdb {
  static final int PAIRS = 4;
  private static final int ZIPMAP = 9;
  private static final int ZIPLIST = 13;
  static final int LISTPACK = 16;

  private HashRdb() {}

  /** Returns the decoder for an RDB type; null if it is not a hash type. */
  public static RdbDecoder decoder(int type, PackedLimits limits) {
    return switch (type) {
      case PAIRS -> new PairsDecoder(limits);
      case ZIPMAP -> in -> flat(in, limits, Zipmap::read);
      case ZIPLIST -> in -> flat(in, limits, Ziplist::read);
      case LISTPACK -> in -> listpack(in, limits);
      default ->
          RdbFormat.hasExpiringFields(type) ? new HashFieldsReader(type, new Fields(limits)) : null;
    };
  }

  /** Builds a hash whose fields may expire. */
  private static final class Fields implements HashFieldsReader.Visitor {
    private final PackedLimits limits;
    private HashValue hash = new HashValue();

    Fields(PackedLimits limits) {
      this.limits = limits;
    }

    @Override
    public void field(Slice name, Slice value, long expiresAtMs) throws RdbException {
      add(hash, limits, name, value);
      if (expiresAtMs != RdbFormat.NO_EXPIRY) {
        ExpiringHash expiring = ExpiringHash.of(hash);
        expiring.expireAt(
            name.bytes(),
            name.offset(),
            name.length(),
            Math.clamp(expiresAtMs, 0, FieldTime.LATEST_MS));
        hash = expiring;
      }
    }

    @Override
    public Object end() {
      return hash;
    }
  }

  /** Returns a point-in-time view of a large hash, encoded as a count and field-value pairs. */
  static FrozenValue freeze(MemberTable table) {
    return FrozenEntries.of(PAIRS, table, HashRdb::write);
  }

  /** Returns a point-in-time view of a hash with expiring fields. */
  static FrozenValue freeze(MemberTable table, FieldTimes times) {
    long earliestMs = times.earliestMs();
    FieldTimes frozenTimes = times.freeze();
    FrozenValue fields =
        FrozenEntries.of(
            HashFieldsReader.TABLE,
            table,
            (out, entry, largeValue) -> write(out, entry, largeValue, frozenTimes, earliestMs));
    return new FrozenHashFields(earliestMs, fields);
  }

  /**
   * Returns a view of an {@link ExpiringListpack}. It uses the RDB encoding of a hash table,
   * because Valkey has no packed one.
   */
  static FrozenValue freeze(byte[] bytes, int from) {
    long earliestMs = ExpiringListpack.earliestMs(bytes, from);
    return new FrozenHashFields(earliestMs, new FrozenTriplets(bytes, from, earliestMs));
  }

  private record FrozenTriplets(byte[] bytes, int from, long earliestMs) implements FrozenValue {
    @Override
    public int rdbType() {
      return HashFieldsReader.TABLE;
    }

    @Override
    public boolean writeSome(RdbWriter out, int budgetBytes) {
      out.length(PackedList.count(bytes, from) / ExpiringListpack.ELEMENTS_PER_FIELD);
      PackedText field = new PackedText();
      PackedText value = new PackedText();
      for (int at = PackedList.first(bytes, from);
          at != PackedList.NONE;
          at = ExpiringListpack.nextField(bytes, at)) {
        long timeMs = ExpiringListpack.expiresAtMs(bytes, at);
        field.of(bytes, at);
        value.of(bytes, PackedList.next(bytes, at));
        writeTimeBeforePair(out, timeMs, earliestMs);
        out.writeString(field.bytes(), field.offset(), field.length());
        out.writeString(value.bytes(), value.offset(), value.length());
        writeTimeAfterPair(out, timeMs);
      }
      return false;
    }
  }

  private static void write(
      RdbWriter out, byte[] entry, SplitBytes largeValue, FieldTimes times, long earliestMs) {
    int at = MemberLayout.BEFORE_VALUE.memberOffset(entry);
    int length = MemberLayout.BEFORE_VALUE.memberLength(entry);
    long timeMs = times.get(entry, at, length);
    writeTimeBeforePair(out, timeMs, earliestMs);
    write(out, entry, largeValue);
    writeTimeAfterPair(out, timeMs);
  }

  /** Redis stores a relative time before the field. */
  private static void writeTimeBeforePair(RdbWriter out, long timeMs, long earliestMs) {
    if (out.dialect() != RdbDialect.VALKEY) {
      out.length(timeMs == FieldTimes.NONE ? 0 : timeMs - earliestMs + 1);
    }
  }

  /** Valkey stores an absolute time after the value. */
  private static void writeTimeAfterPair(RdbWriter out, long timeMs) {
    if (out.dialect() == RdbDialect.VALKEY) {
      out.writeLittleEndian(timeMs, Long.BYTES);
    }
  }

  private static void write(RdbWriter out, byte[] entry, SplitBytes largeValue) {
    int at = MemberLayout.BEFORE_VALUE.memberOffset(entry);
    int valueAt = MemberLayout.valueOffset(entry);
    out.writeString(entry, at, valueAt - at);
    if (largeValue == null) {
      out.writeString(entry, valueAt, entry.length - valueAt);
    } else {
      largeValue.writeTo(out);
    }
  }

  /** Reads a count and field-value pairs. If input runs out, it resumes after the last pair. */
  private static final class PairsDecoder implements RdbDecoder {
    private final PackedLimits limits;
    private final Slice field = new Slice();
    private final Slice value = new Slice();
    private HashValue hash;
    private long left;

    PairsDecoder(PackedLimits limits) {
      this.limits = limits;
    }

    @Override
    public Object decode(RdbInput in) throws RdbException, RdbInput.Underflow {
      if (hash == null) {
        left = in.length();
        hash = new HashValue();
        if (left > limits.hashMaxListpackEntries) {
          hash.convert(0);
        }
        in.mark();
      }
      while (left > 0) {
        in.string(field);
        in.string(value);
        add(hash, limits, field, value);
        left--;
        in.mark();
      }
      return hash;
    }
  }

  private static void add(HashValue hash, PackedLimits limits, Slice field, Slice value)
      throws RdbException {
    boolean added =
        hash.set(
            limits,
            field.bytes(),
            field.offset(),
            field.length(),
            value.bytes(),
            value.offset(),
            value.length());
    if (!added) {
      throw new RdbException("Duplicate hash fields detected");
    }
  }

  private static Object listpack(RdbInput in, PackedLimits limits)
      throws RdbException, RdbInput.Underflow {
    byte[] bytes = in.string();
    requireEven(Listpack.read(bytes, 0, bytes.length, PackedVisitor.NONE));
    HashValue hash = new HashValue(PackedForm.HASH, bytes, 0);
    long fields = hash.elements();
    if (fields > limits.hashMaxListpackEntries) {
      hash.convert(fields);
      if (hash.isPacked()) {
        // Only adding the fields one by one detects duplicates in a listpack.
        return collect(bytes, 0, bytes.length, limits, Listpack::read);
      }
      if (hash.elements() != fields) {
        throw new RdbException("Duplicate hash fields detected");
      }
    }
    return hash;
  }

  private static void requireEven(int entries) throws RdbException {
    if (entries % 2 != 0) {
      throw new RdbException("Hash field without a value");
    }
  }

  /** Iterates over an encoding with alternating fields and values. */
  @FunctionalInterface
  private interface FlatForm {
    int read(byte[] bytes, int offset, int length, PackedVisitor visitor) throws RdbException;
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
    requireEven(collector.seen);
    return collector.hash;
  }

  /** Builds a hash from alternating fields and values. */
  private static final class Collector implements PackedVisitor {
    private final PackedLimits limits;
    private final HashValue hash = new HashValue();
    private byte[] field;
    private int seen;

    Collector(PackedLimits limits) {
      this.limits = limits;
    }

    @Override
    public void string(byte[] bytes, int offset, int length) throws RdbException {
      if (seen++ % 2 == 0) {
        field = Arrays.copyOfRange(bytes, offset, offset + length);
      } else if (!hash.set(limits, field, 0, field.length, bytes, offset, length)) {
        throw new RdbException("Duplicate hash fields detected");
      }
    }

    @Override
    public void integer(long number) throws RdbException {
      byte[] text = new byte[Decimal.length(number)];
      string(text, 0, Decimal.write(number, text, 0));
    }
  }
}
