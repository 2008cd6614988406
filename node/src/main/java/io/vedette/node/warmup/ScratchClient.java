package io.vedette.node.warmup;

import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.ReplyScanner;
import io.vedette.protocol.resp.RespArrayBuilder;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** A blocking connection to a {@link ScratchTarget}. It discards all replies except errors. */
final class ScratchClient implements Closeable {
  private static final int TIMEOUT_MS = 30_000;

  /** Exceeds every reply to the {@link SyntheticCommands}. */
  private static final int BUFFER_BYTES = 32 * 1024;

  private final Socket socket = new Socket(java.net.Proxy.NO_PROXY);
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final ReplyScanner scanner = new ReplyScanner();
  private final byte[] input = new byte[BUFFER_BYTES];
  private int from;
  private int to;
  private int unanswered;

  void connect(int port, String password) throws IOException {
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(TIMEOUT_MS);
    socket.connect(new InetSocketAddress(ScratchTarget.HOST, port), TIMEOUT_MS);
    call("AUTH", password);
  }

  /** Sends a command and waits for its reply. Returns whether a push frame preceded the reply. */
  boolean call(String... arguments) throws IOException {
    add(CommandText.of(arguments), 1);
    flush();
    return awaitReplies();
  }

  void add(byte[] commands, int count) {
    output.writeBytes(commands);
    unanswered += count;
  }

  /** Reads one Pub/Sub message. */
  void awaitMessage() throws IOException {
    from = readFrame();
  }

  void flush() throws IOException {
    output.writeTo(socket.getOutputStream());
    output.reset();
  }

  /** Reads all outstanding replies, and returns whether a push frame was among them. */
  boolean awaitReplies() throws IOException {
    boolean hasPush = false;
    while (unanswered > 0) {
      int end = readFrame();
      switch (input[from]) {
        case '-' -> throw failure(end);
        case '>' -> hasPush = true;
        default -> unanswered--;
      }
      from = end;
    }
    return hasPush;
  }

  /**
   * Keeps only the error's prefix. In the log, its text would read as a problem of the real data.
   */
  private IOException failure(int end) {
    String error = RespArrayBuilder.text(input, from, end - from).strip();
    return new IOException("a synthetic command got the reply " + error.split(" ", 2)[0]);
  }

  private int readFrame() throws IOException {
    try {
      int end;
      while (from == to || (end = scanner.scan(input, from, to)) == ReplyScanner.INCOMPLETE) {
        System.arraycopy(input, from, input, 0, to - from);
        to -= from;
        from = 0;
        int count = socket.getInputStream().read(input, to, input.length - to);
        if (count <= 0) {
          throw new EOFException("a reply is incomplete");
        }
        to += count;
      }
      return end;
    } catch (ProtocolException e) {
      throw new IOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
