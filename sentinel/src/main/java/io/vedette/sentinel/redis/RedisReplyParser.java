package io.vedette.sentinel.redis;

import io.vedette.client.Reply;
import io.vedette.client.ReplyDecoder;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.ReplyScanner;
import io.vedette.sentinel.socket.ReconnectingConnection;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;

/** Splits the byte stream of one connection into RESP2 replies. */
final class RedisReplyParser implements ReconnectingConnection.Reader {
  /** The longest reply; INFO has some kilobytes. */
  private static final int MAX_REPLY_BYTES = 1024 * 1024;

  private final ReplyScanner scanner = new ReplyScanner();
  private final Consumer<Reply> replies;
  private byte[] bytes = new byte[1024];
  private int length;
  private int toSkip;

  /**
   * @param toSkip the number of handshake replies to discard
   */
  RedisReplyParser(int toSkip, Consumer<Reply> replies) {
    this.toSkip = toSkip;
    this.replies = replies;
  }

  @Override
  public void read(ByteBuffer in) throws ProtocolException {
    int more = in.remaining();
    if (length + more > MAX_REPLY_BYTES) {
      throw new IllegalArgumentException("the reply is larger than " + MAX_REPLY_BYTES + " bytes");
    }
    if (length + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + more));
    }
    in.get(bytes, length, more);
    length += more;
    take();
  }

  private void take() throws ProtocolException {
    int from = 0;
    for (int end = scan(from); end != ReplyScanner.INCOMPLETE; end = scan(from)) {
      if (toSkip > 0) {
        toSkip--;
      } else {
        replies.accept(ReplyDecoder.parse(bytes, from, end));
      }
      from = end;
    }
    System.arraycopy(bytes, from, bytes, 0, length - from);
    length -= from;
  }

  private int scan(int from) throws ProtocolException {
    return from == length ? ReplyScanner.INCOMPLETE : scanner.scan(bytes, from, length);
  }
}
