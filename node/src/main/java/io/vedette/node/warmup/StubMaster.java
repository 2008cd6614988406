package io.vedette.node.warmup;

import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.RequestParser;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.runtime.process.WarmUpThreads;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.MessageDigest;

/**
 * Answers a scratch proxy with constant replies. A real shard copy would make a proxy process load
 * and compile code that it never needs.
 */
final class StubMaster implements Closeable {
  /** The proxy needs a connection for each RESP version, and probes a slow master with another. */
  private static final int CONNECTIONS = 4;

  private static final int IDLE_TIMEOUT_MS = 5_000;
  private static final int READ_BYTES = 32 * 1024;
  private static final byte[] OK = RespArrayBuilder.bytes("+OK\r\n");
  private static final byte[] INTEGER = RespArrayBuilder.bytes(":1\r\n");
  private static final byte[] NULL = RespArrayBuilder.bytes("$-1\r\n");
  private static final byte[] ARRAY = CommandText.of("1", "0");
  private static final byte[] VALUE = bulk(100);
  private static final byte[] PAGE = bulk(20_000);
  private static final byte[] EXACTLY_ONCE =
      RespArrayBuilder.bytes(">2\r\n$12\r\n" + ProxyCommands.ONCE_PUSH + "\r\n:1\r\n+OK\r\n");

  private final ServerSocket listener;
  private final byte[] login;

  StubMaster(String password) throws IOException {
    login = CommandText.of("AUTH", password);
    listener = new ServerSocket(0, CONNECTIONS, InetAddress.getByName(ScratchTarget.HOST));
    for (int i = 0; i < CONNECTIONS; i++) {
      Thread.ofPlatform()
          .daemon()
          .name(WarmUpThreads.NAME + "-master")
          .start(this::acceptUntilClosed);
    }
  }

  private static byte[] bulk(int length) {
    return RespArrayBuilder.bytes("$" + length + "\r\n" + "x".repeat(length) + "\r\n");
  }

  int port() {
    return listener.getLocalPort();
  }

  private void acceptUntilClosed() {
    try {
      while (true) {
        admit(listener.accept());
      }
    } catch (IOException _) {
      // The listener is closed.
    }
  }

  private void admit(Socket socket) {
    try (socket) {
      socket.setSoTimeout(IDLE_TIMEOUT_MS);
      socket.setTcpNoDelay(true);
      if (MessageDigest.isEqual(login, socket.getInputStream().readNBytes(login.length))) {
        socket.getOutputStream().write(OK);
        serve(socket.getInputStream(), new BufferedOutputStream(socket.getOutputStream()));
      }
    } catch (IOException | ProtocolException _) {
      // The proxy reconnects if it is still running.
    }
  }

  private static void serve(InputStream in, OutputStream out)
      throws IOException, ProtocolException {
    RequestParser parser = new RequestParser();
    CommandBatch batch = new CommandBatch();
    byte[] input = new byte[READ_BYTES];
    int answered = 0;
    for (int count; (count = in.read(input)) > 0; ) {
      batch.append(input, 0, count);
      parser.parse(batch, RespLimits.AUTHENTICATED);
      while (answered < batch.size()) {
        out.write(reply(batch, answered++));
      }
      out.flush();
      if (!batch.hasPartial()) {
        batch.clear(READ_BYTES);
        answered = 0;
      }
    }
  }

  private static byte[] reply(CommandBatch batch, int command) {
    return switch (argument(batch, command, 0)) {
      case ProxyCommands.VEDETTE ->
          switch (argument(batch, command, 1)) {
            case ProxyCommands.CONFIRM -> EXACTLY_ONCE;
            case ProxyCommands.RESUME -> ARRAY;
            default -> OK;
          };
      case "GET" -> argument(batch, command, 1).startsWith("page") ? PAGE : VALUE;
      case "HGET", "LPOP" -> NULL;
      case "MGET", "HGETALL", "LRANGE" -> ARRAY;
      case "INCR", "DEL", "EXISTS" -> INTEGER;
      default -> OK;
    };
  }

  private static String argument(CommandBatch batch, int command, int index) {
    return RespArrayBuilder.text(
        batch.bytes(), batch.offset(command, index), batch.length(command, index));
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
