package io.vedette.protocol.resp;

import io.vedette.offheap.PagedBytes;

/**
 * Parses the bytes of a {@link CommandBatch} into commands, in both RESP array and inline form. It
 * does no I/O and is stateless: the position within an incomplete command is stored in the batch,
 * so one parser can serve all connections of a thread.
 *
 * <p>The parser allocates nothing, reads no byte twice except in an unterminated line, and does not
 * trust a declared length before the bytes arrive. Error messages match Redis 7.2.
 */
public final class RequestParser {
  private static final int MAX_LENGTH_LINE_BYTES = 21;

  private final InlineParser inline = new InlineParser();

  /**
   * Parses as many commands as are complete. Commands before a violation stay in the batch.
   *
   * @throws ProtocolException if the input can never become a command; the connection must be
   *     closed
   */
  public void parse(CommandBatch batch, RespLimits limits) throws ProtocolException {
    while (batch.position < batch.limit) {
      if (batch.argumentsMissing == 0) {
        if (batch.bytes[batch.position] != '*') {
          if (!inline.parse(batch)) {
            return;
          }
          continue;
        }
        if (!parseArrayHeader(batch, limits)) {
          return;
        }
        if (batch.argumentsMissing == 0) {
          batch.commandStart = batch.position;
          continue;
        }
      }
      if (batch.isDiscarding ? !skipArguments(batch, limits) : !parseArguments(batch, limits)) {
        return;
      }
    }
  }

  private boolean parseArrayHeader(CommandBatch batch, RespLimits limits) throws ProtocolException {
    int end = endOfLine(batch, "too big mbulk count string");
    if (end < 0) {
      return false;
    }
    long n = number(batch.bytes, batch.position + 1, end);
    if (n == Long.MIN_VALUE || n > Integer.MAX_VALUE) {
      throw new ProtocolException("Protocol error: invalid multibulk length");
    }
    if (n > limits.maxArguments()) {
      throw new ProtocolException("Protocol error: unauthenticated multibulk length", true);
    }
    batch.position = end + 2;
    batch.argumentsMissing = (int) Math.max(0, n);
    return true;
  }

  private boolean parseArguments(CommandBatch batch, RespLimits limits) throws ProtocolException {
    while (batch.argumentsMissing > 0) {
      if (batch.bulkLength < 0 && !parseBulkHeader(batch, limits)) {
        return false;
      }
      if (batch.isReceivingLong()) {
        if (!batch.endLargeValue()) {
          return false;
        }
      } else {
        int length = batch.bulkLength;
        if (batch.limit - batch.position < length + 2L) {
          return false;
        }
        batch.addArgument(batch.position, length);
        batch.position += length + 2;
      }
      batch.bulkLength = -1;
      batch.argumentsMissing--;
    }
    batch.completeCommand(false);
    return true;
  }

  private boolean skipArguments(CommandBatch batch, RespLimits limits) throws ProtocolException {
    while (batch.argumentsMissing > 0
        && (batch.bulkLength >= 0 || parseBulkHeader(batch, limits))) {
      int skipped = Math.min(batch.bulkLength, batch.limit - batch.position);
      batch.position += skipped;
      batch.bulkLength -= skipped;
      if (batch.limit - batch.position < 2) {
        break;
      }
      batch.position += 2;
      batch.bulkLength = -1;
      batch.argumentsMissing--;
    }
    batch.dropParsed();
    if (batch.argumentsMissing == 0) {
      batch.completeDiscarded();
    }
    return !batch.isDiscarding;
  }

  private boolean parseBulkHeader(CommandBatch batch, RespLimits limits) throws ProtocolException {
    if (batch.position >= batch.limit) {
      return false;
    }
    byte first = batch.bytes[batch.position];
    if (first != '$') {
      int end = endOfLine(batch, "too big bulk count string");
      if (end < 0 && batch.limit - batch.position < MAX_LENGTH_LINE_BYTES) {
        return false;
      }
      throw new ProtocolException(
          "Protocol error: expected '$', got '" + (char) (first & 0xff) + "'");
    }
    int end = endOfLine(batch, "too big bulk count string");
    if (end < 0) {
      return false;
    }
    long n = number(batch.bytes, batch.position + 1, end);
    if (n < 0 || n > RespLimits.AUTHENTICATED.maxBulkBytes() && n > limits.maxBulkBytes()) {
      throw new ProtocolException("Protocol error: invalid bulk length");
    }
    if (n > limits.maxBulkBytes()) {
      throw limits.maxArguments() < Integer.MAX_VALUE
          ? new ProtocolException("Protocol error: unauthenticated bulk length", true)
          : new ProtocolException("Protocol error: invalid bulk length");
    }
    batch.position = end + 2;
    batch.bulkLength = (int) n;
    if (n >= PagedBytes.MIN_BYTES) {
      batch.beginLargeValue();
    }
    return true;
  }

  /**
   * Index of the CR that ends the line at the batch's position, or -1 if CR LF is not there yet.
   */
  private static int endOfLine(CommandBatch batch, String tooBig) throws ProtocolException {
    byte[] bytes = batch.bytes;
    int limit = batch.limit;
    int at = batch.position;
    // Fast path: nearly all lengths have one or two digits, too few to be worth a loop.
    if (limit - at > 4 && bytes[at] != '\r' && bytes[at + 1] != '\r') {
      if (bytes[at + 2] == '\r') {
        return at + 2;
      }
      if (bytes[at + 3] == '\r') {
        return at + 3;
      }
    }
    for (int i = batch.position; i < limit; i++) {
      if (bytes[i] == '\r') {
        return i + 1 < limit ? i : -1;
      }
      if (i - batch.position > RespLimits.MAX_INLINE_BYTES) {
        throw new ProtocolException("Protocol error: " + tooBig);
      }
    }
    return -1;
  }

  /** Parses the decimal in {@code [from, to)}; {@link Long#MIN_VALUE} if it is invalid. */
  private static long number(byte[] bytes, int from, int to) {
    int i = from;
    boolean negative = i < to && bytes[i] == '-';
    if (negative) {
      i++;
    }
    if (i == to || to - i > 18) {
      return Long.MIN_VALUE;
    }
    long n = 0;
    for (; i < to; i++) {
      int digit = bytes[i] - '0';
      if (digit < 0 || digit > 9) {
        return Long.MIN_VALUE;
      }
      n = n * 10 + digit;
    }
    return negative ? -n : n;
  }
}
