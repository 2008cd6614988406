package io.vedette.store.type.zset;

import io.vedette.protocol.resp.Decimal;
import java.util.Arrays;

/** Detects possible duplicates in a sequence of members by comparing their hashes. */
final class MemberHashes {
  /** Up to this many hashes are compared pairwise instead of being sorted. */
  private static final int FEW = 16;

  private int[] hashes = new int[FEW];
  private int count;
  private byte[] digits;

  void add(byte[] bytes, int offset, int length) {
    int hash = 0;
    for (int i = offset; i < offset + length; i++) {
      hash = 31 * hash + bytes[i];
    }
    if (count == hashes.length) {
      hashes = Arrays.copyOf(hashes, 2 * count);
    }
    hashes[count++] = hash;
  }

  /** Adds the member that is this number's decimal form. */
  void add(long number) {
    if (digits == null) {
      digits = new byte[Decimal.length(Long.MIN_VALUE)];
    }
    Decimal.write(number, digits, 0);
    add(digits, 0, Decimal.length(number));
  }

  /** Whether all members differ for certain. */
  boolean areDifferent() {
    if (count > FEW) {
      Arrays.sort(hashes, 0, count);
      for (int i = 1; i < count; i++) {
        if (hashes[i] == hashes[i - 1]) {
          return false;
        }
      }
      return true;
    }
    for (int i = 1; i < count; i++) {
      for (int other = 0; other < i; other++) {
        if (hashes[i] == hashes[other]) {
          return false;
        }
      }
    }
    return true;
  }
}
