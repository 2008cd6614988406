package io.vedette.protocol.resp;

/**
 * Finds reply boundaries in a RESP2 or RESP3 stream. It does no I/O, allocates nothing and never
 * rescans a complete element.
 *
 * <p>Nested aggregates need no stack, because each header just adds to a single count of
 * outstanding elements. Use one scanner per stream: it keeps its position within an incomplete
 * reply.
 */
public final class ReplyScanner {
  /** The result of {@link #scan} while the reply is incomplete. */
  public static final int INCOMPLETE = -1;

  private static final int MAX_COUNT_LENGTH = 20;

  /** Bytes of the incomplete reply that need not be read again. */
  private int doneBytes;

  /** Bytes after {@link #doneBytes} that hold no line end. */
  private int searchedBytes;

  private long elementsMissing = 1;

  /** The length of the incomplete bulk string after {@link #doneBytes}; 0 if there is none. */
  private int bulkBytes;

  /**
   * Scans the reply that starts at {@code from}, up to {@code to}. If it is incomplete, the next
   * call must pass the same reply, whose bytes may have moved.
   *
   * @return the end of the reply (exclusive), or {@link #INCOMPLETE}
   * @throws ProtocolException if the bytes are not valid RESP
   */
  public int scan(byte[] bytes, int from, int to) throws ProtocolException {
    if (doneBytes > to - from) {
      return INCOMPLETE;
    }
    bulkBytes = 0;
    int at = from + doneBytes;
    while (elementsMissing > 0) {
      int next = element(bytes, at, to);
      if (next < 0) {
        doneBytes = at - from;
        return INCOMPLETE;
      }
      at = next;
    }
    reset();
    return at;
  }

  /**
   * Returns the total length of the bulk string reply at {@code from}; 0 if it is another type or
   * its length is not known yet.
   */
  public static long bulkReplyBytes(byte[] bytes, int from, int to) {
    long length = 0;
    int at = from + 1;
    while (at < to && bytes[at] >= '0' && bytes[at] <= '9' && at - from <= MAX_COUNT_LENGTH) {
      length = 10 * length + bytes[at++] - '0';
    }
    return bytes[from] == '$' && at < to && bytes[at] == '\r' ? at + 2 - from + length + 2 : 0;
  }

  /**
   * Returns how many leading bytes of an incomplete reply are not needed to find its end. The
   * caller must drop them.
   */
  public int skip(int receivedBytes) {
    if (bulkBytes > 0) {
      doneBytes += bulkBytes;
      elementsMissing--;
      searchedBytes = 0;
      bulkBytes = 0;
    }
    int skipped = Math.min(doneBytes, receivedBytes);
    doneBytes -= skipped;
    return skipped;
  }

  /** Forgets the place inside an incomplete reply. */
  public void reset() {
    doneBytes = 0;
    searchedBytes = 0;
    elementsMissing = 1;
  }

  /** Skips one element or aggregate header; returns its end, or -1 if it is incomplete. */
  private int element(byte[] bytes, int at, int to) throws ProtocolException {
    int lineEnd = lineEnd(bytes, at, to);
    if (lineEnd < 0) {
      return INCOMPLETE;
    }
    int after = lineEnd + 2;
    switch (bytes[at]) {
      case '+', '-', ':', '_', '#', ',', '(' -> elementsMissing--;
      case '$', '=', '!' -> {
        long length = count(bytes, at + 1, lineEnd);
        if (length >= 0) {
          if (to - after < length + 2) {
            bulkBytes = (int) (after - at + length + 2);
            return INCOMPLETE;
          }
          after += (int) length + 2;
        }
        elementsMissing--;
      }
      case '*', '~', '>' -> more(Math.max(0, count(bytes, at + 1, lineEnd)) - 1);
      case '%' -> more(2 * Math.max(0, count(bytes, at + 1, lineEnd)) - 1);
      case '|' -> more(2 * Math.max(0, count(bytes, at + 1, lineEnd)));
      default -> throw new ProtocolException("unexpected reply type " + (bytes[at] & 0xff));
    }
    searchedBytes = 0;
    return after;
  }

  private void more(long elements) throws ProtocolException {
    elementsMissing += elements;
    if (elementsMissing > Integer.MAX_VALUE) {
      throw new ProtocolException("reply has too many elements");
    }
  }

  private int lineEnd(byte[] bytes, int at, int to) {
    int last = to - 1;
    for (int i = at + searchedBytes; i < last; i++) {
      if (bytes[i] == '\r' && bytes[i + 1] == '\n') {
        return i;
      }
    }
    searchedBytes = Math.max(0, last - at);
    return -1;
  }

  private static long count(byte[] bytes, int from, int to) throws ProtocolException {
    if (to - from == 2 && bytes[from] == '-' && bytes[from + 1] == '1') {
      return -1;
    }
    long n = 0;
    for (int i = from; i < to; i++) {
      int digit = bytes[i] - '0';
      if (digit < 0 || digit > 9 || to - from > MAX_COUNT_LENGTH) {
        throw new ProtocolException("malformed count in a reply");
      }
      n = n * 10 + digit;
      if (n > Integer.MAX_VALUE) {
        throw new ProtocolException("count in a reply is too big");
      }
    }
    if (from == to) {
      throw new ProtocolException("missing count in a reply");
    }
    return n;
  }

  /** Returns the index after a reply that is known to be complete and valid. */
  public static int endOf(byte[] bytes, int from) {
    try {
      return new ReplyScanner().scan(bytes, from, bytes.length);
    } catch (ProtocolException e) {
      throw new IllegalStateException("cannot parse a complete reply", e);
    }
  }
}
