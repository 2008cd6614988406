package io.vedette.protocol.resp;

import io.vedette.offheap.PagedBytes;
import io.vedette.runtime.memory.MemoryLedger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Encodes replies in the RESP version that the client has selected. For RESP2 clients, the RESP3
 * types (maps, sets, doubles, booleans, nulls and pushes) fall back to their RESP2 equivalents. The
 * buffer grows as needed. Confined to one thread.
 *
 * <p>A {@linkplain #limited limited} buffer discards output that does not fit instead of throwing,
 * so a large reply never aborts a command halfway. The buffer is then {@linkplain #isOverfull
 * overfull} until it is cleared or {@linkplain #truncate truncated} to its earlier content.
 */
public final class ReplyBuffer {
  /** The maximum size of a {@linkplain #limited limited} buffer. */
  public static final int MAX_REPLY_BYTES = 1024 * 1024 * 1024;

  /** The most elements that fit in a limited buffer, if all are empty strings. */
  public static final int MAX_ELEMENTS = MAX_REPLY_BYTES / "$0\r\n\r\n".length();

  public static final int MAX_ARRAY_BYTES = Integer.MAX_VALUE - 8;

  /** The size that marks an overfull buffer, chosen so that every capacity check fails. */
  private static final int OVERFULL = Integer.MAX_VALUE;

  private static final int INITIAL_BYTES = 16 * 1024;
  private static final int KEEP_BYTES = 256 * 1024;
  private static final int MAX_KEEP_BYTES = 4 * 1024 * 1024;

  private static final byte[] OK = ascii("+OK\r\n");
  private static final byte[] PONG = ascii("+PONG\r\n");
  private static final byte[] QUEUED = ascii("+QUEUED\r\n");
  private static final byte[] NULL_BULK = ascii("$-1\r\n");
  private static final byte[] NULL_ARRAY = ascii("*-1\r\n");
  private static final byte[] NULL_3 = ascii("_\r\n");
  private static final byte[] CRLF = ascii("\r\n");
  private static final byte[] COLON = {':'};
  private static final int MAX_NUMBER_LENGTH = 20;
  private static final int FORMAT_LETTERS = 3;

  private final boolean isLimited;

  /** References to large values; null if this buffer copies them instead. */
  private LargeValueRefs largeValues;

  private byte[] bytes = new byte[INITIAL_BYTES];
  private int size;
  private int protocol = 2;
  private long workingBytes;
  private boolean reservesCopy;

  /** Creates a buffer bounded only by the maximum array size, for output that must not be lost. */
  public ReplyBuffer() {
    this(false);
  }

  private ReplyBuffer(boolean isLimited) {
    this.isLimited = isLimited;
  }

  /** Creates a buffer for client replies, limited by {@link #MAX_REPLY_BYTES} and free memory. */
  public static ReplyBuffer limited() {
    return new ReplyBuffer(true);
  }

  /**
   * Makes the buffer reference large values instead of copying them. They are then missing from
   * {@link #bytes}, but {@link #visit} includes them.
   */
  public ReplyBuffer sharing() {
    largeValues = new LargeValueRefs();
    return this;
  }

  /** Makes a limited buffer leave room on the heap for a second copy of its content. */
  public ReplyBuffer reservingCopy() {
    reservesCopy = true;
    return this;
  }

  public boolean hasLargeValues() {
    return largeValues != null && largeValues.bytes() > 0;
  }

  /** Returns the number of bytes written, including referenced large values. */
  public long totalBytes() {
    return largeValues == null ? size : size + largeValues.bytes();
  }

  /** Passes all content to the visitor. Call it only if {@link #hasLargeValues} is true. */
  public void visit(ReplyVisitor visitor) {
    largeValues.visit(bytes, size, visitor);
  }

  /** The bytes written so far are the first {@link #size()} of this array. */
  public byte[] bytes() {
    return bytes;
  }

  public int size() {
    return size;
  }

  public boolean isEmpty() {
    return size == 0;
  }

  /** Whether output was discarded, which makes the current reply invalid. */
  public boolean isOverfull() {
    return size == OVERFULL;
  }

  /** Whether the content is complete, and its copy for the socket fits the memory limit. */
  public boolean checkSendable() {
    return !isOverfull() && MemoryLedger.ofProcess().checkReply(size);
  }

  /** Sets the heap that the running command holds, into which a limited buffer must not grow. */
  public void setWorkingBytes(long heldBytes) {
    workingBytes = heldBytes;
  }

  public void clear() {
    truncate(0);
    if (bytes.length > KEEP_BYTES && !keepsLargeArray()) {
      bytes = new byte[INITIAL_BYTES];
    }
  }

  /** Grows in one step for so much output, and for the spare bytes that writing a number needs. */
  public void reserve(int moreBytes) {
    ensure((int) Math.min(MAX_ARRAY_BYTES, moreBytes + 2L * MAX_NUMBER_LENGTH));
  }

  /** Discards everything written since the buffer had this size. */
  public void truncate(int toSize) {
    size = toSize;
    if (hasLargeValues()) {
      largeValues.truncate(toSize);
    }
  }

  /** Sets the RESP version (2 or 3) for later output. */
  public void protocol(int version) {
    protocol = version;
  }

  public int protocol() {
    return protocol;
  }

  /** Returns a copy of all content, including large values. */
  public byte[] toByteArray() {
    return copyLast(Math.toIntExact(totalBytes()));
  }

  /** Returns a copy of the end of the content, including large values. */
  public byte[] copyLast(int length) {
    return hasLargeValues()
        ? largeValues.joined(bytes, size, length)
        : Arrays.copyOfRange(bytes, size - length, size);
  }

  /** Appends bytes that are RESP already. */
  public void raw(byte[] source, int offset, int length) {
    if (ensure(length)) {
      System.arraycopy(source, offset, bytes, size, length);
      size += length;
    }
  }

  public void raw(byte[] source) {
    raw(source, 0, source.length);
  }

  public void ok() {
    raw(OK);
  }

  public void pong() {
    raw(PONG);
  }

  public void queued() {
    raw(QUEUED);
  }

  /** Writes a simple string such as {@code OK}, which must not contain CR or LF. */
  public void simple(String status) {
    line('+', status);
  }

  public void error(Refusal refusal) {
    error(refusal.reply());
  }

  /** Writes an error that includes its prefix, such as {@code ERR}. Line breaks become spaces. */
  public void error(String codeAndText) {
    line('-', codeAndText.replace('\r', ' ').replace('\n', ' '));
  }

  public void integer(long n) {
    number(':', n);
  }

  public void bulk(byte[] source, int offset, int length) {
    if (ensure(length + MAX_NUMBER_LENGTH + 5)) {
      number('$', length);
      System.arraycopy(source, offset, bytes, size, length);
      size += length;
      crlf();
    }
  }

  public void bulk(byte[] value) {
    bulk(value, 0, value.length);
  }

  /**
   * Writes a bulk string whose content the caller then copies into {@link #bytes}.
   *
   * @return the position of the content, or -1 if the buffer is overfull
   */
  public int reserveBulk(int length) {
    if (!ensure(length + MAX_NUMBER_LENGTH + 5)) {
      return -1;
    }
    number('$', length);
    int at = size;
    size += length;
    crlf();
    return at;
  }

  /** Starts a bulk string. Write its content with {@link #raw}, and then call {@link #endBulk}. */
  public void beginBulk(int length) {
    if (ensure(length + MAX_NUMBER_LENGTH + 5)) {
      number('$', length);
    }
  }

  public void endBulk() {
    raw(CRLF);
  }

  /** Writes a range of a large value as a bulk string. */
  public void bulk(PagedBytes pages, int from, int length) {
    number('$', length);
    if (isOverfull()) {
      return;
    }
    if (largeValues != null) {
      largeValues.add(size, pages, from, length);
    } else if (ensure(length)) {
      pages.copyTo(from, bytes, size, length);
      size += length;
    }
    raw(CRLF);
  }

  /** Writes a command argument as a bulk string. */
  public void bulk(CommandBatch batch, int command, int argument) {
    PagedBytes pages = batch.pages(command, argument);
    if (pages != null) {
      bulk(pages, 0, pages.length());
    } else {
      bulk(batch.bytes(), batch.offset(command, argument), batch.length(command, argument));
    }
  }

  /** Writes a bulk string in UTF-8. */
  public void bulk(String text) {
    bulk(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Writes a number as a decimal bulk string. */
  public void bulkLong(long n) {
    if (ensure(2 * MAX_NUMBER_LENGTH + 6)) {
      number('$', Decimal.length(n));
      size = Decimal.write(n, bytes, size);
      crlf();
    }
  }

  public void nullBulk() {
    raw(protocol == 3 ? NULL_3 : NULL_BULK);
  }

  /** Writes a null array, as for an aborted EXEC. */
  public void nullArray() {
    raw(protocol == 3 ? NULL_3 : NULL_ARRAY);
  }

  /** Starts an array; its elements follow. */
  public void array(int elements) {
    number('*', elements);
  }

  /**
   * Starts an array whose length is not known yet.
   *
   * @return the position to pass to {@link #endArray}
   */
  public int beginArray() {
    int begun = size;
    number('*', 0);
    return begun;
  }

  /** Like {@link #beginArray}, for a RESP3 map or a RESP2 array with one element per pair. */
  public int beginMapOrPairs() {
    int begun = size;
    number(protocol == 3 ? '%' : '*', 0);
    return begun;
  }

  /** Fills in the deferred number of array elements or map pairs. */
  public void endArray(int begun, int elements) {
    int more = Decimal.length(elements) - 1;
    if (isOverfull() || !ensure(more)) {
      return;
    }
    if (more > 0) {
      int from = begun + 2;
      System.arraycopy(bytes, from, bytes, from + more, size - from);
      size += more;
      if (hasLargeValues()) {
        largeValues.shift(begun, more);
      }
    }
    Decimal.write(elements, bytes, begun + 1);
  }

  /** Inserts a frame at a position between two replies. */
  public void insert(int at, byte[] frame) {
    if (isOverfull() || !ensure(frame.length)) {
      return;
    }
    System.arraycopy(bytes, at, bytes, at + frame.length, size - at);
    System.arraycopy(frame, 0, bytes, at, frame.length);
    size += frame.length;
    if (hasLargeValues()) {
      largeValues.shift(at, frame.length);
    }
  }

  /** Starts a map of the given number of pairs; in RESP2 a flat array. */
  public void map(int pairs) {
    if (protocol == 3) {
      number('%', pairs);
    } else {
      number('*', 2L * pairs);
    }
  }

  /** Starts a set; in RESP2 an array. */
  public void set(int elements) {
    number(protocol == 3 ? '~' : '*', elements);
  }

  /** Starts an out-of-band message; in RESP2 an array. */
  public void push(int elements) {
    number(protocol == 3 ? '>' : '*', elements);
  }

  /** Starts a push frame even in RESP2, for connections between Vedette processes. */
  public void pushFrame(int elements) {
    number('>', elements);
  }

  public void bool(boolean value) {
    if (protocol == 3) {
      line('#', value ? "t" : "f");
    } else {
      integer(value ? 1 : 0);
    }
  }

  /** Writes a preformatted double; in RESP2 a bulk string. */
  public void doubleText(String decimal) {
    if (protocol == 3) {
      line(',', decimal);
    } else {
      bulk(decimal);
    }
  }

  /** Writes a verbatim string; in RESP2 a bulk string. */
  public void verbatim(String text) {
    if (protocol != 3) {
      bulk(text);
      return;
    }
    verbatim("txt", text.getBytes(StandardCharsets.UTF_8));
  }

  /** Writes a verbatim string with a three-letter format name. */
  public void verbatim(String format, byte[] text) {
    if (protocol != 3) {
      bulk(text);
      return;
    }
    byte[] name = Arrays.copyOf(ascii(format + "   "), FORMAT_LETTERS);
    number('=', text.length + FORMAT_LETTERS + 1);
    raw(name);
    raw(COLON);
    raw(text);
    raw(CRLF);
  }

  private void line(char type, String text) {
    line(type, text.getBytes(StandardCharsets.UTF_8));
  }

  /** A reply of one line, such as a status ({@code +}) or an error ({@code -}). */
  public void line(char type, byte[] text) {
    if (!ensure(text.length + 3)) {
      return;
    }
    bytes[size++] = (byte) type;
    System.arraycopy(text, 0, bytes, size, text.length);
    size += text.length;
    crlf();
  }

  private void number(char type, long n) {
    if (!ensure(MAX_NUMBER_LENGTH + 3)) {
      return;
    }
    bytes[size++] = (byte) type;
    if (n >= 0 && n < 10) {
      bytes[size++] = (byte) ('0' + n);
    } else {
      size = Decimal.write(n, bytes, size);
    }
    crlf();
  }

  private void crlf() {
    bytes[size] = '\r';
    bytes[size + 1] = '\n';
    size += 2;
  }

  /** A limited buffer keeps more, because it is reused and each shard copy has only a few. */
  private boolean keepsLargeArray() {
    long heapBytes = MemoryLedger.ofProcess().budgets().heap().heapBytes();
    return isLimited && bytes.length <= Math.min(MAX_KEEP_BYTES, heapBytes / 256);
  }

  /** Ensures capacity for more bytes; returns false if they do not fit. */
  private boolean ensure(int more) {
    return bytes.length - size >= more || grow(more);
  }

  private boolean grow(int more) {
    long needed = (long) size + more;
    int maximum = isLimited ? MAX_REPLY_BYTES : MAX_ARRAY_BYTES;
    if (needed <= maximum) {
      long capacity = Math.max(needed, Math.min(maximum, 2L * bytes.length));
      if (reservesCopy) {
        long halfBytes = MemoryLedger.ofProcess().commandBytes() / 2;
        capacity = needed <= halfBytes ? Math.min(capacity, halfBytes) : capacity;
      }
      if (!isLimited
          || MemoryLedger.ofProcess().hasHeapFor(workingBytes + bytes.length + capacity)) {
        bytes = Arrays.copyOf(bytes, (int) capacity);
        return true;
      }
    } else if (!isLimited) {
      throw new IllegalStateException(needed + " bytes exceed the maximum array size");
    }
    size = OVERFULL;
    return false;
  }

  private static byte[] ascii(String s) {
    return s.getBytes(StandardCharsets.US_ASCII);
  }
}
