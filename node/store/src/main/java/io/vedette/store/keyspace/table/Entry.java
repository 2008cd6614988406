package io.vedette.store.keyspace.table;

import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.store.keyspace.layout.Bytes;
import io.vedette.store.keyspace.layout.KeyHash;
import io.vedette.store.keyspace.value.PackableValue;
import io.vedette.store.keyspace.value.PartlyExpiring;
import io.vedette.store.keyspace.value.StringValue;
import io.vedette.store.keyspace.value.Value;
import io.vedette.store.keyspace.value.ValueType;
import java.util.Arrays;

/**
 * Static accessors for both kinds of entry: a packed {@code byte[]} (see {@link PackedEntry}) and
 * an {@link ObjectEntry}. Entries are typed as {@code Object} so that the common kind can be a
 * single array.
 */
public final class Entry {
  /** The expiry of an entry that does not expire. */
  public static final long NO_EXPIRY = -1;

  /** The longest string for which Redis uses the {@code embstr} encoding. */
  private static final int EMBEDDED_BYTES = 44;

  private Entry() {}

  /** Creates an entry. A packed value is copied into a packed entry; any other is wrapped. */
  public static Object of(byte[] key, int offset, int length, Value value, long expiresAtMs) {
    if (value instanceof PackableValue packable && packable.isPacked()) {
      byte[] bytes = packable.bytes();
      int from = packable.from();
      return PackedEntry.ofForm(packable.form(), key, offset, length, bytes, from, expiresAtMs);
    }
    return new ObjectEntry(Arrays.copyOfRange(key, offset, offset + length), value, expiresAtMs, 0);
  }

  static boolean hasKey(Object entry, byte[] key, int offset, int length) {
    if (entry instanceof byte[] packed) {
      return PackedEntry.hasKey(packed, 0, key, offset, length);
    }
    byte[] own = ((ObjectEntry) entry).key;
    return own.length == length && Bytes.equal(own, 0, key, offset, length);
  }

  /**
   * The array that holds the key, at {@link #keyOffset} with {@link #keyLength} bytes; read only.
   */
  public static byte[] keyBytes(Object entry) {
    return entry instanceof byte[] packed ? packed : ((ObjectEntry) entry).key;
  }

  public static int keyOffset(Object entry) {
    return entry instanceof byte[] packed ? PackedEntry.keyOffset(packed) : 0;
  }

  public static int keyLength(Object entry) {
    return entry instanceof byte[] packed
        ? PackedEntry.keyLength(packed)
        : ((ObjectEntry) entry).key.length;
  }

  public static byte[] copyKey(Object entry) {
    int offset = keyOffset(entry);
    return Arrays.copyOfRange(keyBytes(entry), offset, offset + keyLength(entry));
  }

  public static ValueType type(Object entry) {
    return entry instanceof byte[] packed
        ? PackedEntry.form(packed).type()
        : ((ObjectEntry) entry).value().type();
  }

  /** Returns the reply of {@code OBJECT ENCODING}. */
  public static String encoding(Object entry) {
    return switch (entry) {
      case byte[] packed when !PackedEntry.isString(packed) -> PackedEntry.form(packed).encoding();
      case byte[] packed when PackedEntry.isInteger(packed) -> "int";
      case byte[] packed when packed.length - PackedEntry.valueOffset(packed) <= EMBEDDED_BYTES ->
          "embstr";
      case byte[] packed -> "raw";
      default -> ((ObjectEntry) entry).value().encoding();
    };
  }

  /** Unix milliseconds, or {@link #NO_EXPIRY}. */
  public static long expiresAtMs(Object entry) {
    return entry instanceof byte[] packed
        ? PackedEntry.expiresAtMs(packed, 0)
        : ((ObjectEntry) entry).expiresAtMs;
  }

  /**
   * Returns a time before which no hash field of the entry expires, or {@link #NO_EXPIRY} if the
   * value has no expiring fields.
   */
  public static long earliestFieldExpiryMs(Object entry) {
    if (entry instanceof byte[] packed) {
      return PackedEntry.earliestFieldExpiryMs(packed, 0);
    }
    return ((ObjectEntry) entry).value() instanceof PartlyExpiring value
        ? value.earliestExpiryMs()
        : NO_EXPIRY;
  }

  /** Changes the expiry in place if the entry has room for it. */
  static boolean overwriteExpiry(Object entry, long expiresAtMs) {
    if (entry instanceof ObjectEntry object) {
      object.expiresAtMs = expiresAtMs;
      return true;
    }
    return PackedEntry.overwriteExpiry((byte[]) entry, expiresAtMs);
  }

  /** Changes the string and the expiry in place if they fit the entry's array or cell. */
  static boolean overwriteString(Object entry, byte[] value, int at, int bytes, long expiresAtMs) {
    if (entry instanceof byte[] packed) {
      return PackedEntry.overwriteBytes(packed, value, at, bytes, expiresAtMs);
    }
    return stringValue(entry) instanceof StringValue string
        && string.overwriteCell(value, at, bytes)
        && overwriteExpiry(entry, expiresAtMs);
  }

  static int accessClock(Object entry) {
    return entry instanceof byte[] packed
        ? PackedEntry.accessClock(packed, 0)
        : ((ObjectEntry) entry).accessClock;
  }

  public static void setAccessClock(Object entry, int clock) {
    if (entry instanceof byte[] packed) {
      PackedEntry.setAccessClock(packed, 0, clock);
    } else {
      ((ObjectEntry) entry).accessClock = clock;
    }
  }

  /** Returns the value of an entry if it is a {@link StringValue}; otherwise null. */
  public static StringValue stringValue(Object entry) {
    return entry instanceof ObjectEntry object && object.value() instanceof StringValue string
        ? string
        : null;
  }

  /** Frees a removed entry's off-heap memory at once. The entry must not be used afterwards. */
  public static void end(Object removed) {
    if (stringValue(removed) instanceof StringValue string) {
      string.end();
    }
  }

  /** Makes a removed entry independent of its table's memory, and returns it. Accepts null. */
  public static Object detach(Object removed) {
    if (stringValue(removed) instanceof StringValue string) {
      string.leaveSlab();
    }
    return removed;
  }

  /** Returns the size of the entry as a heap object, without its slot. */
  public static long memoryBytes(Object entry) {
    return entry instanceof byte[] packed
        ? PackedEntry.memoryBytes(packed)
        : ((ObjectEntry) entry).memoryBytes();
  }

  /** Like {@link #memoryBytes}, but includes the table slot. */
  public static long memoryBytesWithSlot(Object entry) {
    return memoryBytes(entry) + Segment.BYTES / Segment.SLOTS;
  }

  static long hash(long seed, Object entry) {
    return KeyHash.hash(seed, keyBytes(entry), keyOffset(entry), keyLength(entry));
  }

  public static int slot(Object entry, KeyPlacement placement) {
    return placement.slotOf(keyBytes(entry), keyOffset(entry), keyLength(entry));
  }
}
