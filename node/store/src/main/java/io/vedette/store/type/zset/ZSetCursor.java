package io.vedette.store.type.zset;

import io.vedette.store.type.packed.PackedList;
import io.vedette.store.type.packed.PackedText;

/**
 * Iterates over a range of a sorted set in either direction. The current member and score are valid
 * until the next call of {@link #next} or until the set changes.
 */
abstract class ZSetCursor {
  private int left;

  private ZSetCursor(int elements) {
    left = elements;
  }

  /** Returns a cursor over a range of a listpack. */
  static ZSetCursor packed(byte[] list, int base, RankRange range, boolean down) {
    return new Packed(list, base, range, down);
  }

  /** Returns a cursor over a range of a tree. */
  static ZSetCursor large(ScoreTree tree, RankRange range, boolean down) {
    ScoreCursor cursor = down ? tree.descending(range.until() - 1) : tree.ascending(range.from());
    return new InTree(cursor, range.size());
  }

  /** Returns a cursor over an array of elements. */
  static ZSetCursor over(byte[][] elements) {
    return new InArray(elements);
  }

  /** Goes to the next element; returns whether there is one. */
  final boolean next() {
    if (left == 0) {
      return false;
    }
    left--;
    step();
    return true;
  }

  protected abstract void step();

  /** The array that holds the member. */
  abstract byte[] bytes();

  abstract int offset();

  abstract int length();

  abstract double score();

  private static final class Packed extends ZSetCursor {
    private final byte[] list;
    private final int base;
    private final boolean down;
    private final PackedText member = new PackedText();
    private int at;
    private int place;

    Packed(byte[] list, int base, RankRange range, boolean down) {
      super(range.size());
      this.list = list;
      this.base = base;
      this.down = down;
      int rank = down ? range.until() - 1 : range.from();
      at = range.size() == 0 ? PackedList.NONE : PackedList.at(list, base, 2L * rank);
    }

    @Override
    protected void step() {
      place = at;
      member.of(list, place);
      if (down) {
        int score = PackedList.previous(list, base, place);
        at = score == PackedList.NONE ? score : PackedList.previous(list, base, score);
      } else {
        at = PackedList.next(list, PackedList.next(list, place));
      }
    }

    @Override
    byte[] bytes() {
      return member.bytes();
    }

    @Override
    int offset() {
      return member.offset();
    }

    @Override
    int length() {
      return member.length();
    }

    @Override
    double score() {
      return PackedScores.at(list, PackedList.next(list, place));
    }
  }

  private static final class InTree extends ZSetCursor {
    private final ScoreCursor cursor;

    InTree(ScoreCursor cursor, int size) {
      super(size);
      this.cursor = cursor;
    }

    @Override
    protected void step() {
      cursor.advance();
    }

    @Override
    byte[] bytes() {
      return cursor.bytes();
    }

    @Override
    int offset() {
      return cursor.from() + ScoredMember.MEMBER_AT;
    }

    @Override
    int length() {
      return cursor.length() - ScoredMember.MEMBER_AT;
    }

    @Override
    double score() {
      return cursor.score;
    }
  }

  private static final class InArray extends ZSetCursor {
    private final byte[][] elements;
    private int next;
    private byte[] element;

    InArray(byte[][] elements) {
      super(elements.length);
      this.elements = elements;
    }

    @Override
    protected void step() {
      element = elements[next++];
    }

    @Override
    byte[] bytes() {
      return element;
    }

    @Override
    int offset() {
      return ScoredMember.MEMBER_AT;
    }

    @Override
    int length() {
      return element.length - ScoredMember.MEMBER_AT;
    }

    @Override
    double score() {
      return ScoredMember.score(element);
    }
  }
}
