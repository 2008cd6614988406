package io.vedette.store.keyspace.table;

import io.vedette.store.keyspace.layout.Bytes;
import io.vedette.store.keyspace.layout.HeapLayout;
import io.vedette.store.keyspace.layout.KeyHash;
import io.vedette.store.keyspace.value.PackedForm;
import io.vedette.store.type.packed.ExpiringListpack;
import java.util.Arrays;

/**
 * A small value with its key in one byte array: a string, or a collection in its packed form.
 *
 * <p>Layout: 1 byte of flags and {@linkplain PackedForm form}, 3 bytes of access clock (both in one
 * little-endian int), 8 bytes of expiry if flagged (Unix milliseconds), length of the key as a
 * varint, key, value. An integer value is 8 bytes, little endian, and flagged; so a counter changes
 * in place whatever its number of digits.
 *
 * <p>Methods with a {@code start} parameter read an entry that starts there in an {@link
 * EntrySlab}.
 */
public final class PackedEntry {
  /** Longest value that is packed; a longer one becomes a {@code Value} of its own. */
  public static final int MAX_VALUE_BYTES = 64 * 1024;

  private static final int HAS_EXPIRY = 1;
  private static final int IS_INTEGER = 2;
  private static final int FORM_SHIFT = 2;
  private static final int FORM_MASK = 15 << FORM_SHIFT;
  private static final int HEADER_BYTES = 4;
  private static final int EXPIRY_BYTES = 8;

  private PackedEntry() {}

  /** Creates a string entry in a {@linkplain SlabAllocator#buffer shared buffer}. */
  public static byte[] ofBytes(
      SlabAllocator slabs,
      byte[] key,
      int keyOffset,
      int keyLength,
      byte[] value,
      int at,
      int length,
      long expiresAtMs) {
    byte[] entry = slabs.buffer(size(keyLength, length, expiresAtMs));
    fill(entry, 0, key, keyOffset, keyLength, expiresAtMs);
    System.arraycopy(value, at, entry, entry.length - length, length);
    return entry;
  }

  /** Creates an integer entry in a {@linkplain SlabAllocator#buffer shared buffer}. */
  public static byte[] ofInteger(
      SlabAllocator slabs, byte[] key, int keyOffset, int keyLength, long value, long expiresAtMs) {
    byte[] entry = slabs.buffer(size(keyLength, Long.BYTES, expiresAtMs));
    fill(entry, IS_INTEGER, key, keyOffset, keyLength, expiresAtMs);
    setInteger(entry, value);
    return entry;
  }

  /** An entry whose value is copied from the given range. */
  public static byte[] ofBytes(
      byte[] key,
      int keyOffset,
      int keyLength,
      byte[] value,
      int at,
      int length,
      long expiresAtMs) {
    byte[] entry = allocate(0, key, keyOffset, keyLength, length, expiresAtMs);
    System.arraycopy(value, at, entry, entry.length - length, length);
    return entry;
  }

  public static byte[] ofInteger(
      byte[] key, int keyOffset, int keyLength, long value, long expiresAtMs) {
    byte[] entry = allocate(IS_INTEGER, key, keyOffset, keyLength, Long.BYTES, expiresAtMs);
    Bytes.putLong(entry, entry.length - Long.BYTES, value);
    return entry;
  }

  /** Creates an entry with a copy of a packed collection. */
  public static byte[] ofForm(
      PackedForm form,
      byte[] key,
      int keyOffset,
      int keyLength,
      byte[] value,
      int from,
      long expiresAtMs) {
    int length = value.length - from;
    int flags = form.ordinal() << FORM_SHIFT;
    byte[] entry = allocate(flags, key, keyOffset, keyLength, length, expiresAtMs);
    System.arraycopy(value, from, entry, entry.length - length, length);
    return entry;
  }

  public static PackedForm form(byte[] entry) {
    return form(entry, 0);
  }

