package io.vedette.protocol.rdb;

import java.nio.charset.StandardCharsets;

/**
 * Writes an RDB. Call {@link #writeHeader}, then {@link #writeAux} for each auxiliary field, then
 * {@link #selectDatabase} and the entries for each database, and finally {@link #finish}.
 *
 * <p>The writer fills {@linkplain RdbDraft drafts}. Compression and the checksum are left to {@link
 * RdbFinisher}, which may run on another thread. A full draft is passed on automatically, and
 * {@link #flush} passes on a partial one. All input is copied, so the caller may modify it after
 * the call. Confined to one thread at a time.
 */
public final class RdbWriter {
  /** The minimum length of a compressed string. Shorter ones do not benefit from compression. */
  private static final int MIN_COMPRESSED_BYTES = 21;

  /**
   * The maximum length of a compressed string. Compressing longer ones would double their memory
   * and block the thread for too long.
   */
  static final int MAX_COMPRESSED_BYTES = 16 << 20;

  /** The longest text of a 32-bit integer. */
  private static final int MAX_INT_TEXT_BYTES = 11;

  private final RdbDraftSink drafts;
  private final boolean compress;
  private RdbDialect dialect = RdbDialect.REDIS;
  private RdbDraft draft;
  private byte[] buffer;
  private int position;

  /**
   * Creates a writer that compresses and checksums on the calling thread.
   *
   * @param compress the value of {@code rdbcompression}
   */
  public RdbWriter(RdbSink sink, boolean compress) {
    this(new SynchronousDraftSink(sink), compress);
  }

  /**
   * @param compress whether to mark long strings in the drafts for compression
   */
  public RdbWriter(RdbDraftSink drafts, boolean compress) {
    this.drafts = drafts;
    this.compress = compress;
    takeDraft();
  }

  private void takeDraft() {
    draft = drafts.take();
    buffer = draft.bytes;
  }

  public void writeHeader() {
    writeRaw(ascii(RdbDialect.REDIS.header(RdbFormat.WRITTEN_VERSION)), 0, RdbFormat.HEADER_BYTES);
  }

  /** Starts an RDB that may have expiring hash fields, whose encoding depends on the dialect. */
  public void writeHeaderWithFieldExpiry(RdbDialect of) {
    dialect = of;
    int version =
        of == RdbDialect.VALKEY ? RdbFormat.VALKEY_VERSION : RdbFormat.WRITTEN_VERSION_FIELD_EXPIRY;
    writeRaw(ascii(of.header(version)), 0, RdbFormat.HEADER_BYTES);
  }

  /** Returns the dialect in which values must be encoded. */
  public RdbDialect dialect() {
    return dialect;
  }

  /** An auxiliary field, such as {@code redis-ver}; readers skip the ones they do not know. */
  public void writeAux(String name, String value) {
    writeAux(name, ascii(value));
  }

  /** Writes an auxiliary field with a binary value. */
  public void writeAux(String name, byte[] value) {
    writeByte(RdbFormat.OPCODE_AUX);
    byte[] nameBytes = ascii(name);
    writeString(nameBytes, 0, nameBytes.length);
    writeString(value, 0, value.length);
  }

  /** Writes a cached script in the format of Redis 6 and earlier. Later versions skip it. */
  public void writeScript(byte[] source) {
    writeAux(RdbFormat.SCRIPT, source);
  }

  /** Writes the source code of a function library. */
  public void writeFunction(byte[] source) {
    writeByte(RdbFormat.OPCODE_FUNCTION);
    writeString(source, 0, source.length);
  }

  /** Entries that follow belong to this database; the sizes are hints for the reader. */
  public void selectDatabase(int index, long entries, long expiringEntries) {
    writeByte(RdbFormat.OPCODE_SELECT_DB);
    length(index);
    writeByte(RdbFormat.OPCODE_RESIZE_DB);
    length(entries);
    length(expiringEntries);
  }

  /**
   * Writes an entry with a string value.
   *
   * @param expireAtMs Unix time in milliseconds, or {@link RdbFormat#NO_EXPIRY}
   */
  public void string(
      byte[] key,
      int keyOffset,
      int keyLength,
      byte[] value,
      int valueOffset,
      int valueLength,
      long expireAtMs) {
    beginEntry(RdbFormat.TYPE_STRING, key, keyOffset, keyLength, expireAtMs);
    writeString(value, valueOffset, valueLength);
  }

  /** Writes a string entry whose value is a decimal integer. */
  public void integer(byte[] key, int keyOffset, int keyLength, long value, long expireAtMs) {
    beginEntry(RdbFormat.TYPE_STRING, key, keyOffset, keyLength, expireAtMs);
    writeInteger(value);
  }

  /**
   * Begins an entry of any type. The caller then writes the value with the methods below.
   *
   * @param type the type byte of the value's encoding
   */
  public void beginEntry(int type, byte[] key, int offset, int length, long expireAtMs) {
    if (expireAtMs != RdbFormat.NO_EXPIRY) {
      writeByte(RdbFormat.OPCODE_EXPIRE_MS);
      writeLittleEndian(expireAtMs, 8);
    }
    writeByte(dialect.writtenByte(type));
    writeString(key, offset, length);
  }

