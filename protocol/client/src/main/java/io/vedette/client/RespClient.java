package io.vedette.client;

import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.Refusal;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * One blocking RESP connection. Not for use by two threads at a time, except that one may {@link
 * #send} while another {@link #read}s, and any may {@link #close}.
 */
public final class RespClient implements Closeable {
  private static final int BUFFER_BYTES = 16 * 1024;

  /** Part of the AUTH error from a server that has no password. */
  private static final String NO_PASSWORD = "without any password configured";

  /** The first byte of a TLS alert record. */
  private static final int TLS_ALERT = 0x15;

  private final Socket socket;
  private final Input in;
  private final OutputStream out;
  private boolean hasAnswered;
  private ReplyDecoder replies;

  /** Reads buffered bytes without locking, because only one thread reads. */
  private static final class Input extends BufferedInputStream {
    Input(InputStream from) {
      super(from, BUFFER_BYTES);
    }

    @Override
    public int read() throws IOException {
      byte[] bytes = buf;
      return bytes != null && pos < count ? bytes[pos++] & 0xff : super.read();
    }

    /** Waits for the next byte and returns it without consuming it; -1 at the end. */
    int peek() throws IOException {
      int next = read();
      pos -= next < 0 ? 0 : 1;
      return next;
    }
  }

  private RespClient(Socket socket) throws IOException {
    this.socket = socket;
    this.in = new Input(socket.getInputStream());
    this.out = new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES);
    this.replies = new ReplyDecoder(in, StandardCharsets.UTF_8, false);
  }

  /**
   * Connects to a server.
   *
   * @param timeoutMs the timeout for connecting and for each later read; 0 for no timeout
   */
  public static RespClient connect(Address at, int timeoutMs) throws IOException {
    return connect(at, timeoutMs, Optional.empty());
  }

  private static RespClient connect(
      Address at, int timeoutMs, Optional<SSLSocketFactory> encryption) throws IOException {
    Socket socket = new Socket();
    try {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(timeoutMs);
      socket.connect(new InetSocketAddress(at.host(), at.port()), timeoutMs);
      if (encryption.isPresent()) {
        SSLSocket encrypted =
            (SSLSocket) encryption.get().createSocket(socket, at.host(), at.port(), true);
        encrypted.startHandshake();
        return new RespClient(encrypted);
      }
      return new RespClient(socket);
    } catch (IOException e) {
      socket.close();
      throw ConnectionFailure.explained(e, encryption.isPresent() && socket.isConnected());
    }
  }

  /** Connects as the user {@code default}. An empty password sends no {@code AUTH}. */
  public static RespClient connect(Address at, int timeoutMs, String password) throws IOException {
    return connect(at, timeoutMs, ClientAccess.password(password));
  }

  /**
   * Connects, encrypts and logs in.
   *
   * @throws IOException if any of that fails; the message is for the operator
   */
  public static RespClient connect(Address at, int timeoutMs, ClientAccess access)
      throws IOException {
    RespClient client = connect(at, timeoutMs, access.encryption());
    try {
      if (access.database().isRequired()) {
        client.require(access.database().command());
      }
      client.logIn(access.logins());
      return client;
    } catch (IOException e) {
      client.close();
      throw e;
    }
  }

  /** Sends one command on a connection of its own, and returns the reply. */
  public static Reply callOnce(Address at, int timeoutMs, ClientAccess access, String... command)
      throws IOException {
    try (RespClient client = connect(at, timeoutMs, access)) {
      return client.call(command);
    }
  }

  private void logIn(List<ClientAccess.Login> logins) throws IOException {
    String refusal = "";
    for (ClientAccess.Login login : logins) {
      Reply reply =
          login.user().isEmpty()
              ? call("AUTH", login.password())
              : call("AUTH", login.user(), login.password());
      if (!(reply instanceof Reply.Failure(String message)) || message.contains(NO_PASSWORD)) {
        return;
      }
      refusal = message;
      if (Refusal.parse(message).equals(ConnectionFailure.MAX_CLIENTS)) {
        // The server has closed the connection, so another login would hide the reason.
        break;
      }
    }
    if (!refusal.isEmpty()) {
      throw new IOException(refusal);
    }
  }

  /** Switches arguments and replies to one char per byte, which is binary-safe. */
  public RespClient withBytes() {
    replies = new ReplyDecoder(in, StandardCharsets.ISO_8859_1, replies.marksStatus());
    return this;
  }

  /** Makes simple strings differ from bulk strings, for a caller that displays the type. */
  public RespClient withStatusMarked() {
    replies = new ReplyDecoder(in, replies.charset(), true);
    return this;
  }

  /**
   * Overrides the database's {@code read-from} setting, so that reads see the writes of other
   * connections. A server without the command rejects it and needs no override. Closes this client
   * if the connection fails.
   */
  public RespClient readFromMasters() throws IOException {
    try {
      call("CLIENT", "READ-FROM", "master");
      return this;
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /** Sets the timeout of each later read; 0 for no timeout. */
  public void setReadTimeoutMs(int timeoutMs) throws IOException {
    socket.setSoTimeout(timeoutMs);
  }

  /** Sends a command and waits for its reply. */
  public Reply call(String... arguments) throws IOException {
    send(arguments);
    flush();
    return read();
  }

  /** Sends the commands as one pipeline, and returns their replies in order. */
  public List<Reply> callAll(List<List<String>> commands) throws IOException {
    for (List<String> command : commands) {
      send(command.toArray(String[]::new));
    }
    flush();
    List<Reply> replies = new ArrayList<>();
    for (int i = 0; i < commands.size(); i++) {
      replies.add(read());
    }
    return replies;
  }

  /** Like {@link #call}, but throws on an error reply. */
  public Reply require(String... arguments) throws IOException {
    Reply reply = call(arguments);
    if (reply instanceof Reply.Failure(String message)) {
      throw new IOException(arguments[0] + ": " + message);
    }
    return reply;
  }

  /** Buffers a command; {@link #flush} sends it. */
  public void send(String... arguments) throws IOException {
    out.write(
        replies.charset() == StandardCharsets.UTF_8
            ? CommandText.ofUtf8(arguments)
            : CommandText.of(arguments));
  }

  /** Buffers a command that is already {@linkplain CommandText encoded}. */
  public void send(byte[] command) throws IOException {
    out.write(command);
  }

  public void flush() throws IOException {
    try {
      out.flush();
    } catch (IOException e) {
      throw explained(e);
    }
  }

  /** Returns the raw input, for data that is not RESP, such as a snapshot. */
  public InputStream input() {
    return in;
  }

  /** Waits for the next reply. */
  public Reply read() throws IOException {
    if (!hasAnswered) {
      awaitFirstByte();
    }
    try {
      return replies.read();
    } catch (IOException e) {
      throw explained(e);
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }

  private void awaitFirstByte() throws IOException {
    int next;
    try {
      next = in.peek();
    } catch (IOException e) {
      throw explained(e);
    }
    if (isAwaitingFirstPlainReply() && (next < 0 || next == TLS_ALERT)) {
      throw ConnectionFailure.closedWithoutTls();
    }
    if (next < 0) {
      throw ReplyDecoder.closed();
    }
    hasAnswered = true;
  }

  private boolean isAwaitingFirstPlainReply() {
    return !hasAnswered && !(socket instanceof SSLSocket);
  }

  /**
   * Adds an explanation to a failure before the first reply, which is when a missing client
   * certificate or a missing {@code --tls} shows.
   */
  private IOException explained(IOException failure) {
    if (isAwaitingFirstPlainReply() && failure instanceof SocketException && !socket.isClosed()) {
      return ConnectionFailure.closedWithoutTls();
    }
    return socket instanceof SSLSocket && (!hasAnswered || failure instanceof SSLException)
        ? ConnectionFailure.beforeFirstAnswer(failure)
        : failure;
  }
}
