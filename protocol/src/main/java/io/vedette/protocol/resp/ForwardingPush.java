package io.vedette.protocol.resp;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The push frames {@code >2 <name> :<number>} by which a master tells a proxy about the Pub/Sub
 * messages that it forwards to another shard.
 */
public enum ForwardingPush {
  /** The command of the next reply has queued messages, the last of which has this number. */
  QUEUED("queued"),
  /** The messages up to this number are published, or were lost in a failover. */
  PUBLISHED("published");

  public static final long NO_MESSAGE = 0;

  private static final int CRLF_BYTES = 2;

  private final byte[] head;

  ForwardingPush(String name) {
    head =
        (">2\r\n$" + name.length() + "\r\n" + name + "\r\n:").getBytes(StandardCharsets.US_ASCII);
  }

  public byte[] encode(long number) {
    byte[] frame = Arrays.copyOf(head, head.length + Decimal.length(number) + CRLF_BYTES);
    Decimal.write(number, frame, head.length);
    frame[frame.length - CRLF_BYTES] = '\r';
    frame[frame.length - 1] = '\n';
    return frame;
  }

  /** Returns the number in a frame of this kind; {@link #NO_MESSAGE} for any other frame. */
  public long numberIn(byte[] frame, int from, int to) {
    int at = from + head.length;
    return at < to && Arrays.equals(head, 0, head.length, frame, from, at)
        ? Decimal.parse(frame, at, to - at - CRLF_BYTES)
        : NO_MESSAGE;
  }
}
