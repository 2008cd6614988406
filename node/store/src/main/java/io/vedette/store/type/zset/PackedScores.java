package io.vedette.store.type.zset;

import io.vedette.store.keyspace.layout.ArraySource;
import io.vedette.store.keyspace.layout.Bytes;
import io.vedette.store.type.packed.PackedList;
import io.vedette.store.type.packed.PackedText;
import java.util.Arrays;

/**
 * Operates on a listpack of alternating members and scores, ordered by score and member.
 *
 * <p>A score is an integer or text, as in Redis. The listpack of a converted set is never written
 * to a file, so its new scores are binary: a zero byte and the bits of the double. They need no
 * parsing, change in place, and keep the sign of a zero as a skip list does.
 */
final class PackedScores {
  private static final int BINARY_BYTES = 1 + Double.BYTES;

  private PackedScores() {}

  /** The score that an element holds. */
  static double at(byte[] list, int place) {
    if (PackedList.isInteger(list, place)) {
      return PackedList.integer(list, place);
    }
    int offset = PackedList.stringOffset(list, place);
    return list[offset] == 0
        ? Double.longBitsToDouble(Bytes.getLong(list, offset + 1))
        : ScoreText.parse(list, offset, PackedList.stringLength(list, place));
  }

  /** Returns the content of a score's element. */
  static byte[] encode(double score, boolean isConverted) {
    if (!isConverted) {
      // As in Redis, a listpack loses the sign of a zero.
      return ScoreText.packed(score == 0 ? 0 : score);
    }
    byte[] binary = new byte[BINARY_BYTES];
    Bytes.putLong(binary, 1, Double.doubleToRawLongBits(score));
    return binary;
  }

  /**
   * Sets a member's score, and moves the member to its position in the sort order.
   *
   * @param place the member's position, or {@link PackedList#NONE} to add it
   * @param text the {@linkplain #encode encoded} score
   */
  static byte[] put(
      ArraySource arrays,
      byte[] list,
      int base,
      int place,
      double score,
      byte[] text,
      byte[] member,
      int offset,
      int length) {
    boolean isNew = place == PackedList.NONE;
    byte[] edited =
        isNew
            ? PackedList.append(arrays, list, base, member, offset, length, text, 0, text.length)
            : PackedList.replace(
                arrays, list, base, PackedList.next(list, place), text, 0, text.length);
    int target = placeFor(edited, base, score, member, offset, length);
    PackedList.move(edited, isNew ? list.length - 1 : place, 2, target);
    return edited;
  }

  /** The position of the first element that comes after a score and member. */
  private static int placeFor(
      byte[] list, int base, double score, byte[] member, int offset, int length) {
    PackedText text = new PackedText();
    int place = PackedList.first(list, base);
    while (place != PackedList.NONE) {
      int scorePlace = PackedList.next(list, place);
      double there = at(list, scorePlace);
      if (there > score
          || there == score && compare(text.of(list, place), member, offset, length) > 0) {
        return place;
      }
      place = PackedList.next(list, scorePlace);
    }
    return place;
  }

  static int compare(PackedText text, byte[] member, int offset, int length) {
    return Arrays.compareUnsigned(
        text.bytes(),
        text.offset(),
        text.offset() + text.length(),
        member,
        offset,
        offset + length);
  }
}
