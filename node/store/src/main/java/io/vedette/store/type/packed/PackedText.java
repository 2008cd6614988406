package io.vedette.store.type.packed;

import io.vedette.protocol.resp.Decimal;

/** A reusable view of an element as text: a string in place, or a number converted to digits. */
public final class PackedText {
  private static final int MAX_NUMBER_LENGTH = 20;

  private final byte[] digits = new byte[MAX_NUMBER_LENGTH];
  private byte[] bytes;
  private int offset;
  private int length;

  /** Points this view at an element. */
  public PackedText of(byte[] list, int at) {
    if (PackedElement.isInteger(list, at)) {
      bytes = digits;
      offset = 0;
      length = Decimal.write(PackedElement.integer(list, at), digits, 0);
    } else {
      bytes = list;
      offset = PackedElement.stringOffset(list, at);
      length = PackedElement.stringLength(list, at);
    }
    return this;
  }

  /** The array that holds the text; to be read before the next call of {@link #of}. */
  public byte[] bytes() {
    return bytes;
  }

  public int offset() {
    return offset;
  }

  public int length() {
    return length;
  }
}
