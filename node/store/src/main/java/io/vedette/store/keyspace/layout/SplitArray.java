package io.vedette.store.keyspace.layout;

import java.util.Arrays;

/**
 * An array of references that is stored in pieces once it is long. Use it for any array whose
 * length grows with the data. ZGC puts an array above 256 kB on a page of 32 MB, and the event loop
 * waits while that page is committed: when the array is allocated, and again when it is relocated.
 */
public final class SplitArray<T> {
  /** The size of an instance without its elements. */
  public static final int OBJECT_BYTES = 40;

  private static final int PIECE_SHIFT = 13;
  static final int PIECE_LENGTH = 1 << PIECE_SHIFT;

  private final int length;

  /** Null if the elements need several pieces. */
  private final Object[] onlyPiece;

  /** Null if the elements fit in one piece. */
  private final Object[][] pieces;

  /** Marks the pieces that belong to another array; null if there are none. */
  private final boolean[] isShared;

  private SplitArray(SplitArray<T> frozen) {
    this.length = frozen.length;
    this.onlyPiece = null;
    this.pieces = frozen.pieces.clone();
    this.isShared = new boolean[pieces.length];
    Arrays.fill(isShared, true);
  }

  /** Takes over full pieces, and creates the last one if it is missing. */
  private SplitArray(Object[][] pieces) {
    this.length = pieces.length * PIECE_LENGTH;
    this.onlyPiece = null;
    this.pieces = pieces;
    this.isShared = null;
    if (pieces[pieces.length - 1] == null) {
      pieces[pieces.length - 1] = new Object[PIECE_LENGTH];
    }
  }

  public SplitArray(int length) {
    this.isShared = null;
    this.length = length;
    this.onlyPiece = length <= PIECE_LENGTH ? new Object[length] : null;
    this.pieces = onlyPiece == null ? new Object[Math.ceilDiv(length, PIECE_LENGTH)][] : null;
    if (pieces != null) {
      Arrays.setAll(pieces, i -> new Object[Math.min(PIECE_LENGTH, length - i * PIECE_LENGTH)]);
    }
  }

  public int length() {
    return length;
  }

  private Object[] piece(int index) {
    return pieces == null ? onlyPiece : pieces[index >>> PIECE_SHIFT];
  }

  private Object[] ownPiece(int index) {
    int piece = index >>> PIECE_SHIFT;
    if (isShared != null && isShared[piece]) {
      pieces[piece] = pieces[piece].clone();
      isShared[piece] = false;
    }
    return piece(index);
  }

  @SuppressWarnings("unchecked") // Only set and copy store elements.
  public T get(int index) {
    return (T) (pieces == null ? onlyPiece[index] : piece(index)[index & PIECE_LENGTH - 1]);
  }

  public void set(int index, T element) {
    ownPiece(index)[pieces == null ? index : index & PIECE_LENGTH - 1] = element;
  }

  /** Returns a new array of this length that starts with the elements of a range. */
  public SplitArray<T> copyOfRange(int from, int to, int newLength) {
    SplitArray<T> copy = new SplitArray<>(newLength);
    copy(this, from, copy, 0, to - from);
    return copy;
  }

  /** Returns a copy that is truncated or padded with null. */
  public SplitArray<T> copyOf(int newLength) {
    return copyOfRange(0, Math.min(length, newLength), newLength);
  }

  /**
   * Returns an array that replaces this one, with room for a size that changes in small steps. Only
   * a short array is copied. The array must have started with length 1, and must not be shared.
   */
  public SplitArray<T> fittedTo(int size) {
    if (size > length) {
      return pieces == null
          ? copyOf(2 * length)
          : new SplitArray<>(Arrays.copyOf(pieces, pieces.length + 1));
    }
    if (length > 2 * PIECE_LENGTH && size < length - 2 * PIECE_LENGTH) {
      return new SplitArray<>(Arrays.copyOf(pieces, pieces.length - 1));
    }
    return size < length / 4 ? copyOf(length / 2) : this;
  }

  /**
   * Returns a copy that clones each piece before its first change. This array must not change any
   * more.
   */
  public SplitArray<T> copyOnWrite() {
    return pieces == null ? copyOf(length) : new SplitArray<>(this);
  }

  /** Like {@link System#arraycopy}. The ranges may overlap. */
  public static <T> void copy(
      SplitArray<T> source, int from, SplitArray<T> target, int to, int count) {
    int mask = PIECE_LENGTH - 1;
    boolean isBackward = source == target && from < to;
    for (int left = count; left > 0; ) {
      int done = count - left;
      int step =
          isBackward
              ? Math.min(left, Math.min(from + left - 1 & mask, to + left - 1 & mask) + 1)
              : Math.min(left, PIECE_LENGTH - Math.max(from + done & mask, to + done & mask));
      int at = isBackward ? left - step : done;
      Object[] into = target.ownPiece(to + at);
      System.arraycopy(source.piece(from + at), from + at & mask, into, to + at & mask, step);
      left -= step;
    }
  }
}
