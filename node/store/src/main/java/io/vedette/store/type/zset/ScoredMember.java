package io.vedette.store.type.zset;

import io.vedette.store.type.table.MemberLayout;
import io.vedette.store.type.table.MemberTable;
import io.vedette.store.type.table.MemberWalk;
import java.util.Arrays;
import java.util.Comparator;

/**
 * An element of a large sorted set: one array, 8 bytes of score (the bits of a double, little
 * endian) and the member. Never changed once made, since table, tree and frozen views share it. A
 * cell in a slab has the same layout.
 */
final class ScoredMember {
  /** Where the member starts. */
  static final int MEMBER_AT = 8;

  /** Orders by score, then by member. The scores -0 and +0 are equal. */
  static final Comparator<byte[]> ORDER =
      (a, b) -> {
        double left = score(a);
        double right = score(b);
        if (left != right) {
          return left < right ? -1 : 1;
        }
        return compareMember(a, b, MEMBER_AT, b.length - MEMBER_AT);
      };

  private ScoredMember() {}

  static byte[] of(double score, byte[] member, int offset, int length) {
    byte[] element = new byte[Math.addExact(MEMBER_AT, length)];
    MemberLayout.writeScored(element, 0, score, member, offset, length);
    return element;
  }

  static double score(byte[] element) {
    return MemberLayout.score(element, 0);
  }

  /** Compares an element's member with a range, as unsigned bytes. */
  static int compareMember(byte[] element, byte[] member, int offset, int length) {
    return Arrays.compareUnsigned(
        element, MEMBER_AT, element.length, member, offset, offset + length);
  }

  /** The elements of a table in their order. */
  static byte[][] sorted(MemberTable table) {
    byte[][] elements = new byte[table.size()][];
    int size = 0;
    MemberWalk walk = table.walk();
    for (byte[] element = walk.next(); element != null; element = walk.next()) {
      elements[size++] = element;
    }
    Arrays.sort(elements, ORDER);
    return elements;
  }
}
