package io.vedette.store.type.string;

import io.vedette.store.keyspace.layout.SplitBytes;
import io.vedette.store.keyspace.table.ObjectEntry;
import io.vedette.store.keyspace.value.StringValue;

/**
 * A read-only view with random access to a string of any size, valid until the keyspace next
 * changes. Unlike {@link StringBytes}, it does not copy a large string into one array.
 */
public sealed class StringPieces permits WritableString {
  /** The array that holds a small string; null for a large one. */
  final byte[] array;

  final int offset;

  /** The content of a large string; null for a small one. */
  final SplitBytes split;

  private final int length;

  StringPieces(byte[] array, int offset, int length, SplitBytes split) {
    this.array = array;
    this.offset = offset;
    this.length = length;
    this.split = split;
  }

  /**
   * Returns a view of an entry, which is empty for null.
   *
   * @throws io.vedette.store.command.CommandError if the entry is not a string
   */
  public static StringPieces of(Object entry) {
    if (entry instanceof ObjectEntry object
        && object.value() instanceof StringValue value
        && value.isLarge()) {
      return new StringPieces(null, 0, value.length(), value.split());
    }
    StringBytes bytes = StringBytes.of(entry);
    return new StringPieces(bytes.array(), bytes.offset(), bytes.length(), null);
  }

  public int length() {
    return length;
  }

  /** Returns the byte at an index, or zero if the index is beyond the end. */
  public byte byteAt(int at) {
    if (at >= length) {
      return 0;
    }
    return split == null ? array[offset + at] : split.pieceAt(at)[at % SplitBytes.PIECE_BYTES];
  }

  /**
   * Returns the bytes from an index to the next multiple of {@link SplitBytes#PIECE_BYTES}, or to
   * the end of the string. The result is empty if the index is beyond the end.
   */
  public StringBytes pieceFrom(int at) {
    if (at >= length) {
      return StringBytes.of(null);
    }
    int inPiece = at % SplitBytes.PIECE_BYTES;
    int count = Math.min(length - at, SplitBytes.PIECE_BYTES - inPiece);
    return split == null
        ? new StringBytes(array, offset + at, count)
        : new StringBytes(split.pieceAt(at), inPiece, count);
  }
}
