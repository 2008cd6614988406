package io.vedette.bench.load;

import io.vedette.client.Address;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;

/**
 * A load connection that sends a batch of commands and counts the replies. It supports only
 * single-line and bulk string replies.
 */
final class LoadConnection implements AutoCloseable {
  private static final int INPUT_BYTES = 1 << 16;
  private static final int LINE_BYTES = 512;

  private final SocketChannel channel;
  private final SelectionKey key;
  private final ByteBuffer in = ByteBuffer.allocateDirect(INPUT_BYTES);
  private final byte[] line = new byte[LINE_BYTES];
  private ByteBuffer out;
  private int lineLength;

  /** The unread bytes of the current bulk string, including its CRLF. */
  private long missing;

  private int awaited;

  /** The scheduled send time of the batch in flight. */
  private long dueNanos;

  LoadConnection(Address at, Selector selector, int outputBytes) throws IOException {
    channel = SocketChannel.open(new InetSocketAddress(at.host(), at.port()));
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    channel.configureBlocking(false);
    key = channel.register(selector, SelectionKey.OP_READ, this);
    out = ByteBuffer.allocateDirect(outputBytes);
  }

  boolean isIdle() {
    return awaited == 0;
  }

  long dueNanos() {
    return dueNanos;
  }

  /** Returns the cleared buffer for the next batch. */
  ByteBuffer output() {
    return out.clear();
  }

  /** Sends what is in {@link #output}. */
  void send(int commands, long dueAtNanos) throws IOException {
    awaited = commands;
    dueNanos = dueAtNanos;
    out.flip();
    write();
  }

  private void write() throws IOException {
    channel.write(out);
    key.interestOps(
        out.hasRemaining() ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ);
  }

  /** Handles the socket's ready events. Returns whether the batch's last reply has arrived. */
  boolean proceed() throws IOException {
    if (key.isWritable()) {
      write();
    }
    if (!key.isReadable()) {
      return false;
    }
    in.clear();
    if (channel.read(in) < 0) {
      throw new EOFException("the server closed the connection");
    }
    in.flip();
    int before = awaited;
    count();
    return before > 0 && awaited == 0;
  }

  private void count() throws IOException {
    while (in.hasRemaining()) {
      if (missing > 0) {
        int taken = (int) Math.min(missing, in.remaining());
        in.position(in.position() + taken);
        missing -= taken;
        awaited -= missing == 0 ? 1 : 0;
      } else {
        byte next = in.get();
        if (next == '\n') {
          lineEnded();
        } else if (lineLength < LINE_BYTES) {
          line[lineLength++] = next;
        }
      }
    }
  }

  private void lineEnded() throws IOException {
    if (line[0] == '-') {
      throw new IOException(new String(line, 1, lineLength - 2, StandardCharsets.UTF_8));
    }
    if (line[0] == '$' && line[1] != '-') {
      for (int i = 1; i < lineLength - 1; i++) {
        missing = missing * 10 + line[i] - '0';
      }
      missing += 2;
    } else {
      awaited--;
    }
    lineLength = 0;
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