  private static PackedForm form(byte[] bytes, int start) {
    return PackedForm.of((bytes[start] & FORM_MASK) >>> FORM_SHIFT);
  }

  public static void setForm(byte[] entry, PackedForm form) {
    entry[0] = (byte) (entry[0] & ~FORM_MASK | form.ordinal() << FORM_SHIFT);
  }

  /** Whether the value is a string, as bytes or as a number. */
  public static boolean isString(byte[] entry) {
    return (entry[0] & FORM_MASK) == 0;
  }

  private static byte[] allocate(
      int flags, byte[] key, int keyOffset, int keyLength, int valueLength, long expiresAtMs) {
    byte[] entry = new byte[size(keyLength, valueLength, expiresAtMs)];
    fill(entry, flags, key, keyOffset, keyLength, expiresAtMs);
    return entry;
  }

  private static int size(int keyLength, int valueLength, long expiresAtMs) {
    int fixed = HEADER_BYTES + (expiresAtMs >= 0 ? EXPIRY_BYTES : 0) + varintBytes(keyLength);
    return Math.addExact(fixed + valueLength, keyLength);
  }

  /** Writes the header, expiry and key of an entry, overwriting the array's previous content. */
  private static void fill(
      byte[] entry, int flags, byte[] key, int keyOffset, int keyLength, long expiresAtMs) {
    int at = HEADER_BYTES;
    boolean expires = expiresAtMs >= 0;
    if (expires) {
      Bytes.putLong(entry, at, expiresAtMs);
      at += EXPIRY_BYTES;
    }
    entry[0] = (byte) (expires ? flags | HAS_EXPIRY : flags);
    int rest = keyLength;
    while (rest >= 0x80) {
      entry[at++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    entry[at++] = (byte) rest;
    System.arraycopy(key, keyOffset, entry, at, keyLength);
  }

  private static int varintBytes(int value) {
    return value < 0x80 ? 1 : (38 - Integer.numberOfLeadingZeros(value)) / 7;
  }

  private static int keyLengthAt(byte[] bytes, int start) {
    return start + HEADER_BYTES + ((bytes[start] & HAS_EXPIRY) << 3);
  }

  public static int keyLength(byte[] entry) {
    return keyLength(entry, 0);
  }

  private static int keyLength(byte[] bytes, int start) {
    int at = keyLengthAt(bytes, start);
    int length = bytes[at] & 0x7f;
    for (int bits = 7; bytes[at] < 0; bits += 7) {
      length |= (bytes[++at] & 0x7f) << bits;
    }
    return length;
  }

  public static int keyOffset(byte[] entry) {
    return keyOffset(entry, 0);
  }

  private static int keyOffset(byte[] bytes, int start) {
    int at = keyLengthAt(bytes, start);
    while (bytes[at] < 0) {
      at++;
    }
    return at + 1;
  }

  static boolean hasKey(byte[] bytes, int start, byte[] key, int offset, int length) {
    if (length < 0x80) {
      int at = keyLengthAt(bytes, start);
      return bytes[at] == length && Bytes.equal(bytes, at + 1, key, offset, length);
    }
    return keyLength(bytes, start) == length
        && Bytes.equal(bytes, keyOffset(bytes, start), key, offset, length);
  }

  static byte[] copyKey(byte[] bytes, int start) {
    int at = keyOffset(bytes, start);
    return Arrays.copyOfRange(bytes, at, at + keyLength(bytes, start));
  }

  static long hash(long seed, byte[] bytes, int start) {
    return KeyHash.hash(seed, bytes, keyOffset(bytes, start), keyLength(bytes, start));
  }

  /** Where the value starts; it goes to the end of the array. */
  public static int valueOffset(byte[] entry) {
    return valueOffset(entry, 0);
  }

  static int valueOffset(byte[] bytes, int start) {
    int at = keyLengthAt(bytes, start);
    int first = bytes[at];
    return first >= 0 ? at + 1 + first : keyOffset(bytes, start) + keyLength(bytes, start);
  }

  /** Whether the value is stored as a number instead of as bytes. */
  public static boolean isInteger(byte[] entry) {
    return (entry[0] & IS_INTEGER) != 0;
  }

  /** The value of an {@linkplain #isInteger integer} entry. */
  public static long integer(byte[] entry) {
    return Bytes.getLong(entry, entry.length - Long.BYTES);
  }

  /**
   * Replaces the value of an {@linkplain #isInteger integer} entry in place. The entry must come
   * from {@code Database.findForWrite}, and {@code Database.changed} must follow.
   */
  public static void setInteger(byte[] entry, long value) {
    Bytes.putLong(entry, entry.length - Long.BYTES, value);
  }

  /** Unix milliseconds, or {@link Entry#NO_EXPIRY}. */
  static long expiresAtMs(byte[] bytes, int start) {
    return (bytes[start] & HAS_EXPIRY) == 0
        ? Entry.NO_EXPIRY
        : Bytes.getLong(bytes, start + HEADER_BYTES);
  }

  /** Returns the earliest expiry of a hash field, or {@link Entry#NO_EXPIRY}. */
  static long earliestFieldExpiryMs(byte[] bytes, int start) {
    return form(bytes, start).hasExpiringFields()
        ? ExpiringListpack.earliestMs(bytes, valueOffset(bytes, start))
        : Entry.NO_EXPIRY;
  }

  /** Overwrites the expiry in place if the entry has room for it. */
  static boolean overwriteExpiry(byte[] entry, long expiresAtMs) {
    if ((entry[0] & HAS_EXPIRY) == 0 || expiresAtMs < 0) {
      return (entry[0] & HAS_EXPIRY) == 0 && expiresAtMs < 0;
    }
    Bytes.putLong(entry, HEADER_BYTES, expiresAtMs);
    return true;
  }

  /** The same key and value with another expiry. */
  static byte[] withExpiry(byte[] entry, long expiresAtMs) {
    int value = valueOffset(entry);
    return withKeyAndExpiry(entry, value, entry, keyOffset(entry), keyLength(entry), expiresAtMs);
  }

  /** The same value under another key. */
  public static byte[] withKey(byte[] entry, byte[] key, int offset, int length, long expiresAtMs) {
    return withKeyAndExpiry(entry, valueOffset(entry), key, offset, length, expiresAtMs);
  }

  private static byte[] withKeyAndExpiry(
      byte[] entry, int valueAt, byte[] key, int offset, int length, long expiresAtMs) {
    int valueLength = entry.length - valueAt;
    byte[] made =
        allocate(
            entry[0] & (IS_INTEGER | FORM_MASK), key, offset, length, valueLength, expiresAtMs);
    System.arraycopy(entry, valueAt, made, made.length - valueLength, valueLength);
    return made;
  }

  /** Overwrites the value and expiry in place if the entry's layout fits them exactly. */
  static boolean overwriteBytes(byte[] entry, byte[] value, int at, int length, long expiresAtMs) {
    int start = entry.length - length;
    if ((entry[0] & (IS_INTEGER | FORM_MASK)) != 0
        || start != valueOffset(entry)
        || !overwriteExpiry(entry, expiresAtMs)) {
      return false;
    }
    System.arraycopy(value, at, entry, start, length);
    return true;
  }

  static int accessClock(byte[] bytes, int start) {
    return Bytes.getInt(bytes, start) >>> 8;
  }

  /** Stores the access clock; writes only when it changed, to leave the cache line clean. */
  public static void setAccessClock(byte[] bytes, int start, int clock) {
    int header = Bytes.getInt(bytes, start);
    if (header >>> 8 != clock) {
      Bytes.putInt(bytes, start, header & 0xff | clock << 8);
    }
  }

  static long memoryBytes(byte[] entry) {
    return HeapLayout.arrayBytes(entry.length);
  }
}
