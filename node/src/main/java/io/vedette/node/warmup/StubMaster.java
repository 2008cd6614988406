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
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Answers a scratch proxy with constant replies. A real shard copy would make a proxy process load
 * and compile code that it never needs.
 */
final class StubMaster implements Closeable {
  static final String CHANNEL = "news";
  static final String PATTERN = "room:*";

  /**
   * The proxy has connections for each RESP version, and further ones for subscriptions, WATCH and
   * a slow master.
   */
  private static final int CONNECTIONS = 10;

  private static final int LOGIN_TIMEOUT_MS = 5_000;
  private static final int READ_BYTES = 32 * 1024;
  private static final byte[] OK = RespArrayBuilder.bytes("+OK\r\n");
  private static final byte[] INTEGER = RespArrayBuilder.bytes(":1\r\n");
  private static final byte[] NULL = RespArrayBuilder.bytes("$-1\r\n");
  private static final byte[] ARRAY = CommandText.of("1", "0");
  private static final byte[] VALUE = bulk(100);
  private static final byte[] QUEUED = RespArrayBuilder.bytes("+QUEUED\r\n");
  private static final byte[] PAGE = bulk(2_000);
  private static final byte[] LARGE_PAGE = bulk(20_000);
  private static final byte[] EXACTLY_ONCE =
      RespArrayBuilder.bytes(">2\r\n$12\r\n" + ProxyCommands.ONCE_PUSH + "\r\n:1\r\n+OK\r\n");

  private final ServerSocket listener;
  private final byte[] login;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private volatile OutputStream subscriber = OutputStream.nullOutputStream();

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
    return RespArrayBuilder.bytes(bulk("x".repeat(length)));
  }

  private static String bulk(String text) {
    return "$" + text.length() + "\r\n" + text + "\r\n";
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
    sockets.add(socket);
    try (socket) {
      if (listener.isClosed()) {
        // close() may have missed this socket.
        return;
      }
      socket.setSoTimeout(LOGIN_TIMEOUT_MS);
      socket.setTcpNoDelay(true);
      if (MessageDigest.isEqual(login, socket.getInputStream().readNBytes(login.length))) {
        socket.setSoTimeout(0);
        socket.getOutputStream().write(OK);
        serve(socket.getInputStream(), new BufferedOutputStream(socket.getOutputStream()));
      }
    } catch (IOException | ProtocolException _) {
      // The proxy reconnects if it is still running.
    } finally {
      sockets.remove(socket);
    }
  }

  private void serve(InputStream in, OutputStream out) throws IOException, ProtocolException {
    RequestParser parser = new RequestParser();
    CommandBatch batch = new CommandBatch();
    byte[] input = new byte[READ_BYTES];
    Connection connection = new Connection(out);
    int answered = 0;
    for (int count; (count = in.read(input)) > 0; ) {
      batch.append(input, 0, count);
      parser.parse(batch, RespLimits.AUTHENTICATED);
      while (answered < batch.size()) {
        out.write(connection.reply(batch, answered++));
      }
      out.flush();
      if (!batch.hasPartial()) {
        batch.clear(READ_BYTES);
        answered = 0;
      }
    }
  }

  /** The state of one connection from the proxy. */
  private final class Connection {
    private final OutputStream out;
    private boolean isInTransaction;
    private String waitId;

    Connection(OutputStream out) {
      this.out = out;
    }

    byte[] reply(CommandBatch batch, int command) throws IOException {
      String name = argument(batch, command, 0).toUpperCase(Locale.ROOT);
      if (isInTransaction) {
        isInTransaction = !name.equals("EXEC");
        return isInTransaction ? QUEUED : ARRAY;
      }
      isInTransaction = name.equals("MULTI");
      return switch (name) {
        case ProxyCommands.VEDETTE -> internalReply(batch, command);
        case "GET" -> value(argument(batch, command, 1));
        case "HGET", "LPOP" -> NULL;
        case "MGET", "HGETALL", "LRANGE" -> ARRAY;
        case "INCR", "DEL", "EXISTS", "EVAL", "LPUSH" -> INTEGER;
        case "BRPOP", "XREADGROUP" ->
            RespArrayBuilder.bytes(
                "+"
                    + ProxyCommands.WAITING
                    + "\r\n>3\r\n"
                    + bulk(ProxyCommands.WAIT_PUSH)
                    + ":"
                    + waitId
                    + "\r\n*2\r\n"
                    + bulk("key")
                    + bulk("element"));
        case "SUBSCRIBE", "PSUBSCRIBE", "UNSUBSCRIBE", "PUNSUBSCRIBE" -> {
          subscriber = out;
          yield RespArrayBuilder.bytes(
              ">3\r\n"
                  + bulk(name.toLowerCase(Locale.ROOT))
                  + bulk(argument(batch, command, 1))
                  + ":1\r\n");
        }
        case "PUBLISH" -> publish(argument(batch, command, 1), argument(batch, command, 2));
        default -> OK;
      };
    }

    private byte[] internalReply(CommandBatch batch, int command) {
      return switch (argument(batch, command, 1)) {
        case ProxyCommands.CONFIRM -> EXACTLY_ONCE;
        case ProxyCommands.RESUME -> ARRAY;
        case ProxyCommands.BLOCK -> {
          waitId = argument(batch, command, 2);
          yield OK;
        }
        default -> OK;
      };
    }
  }

  private static byte[] value(String key) {
    if (!key.startsWith("page")) {
      return VALUE;
    }
    return key.endsWith("0") ? LARGE_PAGE : PAGE;
  }

  private byte[] publish(String channel, String message) throws IOException {
    String header =
        channel.equals(CHANNEL)
            ? ">3\r\n" + bulk("message")
            : ">4\r\n" + bulk("pmessage") + bulk(PATTERN);
    subscriber.write(RespArrayBuilder.bytes(header + bulk(channel) + bulk(message)));
    subscriber.flush();
    return INTEGER;
  }

  private static String argument(CommandBatch batch, int command, int index) {
    return RespArrayBuilder.text(
        batch.bytes(), batch.offset(command, index), batch.length(command, index));
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
