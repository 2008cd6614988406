package io.vedette.protocol.resp;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/**
 * Builds a flat RESP array of bulk strings, the encoding of transaction records and of messages
 * between shards. Strings have one char per byte, so they can hold any key.
 */
public final class RespArrayBuilder {
  private final List<byte[]> words = new ArrayList<>();

  /** Returns bytes as text with one char per byte. */
  public static String text(byte[] bytes, int offset, int length) {
    return new String(bytes, offset, length, StandardCharsets.ISO_8859_1);
  }

  /** Returns a whole array as text with one char per byte. */
  public static String text(byte[] bytes) {
    return text(bytes, 0, bytes.length);
  }

  /** Returns the bytes of text that has one char per byte. */
  public static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  public RespArrayBuilder add(byte[] word) {
    words.add(word);
    return this;
  }

  public RespArrayBuilder add(String word) {
    return add(bytes(word));
  }

  public RespArrayBuilder add(long number) {
    return add(Long.toString(number));
  }

  public RespArrayBuilder add(boolean flag) {
    return add(flag ? 1 : 0);
  }

  /** Adds the number of texts, then the texts. */
  public RespArrayBuilder addList(Collection<String> texts) {
    add(texts.size());
    texts.forEach(this::add);
    return this;
  }

  int size() {
    return words.size();
  }

  public byte[] toBytes() {
    return CommandText.ofBytes(words.toArray(byte[][]::new));
  }

  /**
   * Reads consecutive arrays. Every method throws {@link IllegalArgumentException} if the input is
   * malformed.
   */
  public static final class Reader {
    private final byte[] bytes;
    private int position;
    private int remaining;

    /** Starts before the first array. */
    public Reader(byte[] bytes) {
      this.bytes = bytes;
    }

    /** Returns a reader positioned at the first element of the first array. */
    public static Reader of(byte[] bytes) {
      Reader reader = new Reader(bytes);
      reader.nextArray();
      return reader;
    }

    /** Skips the rest of the current array and enters the next; returns false at the end. */
    public boolean nextArray() {
      while (hasNextElement()) {
        word();
      }
      if (position == bytes.length) {
        return false;
      }
      remaining = header('*');
      return true;
    }

    /** Whether the current array has another element. */
    public boolean hasNextElement() {
      return remaining > 0;
    }

    public byte[] word() {
      require(remaining-- > 0);
      int length = header('$');
      require(length <= bytes.length - position - 2);
      byte[] word = Arrays.copyOfRange(bytes, position, position + length);
      position += length + 2;
      return word;
    }

    public String text() {
      return RespArrayBuilder.text(word());
    }

    public long number() {
      return Long.parseLong(text());
    }

    public int integer() {
      return Integer.parseInt(text());
    }

    public boolean flag() {
      return number() != 0;
    }

    /** Reads what {@link RespArrayBuilder#addList} wrote. */
    public List<String> list() {
      List<String> texts = new ArrayList<>();
      for (int count = integer(); count > 0; count--) {
        texts.add(text());
      }
      return texts;
    }

    private int header(char type) {
      require(position < bytes.length && bytes[position++] == type);
      long value = 0;
      while (position < bytes.length && bytes[position] != '\r') {
        int digit = bytes[position++] - '0';
        value = value * 10 + digit;
        require(digit >= 0 && digit <= 9 && value <= Integer.MAX_VALUE);
      }
      position += 2;
      require(position <= bytes.length);
      return (int) value;
    }

    private void require(boolean isWellFormed) {
      if (!isWellFormed) {
        throw new IllegalArgumentException("malformed RESP array at byte " + position);
      }
    }
  }
}
