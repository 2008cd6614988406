package io.vedette.store.type.string;

import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.runtime.memory.HeapCapacity;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.keyspace.layout.Bytes;
import io.vedette.store.keyspace.table.ObjectEntry;
import io.vedette.store.keyspace.table.PackedEntry;
import io.vedette.store.keyspace.value.StringValue;
import java.util.Arrays;

/** Accesses string entries in any representation: packed bytes, integer or value object. */
final class StringEntry {
  /** The maximum length of a string. */
  static final long MAX_BYTES = RespLimits.AUTHENTICATED.maxBulkBytes();

  private static final byte[] EMPTY = {};
  private static final String NO_MEMORY = "OOM not enough memory for a string of this length";

  private StringEntry() {}

  /** Writes the string, or the null of the client's protocol if the entry is null. */
  static void reply(ReplyBuffer reply, Object entry) {
    if (entry instanceof byte[] packed && PackedEntry.isString(packed)) {
      if (PackedEntry.isInteger(packed)) {
        reply.bulkLong(PackedEntry.integer(packed));
      } else {
        int at = PackedEntry.valueOffset(packed);
        reply.bulk(packed, at, packed.length - at);
      }
    } else if (entry == null) {
      reply.nullBulk();
    } else {
      StringValue value = value(entry);
      value.reply(reply, 0, value.length());
    }
  }

  static boolean isString(Object entry) {
    return entry instanceof byte[] packed && PackedEntry.isString(packed)
        || entry instanceof ObjectEntry object && object.value() instanceof StringValue;
  }

  /** Throws the type error unless the entry is a string or null. */
  static void requireString(Object entry) {
    if (entry != null && !isString(entry)) {
      throw CommandError.WRONG_TYPE;
    }
  }

  /** Returns the value of an unpacked string; throws WRONGTYPE for other types. */
  static StringValue value(Object entry) {
    if (entry instanceof ObjectEntry object && object.value() instanceof StringValue value) {
      return value;
    }
    throw CommandError.WRONG_TYPE;
  }

  static int length(Object entry) {
    return switch (entry) {
      case null -> 0;
      case byte[] packed when !PackedEntry.isString(packed) -> throw CommandError.WRONG_TYPE;
      case byte[] packed when PackedEntry.isInteger(packed) ->
          Decimal.length(PackedEntry.integer(packed));
      case byte[] packed -> packed.length - PackedEntry.valueOffset(packed);
      default -> value(entry).length();
    };
  }

  /** A copy of the string; empty if the entry is null. */
  static byte[] copy(Object entry) {
    return switch (entry) {
      case null -> EMPTY;
      case byte[] packed when !PackedEntry.isString(packed) -> throw CommandError.WRONG_TYPE;
      case byte[] packed when PackedEntry.isInteger(packed) -> decimal(PackedEntry.integer(packed));
      case byte[] packed ->
          Arrays.copyOfRange(packed, PackedEntry.valueOffset(packed), packed.length);
      default -> value(entry).toByteArray();
    };
  }

  private static byte[] decimal(long number) {
    byte[] text = new byte[Decimal.length(number)];
    Decimal.write(number, text, 0);
    return text;
  }

  /** Parses the string as a canonical integer, or throws {@link CommandError#NOT_AN_INTEGER}. */
  static long integer(Object entry) {
    if (entry instanceof byte[] packed && PackedEntry.isString(packed)) {
      if (!PackedEntry.isInteger(packed)) {
        // A packed string that is a canonical integer would have been stored as a number.
        throw CommandError.NOT_AN_INTEGER;
      }
      return PackedEntry.integer(packed);
    }
    StringValue value = value(entry);
    if (value.isLarge() || value.isInSlab() || !Decimal.isLong(value.bytes(), 0, value.length())) {
      throw CommandError.NOT_AN_INTEGER;
    }
    return Decimal.parse(value.bytes(), 0, value.length());
  }

  /** Must be the command's first change, so that an OOM error leaves the data unchanged. */
  static void write(Execution x, StringValue value, int at, byte[] source, int offset, int count) {
    // A replica that refused a write would diverge from its master.
    if (!hasMemoryToWrite(value, at) && x.session().client().kind() != ClientKind.MASTER) {
      throw new CommandError(NO_MEMORY);
    }
    value.write(at, source, offset, count);
  }

  private static boolean hasMemoryToWrite(StringValue value, int at) {
    MemoryLedger ledger = MemoryLedger.ofProcess();
    HeapCapacity budget = ledger.budgets().heap();
    // Padding is allocated only when it is written, so its size needs a check of its own.
    return at <= Math.max(value.length(), budget.heapBytes() + budget.reserveBytes())
        && ledger.hasHeapFor(value.bytesToPrepareWrite(at));
  }

  /** Throws if a string of this length would exceed {@code proto-max-bulk-len}. */
  static void requireLength(Execution x, long bytes) {
    if (bytes > x.maxStringBytes()) {
      throw new CommandError("ERR string exceeds maximum allowed size (proto-max-bulk-len)");
    }
  }

  /**
   * Whether the entry exists and equals an argument.
   *
   * @throws io.vedette.store.command.CommandError if the entry is not a string
   */
  static boolean equalsArgument(Object entry, Execution x, int argument) {
    if (entry == null || length(entry) != x.length(argument)) {
      return false;
    }
    StringBytes bytes = StringBytes.of(entry);
    return Bytes.equal(
        bytes.array(), bytes.offset(), x.bytes(), x.offset(argument), bytes.length());
  }
}