  /** Ends the RDB. {@link RdbFinisher} appends the checksum. */
  public void finish() {
    writeByte(RdbFormat.OPCODE_EOF);
    flush();
    drafts.finish();
  }

  /** Submits the current draft, even if it is not full. */
  public void flush() {
    if (position > 0) {
      draft.length = position;
      position = 0;
      drafts.submit(draft);
      takeDraft();
    }
  }

  /** Writes an unsigned length or count in its shortest encoding. */
  public void length(long n) {
    if (n < 0) {
      writeByte(RdbFormat.LENGTH_64_BITS_MARK);
      writeBigEndian(n, 8);
    } else if (n < 64) {
      writeByte((int) n);
    } else if (n < 1 << 14) {
      writeByte(RdbFormat.LENGTH_14_BITS << 6 | (int) (n >>> 8));
      writeByte((int) n);
    } else if (n <= 0xFFFFFFFFL) {
      writeByte(RdbFormat.LENGTH_32_BITS_MARK);
      writeBigEndian(n, 4);
    } else {
      writeByte(RdbFormat.LENGTH_64_BITS_MARK);
      writeBigEndian(n, 8);
    }
  }

  /** Whether a string is short enough to be compressed. */
  public static boolean mayCompress(int length) {
    return length <= MAX_COMPRESSED_BYTES;
  }

  /** Writes a string in its shortest encoding: integer, compressed or raw. */
  public void writeString(byte[] bytes, int offset, int length) {
    if (length <= MAX_INT_TEXT_BYTES && integer(bytes, offset, length)) {
      return;
    }
    if (compress && length >= MIN_COMPRESSED_BYTES && length <= MAX_COMPRESSED_BYTES) {
      compressible(bytes, offset, length);
      return;
    }
    length(length);
    writeRaw(bytes, offset, length);
  }

  /** Writes an integer as an RDB string, in its shortest encoding. */
  public void writeInteger(long n) {
    if (n == (int) n) {
      encoded(n);
      return;
    }
    byte[] text = ascii(Long.toString(n));
    length(text.length);
    writeRaw(text, 0, text.length);
  }

  /** Writes a string and its length into a single draft, and marks it for compression. */
  private void compressible(byte[] bytes, int offset, int length) {
    int needed = RdbFinisher.lengthBytes(length) + length;
    if (needed > buffer.length) {
      flush();
      RdbDraft pooled = draft;
      draft = new RdbDraft(needed);
      buffer = draft.bytes;
      writeMarkedString(bytes, offset, length);
      draft.length = position;
      position = 0;
      drafts.submit(draft);
      draft = pooled;
      buffer = pooled.bytes;
      return;
    }
    ensureCapacity(needed);
    writeMarkedString(bytes, offset, length);
  }

  private void writeMarkedString(byte[] bytes, int offset, int length) {
    draft.stringAt(position, length);
    length(length);
    System.arraycopy(bytes, offset, buffer, position, length);
    position += length;
  }

  private boolean integer(byte[] bytes, int offset, int length) {
    if (length == 0) {
      return false;
    }
    boolean negative = bytes[offset] == '-';
    int first = negative ? offset + 1 : offset;
    int digits = offset + length - first;
    if (digits == 0 || digits > 10 || (bytes[first] == '0' && (digits > 1 || negative))) {
      return false;
    }
    long n = 0;
    for (int i = first; i < offset + length; i++) {
      int digit = bytes[i] - '0';
      if (digit < 0 || digit > 9) {
        return false;
      }
      n = n * 10 + digit;
    }
    n = negative ? -n : n;
    if (n != (int) n) {
      return false;
    }
    encoded(n);
    return true;
  }

  /** Writes a 32-bit integer in 1, 2 or 4 bytes. */
  private void encoded(long n) {
    if (n == (byte) n) {
      encoded(RdbFormat.ENCODED_INT8, n, 1);
    } else if (n == (short) n) {
      encoded(RdbFormat.ENCODED_INT16, n, 2);
    } else {
      encoded(RdbFormat.ENCODED_INT32, n, 4);
    }
  }

  private void encoded(int form, long n, int width) {
    writeByte(RdbFormat.LENGTH_ENCODED << 6 | form);
    writeLittleEndian(n, width);
  }

  /** Writes raw bytes, which may span several drafts. */
  public void writeRaw(byte[] bytes, int offset, int length) {
    int done = 0;
    while (done < length) {
      ensureCapacity(1);
      int part = Math.min(length - done, buffer.length - position);
      System.arraycopy(bytes, offset + done, buffer, position, part);
      position += part;
      done += part;
    }
  }

  public void writeByte(int value) {
    ensureCapacity(1);
    buffer[position++] = (byte) value;
  }

  /** Writes the low {@code width} bytes of the value. */
  public void writeLittleEndian(long value, int width) {
    ensureCapacity(width);
    for (int i = 0; i < width; i++) {
      buffer[position++] = (byte) (value >>> 8 * i);
    }
  }

  private void writeBigEndian(long value, int width) {
    ensureCapacity(width);
    for (int i = width - 1; i >= 0; i--) {
      buffer[position++] = (byte) (value >>> 8 * i);
    }
  }

  private void ensureCapacity(int bytes) {
    if (buffer.length - position < bytes) {
      flush();
    }
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
