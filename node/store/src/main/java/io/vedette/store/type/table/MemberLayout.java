package io.vedette.store.type.table;

import io.vedette.store.keyspace.layout.Bytes;
import java.util.Arrays;

/** Describes where the member lies in a {@link MemberTable} entry. */
public enum MemberLayout {
  /** The member is the whole entry. Used by sets. */
  WHOLE,

  /** An 8-byte score, then the member. Used by sorted sets. */
  AFTER_8_BYTES,

  /** The member's length as a varint, the member, then the value. Used by hashes. */
  BEFORE_VALUE;

  private static final int SCORE_BYTES = 8;

  public int memberOffset(byte[] entry) {
    return memberOffset(entry, 0);
  }

  /** Returns the position of the member of an entry that starts within an array. */
  int memberOffset(byte[] bytes, int from) {
    return switch (this) {
      case WHOLE -> from;
      case AFTER_8_BYTES -> from + SCORE_BYTES;
      case BEFORE_VALUE -> {
        int at = from;
        while (bytes[at] < 0) {
          at++;
        }
        yield at + 1;
      }
    };
  }

  public int memberLength(byte[] entry) {
    return memberLength(entry, 0, entry.length);
  }

  /** Returns the length of the member of an entry that lies within an array. */
  int memberLength(byte[] bytes, int from, int entryLength) {
    return switch (this) {
      case WHOLE -> entryLength;
      case AFTER_8_BYTES -> entryLength - SCORE_BYTES;
      case BEFORE_VALUE -> {
        int length = bytes[from] & 0x7f;
        int at = from;
        for (int bits = 7; bytes[at] < 0; bits += 7) {
          length |= (bytes[++at] & 0x7f) << bits;
        }
        yield length;
      }
    };
  }

  /** Where the value of a {@link #BEFORE_VALUE} entry starts; it goes to the end. */
  public static int valueOffset(byte[] entry) {
    int first = entry[0];
    return first >= 0
        ? 1 + first
        : BEFORE_VALUE.memberOffset(entry) + BEFORE_VALUE.memberLength(entry);
  }

  /** An entry of a member and a value; both are copied. */
  public static byte[] beforeValue(
      byte[] member,
      int memberOffset,
      int memberLength,
      byte[] value,
      int valueOffset,
      int valueLength) {
    byte[] entry = new byte[BEFORE_VALUE.entryLength(memberLength, valueLength)];
    int at = BEFORE_VALUE.writeMember(entry, 0, member, memberOffset, memberLength);
    System.arraycopy(value, valueOffset, entry, at, valueLength);
    return entry;
  }

  /** Returns the length of an entry. Only {@link #BEFORE_VALUE} has a value. */
  int entryLength(int memberLength, int valueLength) {
    int headBytes =
        switch (this) {
          case WHOLE -> 0;
          case AFTER_8_BYTES -> SCORE_BYTES;
          case BEFORE_VALUE -> (38 - Integer.numberOfLeadingZeros(memberLength | 1)) / 7;
        };
    return Math.addExact(headBytes + memberLength, valueLength);
  }

  /** Writes the member of an entry that starts at {@code from}; returns the position after it. */
  int writeMember(byte[] into, int from, byte[] member, int offset, int length) {
    if (this == BEFORE_VALUE) {
      int at = from;
      int rest = length;
      for (; rest >= 0x80; rest >>>= 7) {
        into[at++] = (byte) (rest | 0x80);
      }
      into[at] = (byte) rest;
    }
    int at = memberOffset(into, from);
    System.arraycopy(member, offset, into, at, length);
    return at + length;
  }

  /** Returns the score of an {@link #AFTER_8_BYTES} entry that starts within an array. */
  public static double score(byte[] bytes, int from) {
    return Double.longBitsToDouble(Bytes.getLong(bytes, from));
  }

  /** Writes an {@link #AFTER_8_BYTES} entry that starts at {@code from}. */
  public static void writeScored(
      byte[] into, int from, double score, byte[] member, int offset, int length) {
    Bytes.putLong(into, from, Double.doubleToRawLongBits(score));
    System.arraycopy(member, offset, into, from + SCORE_BYTES, length);
  }

  /** A copy of an entry's member. */
  public byte[] member(byte[] entry) {
    int from = memberOffset(entry);
    return Arrays.copyOfRange(entry, from, from + memberLength(entry));
  }

  boolean hasMember(
      byte[] bytes, int from, int entryLength, byte[] member, int offset, int length) {
    return memberLength(bytes, from, entryLength) == length
        && Bytes.equal(bytes, memberOffset(bytes, from), member, offset, length);
  }
}
