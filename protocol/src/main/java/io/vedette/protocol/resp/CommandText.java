package io.vedette.protocol.resp;

import io.vedette.offheap.PagedBytes;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Encodes commands as RESP arrays of bulk strings. */
public final class CommandText {
  private CommandText() {}

  /** Encodes arguments that have one char per byte, such as configured passwords. */
  public static byte[] of(String... words) {
    return of(StandardCharsets.ISO_8859_1, words);
  }

  public static byte[] ofUtf8(String... words) {
    return of(StandardCharsets.UTF_8, words);
  }

  private static byte[] of(Charset charset, String... words) {
    byte[][] bytes = new byte[words.length][];
    for (int i = 0; i < words.length; i++) {
      bytes[i] = words[i].getBytes(charset);
    }
    return ofBytes(bytes);
  }

  /** Returns the encoded length of a command with these arguments. */
  public static int length(byte[]... bytes) {
    int size = headerLength(bytes.length);
    for (byte[] word : bytes) {
      size += headerLength(word.length) + word.length + 2;
    }
    return size;
  }

  public static byte[] ofBytes(byte[]... bytes) {
    byte[] out = new byte[length(bytes)];
    int at = header('*', bytes.length, out, 0);
    for (byte[] word : bytes) {
      at = header('$', word.length, out, at);
      System.arraycopy(word, 0, out, at, word.length);
      at = end(out, at + word.length);
    }
    return out;
  }

  /** Returns the encoded length of a command of a batch. */
  public static long length(CommandBatch batch, int command) {
    long size = headerLength(batch.argumentCount(command));
    for (int i = 0; i < batch.argumentCount(command); i++) {
      size += headerLength(batch.length(command, i)) + batch.length(command, i) + 2;
    }
    return size;
  }

  /** Encodes a command of a batch, including its off-heap arguments. */
  public static byte[] of(CommandBatch batch, int command) {
    byte[] out = new byte[Math.toIntExact(length(batch, command))];
    int at = header('*', batch.argumentCount(command), out, 0);
    for (int i = 0; i < batch.argumentCount(command); i++) {
      int length = batch.length(command, i);
      at = header('$', length, out, at);
      if (batch.pages(command, i) instanceof PagedBytes value) {
        value.copyTo(0, out, at, length);
      } else {
        System.arraycopy(batch.bytes(), batch.offset(command, i), out, at, length);
      }
      at = end(out, at + length);
    }
    return out;
  }

  static int headerLength(int count) {
    return 1 + Decimal.length(count) + 2;
  }

  static int header(char type, int count, byte[] out, int at) {
    out[at] = (byte) type;
    return end(out, Decimal.write(count, out, at + 1));
  }

  static int end(byte[] out, int at) {
    out[at] = '\r';
    out[at + 1] = '\n';
    return at + 2;
  }
}
