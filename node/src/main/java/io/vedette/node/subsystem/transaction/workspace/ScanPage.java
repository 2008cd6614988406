package io.vedette.node.subsystem.transaction.workspace;

import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.ReplyBuffer;
import java.util.Arrays;

/**
 * A successful reply of {@code SCAN}.
 *
 * @param keys a RESP array
 */
public record ScanPage(long cursor, byte[] keys) {

  public static ScanPage of(byte[] reply) {
    int from = afterLine(reply, afterLine(reply, 0));
    int to = afterLine(reply, from);
    return new ScanPage(
        Decimal.parse(reply, from, to - from - 2), Arrays.copyOfRange(reply, to, reply.length));
  }

  public long keyCount() {
    return Decimal.parse(keys, 1, afterLine(keys, 0) - 3);
  }

  public byte[] toReply() {
    ReplyBuffer out = new ReplyBuffer();
    out.array(2);
    out.bulkLong(cursor);
    out.raw(keys);
    return out.toByteArray();
  }

  /** Returns the RESP array in a successful reply of any command of the SCAN family. */
  public static byte[] elementsOf(byte[] reply) {
    return Arrays.copyOfRange(
        reply, afterLine(reply, afterLine(reply, afterLine(reply, 0))), reply.length);
  }

  private static int afterLine(byte[] bytes, int from) {
    int at = from;
    while (bytes[at] != '\n') {
      at++;
    }
    return at + 1;
  }
}
