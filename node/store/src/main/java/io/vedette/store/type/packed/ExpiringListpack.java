package io.vedette.store.type.packed;

import io.vedette.store.keyspace.layout.ArraySource;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads and edits the listpack of a hash with expiring fields. Each field has three elements: its
 * name, its value, and its expiry time. As in Redis, the fields are sorted by expiry, and fields
 * without one come last. Expired fields are therefore a prefix of the list.
 *
 * <p>Positions and edits follow the rules of {@link PackedList}.
 */
public final class ExpiringListpack {
  public static final int ELEMENTS_PER_FIELD = 3;

  /** The time of a field that does not expire. */
  public static final long NO_EXPIRY = -1;

  private ExpiringListpack() {}

  /** Returns the expiry time of the field at a position, or {@link #NO_EXPIRY}. */
  public static long expiresAtMs(byte[] bytes, int field) {
    return PackedList.integer(bytes, PackedList.skip(bytes, field, 2));
  }

  /** Returns the earliest expiry time; {@link Long#MAX_VALUE} if no field expires. */
  public static long earliestMs(byte[] bytes, int base) {
    int first = PackedList.first(bytes, base);
    return first == PackedList.NONE ? Long.MAX_VALUE : sortKey(expiresAtMs(bytes, first));
  }

  /** Whether any field has not expired by this time. */
  public static boolean hasLiveFieldAt(byte[] bytes, int base, long nowMs) {
    int last = PackedList.last(bytes, base);
    return last != PackedList.NONE && sortKey(PackedList.integer(bytes, last)) > nowMs;
  }

  /** Returns the names of up to {@code maximum} fields that have expired by this time. */
  public static List<byte[]> expiredFields(byte[] bytes, int base, long nowMs, int maximum) {
    List<byte[]> fields = new ArrayList<>();
    int at = PackedList.first(bytes, base);
    while (at != PackedList.NONE
        && fields.size() < maximum
        && sortKey(expiresAtMs(bytes, at)) <= nowMs) {
      fields.add(PackedList.text(bytes, at));
      at = nextField(bytes, at);
    }
    return fields;
  }

  /** Returns the position of the next field, or {@link PackedList#NONE}. */
  public static int nextField(byte[] bytes, int field) {
    return PackedList.next(bytes, PackedList.skip(bytes, field, 2));
  }

  /** Deletes this many fields from the start of the list. */
  public static byte[] deleteFirst(byte[] bytes, int base, int fields) {
    return PackedList.delete(
        ArraySource.NEW, bytes, base, PackedList.first(bytes, base), fields * ELEMENTS_PER_FIELD);
  }

  /**
   * Sets the expiry of the field at a position and moves the field to its sorted position: before
   * other fields with the same time, or to the end for {@link #NO_EXPIRY}.
   */
  public static byte[] setExpiry(byte[] bytes, int base, int field, long atMs) {
    byte[] edited = PackedList.replace(bytes, base, PackedList.skip(bytes, field, 2), atMs);
    int target = PackedList.first(edited, base);
    while (PackedList.isElement(edited, target)
        && (target == field || atMs == NO_EXPIRY || sortKey(expiresAtMs(edited, target)) < atMs)) {
      target = PackedList.skip(edited, target, ELEMENTS_PER_FIELD);
    }
    PackedList.move(edited, field, ELEMENTS_PER_FIELD, target);
    return edited;
  }

  /** Converts a listpack of fields and values. No field of the result expires. */
  public static byte[] fromPairs(byte[] pairs, int base) {
    int fields = PackedList.count(pairs, base) / 2;
    int addedBytes = fields * PackedElement.bytesFor(NO_EXPIRY);
    byte[] triplets =
        PackedList.splice(ArraySource.NEW, pairs, base, pairs.length - 1, 0, addedBytes, fields);
    int from = PackedList.first(pairs, base);
    int to = from;
    for (int i = 0; i < fields; i++) {
      int length = PackedList.skip(pairs, from, 2) - from;
      System.arraycopy(pairs, from, triplets, to, length);
      from += length;
      to = PackedElement.write(triplets, to + length, NO_EXPIRY);
    }
    return triplets;
  }

  /** Converts a list in which no field expires to a listpack of fields and values. */
  public static byte[] toPairs(byte[] triplets, int base) {
    int fields = PackedList.count(triplets, base) / ELEMENTS_PER_FIELD;
    int timeBytes = PackedElement.bytesFor(NO_EXPIRY);
    int removedBytes = fields * timeBytes;
    int tail = triplets.length - 1 - removedBytes;
    byte[] pairs =
        PackedList.splice(ArraySource.NEW, triplets, base, tail, removedBytes, 0, -fields);
    int from = PackedList.first(triplets, base);
    int to = from;
    for (int i = 0; i < fields; i++) {
      int length = PackedList.skip(triplets, from, 2) - from;
      System.arraycopy(triplets, from, pairs, to, length);
      from += length + timeBytes;
      to += length;
    }
    return pairs;
  }

  private static long sortKey(long atMs) {
    return atMs == NO_EXPIRY ? Long.MAX_VALUE : atMs;
  }
}
