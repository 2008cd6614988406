package io.vedette.tests.process.backup;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * A TCP relay on the loopback interface that disturbs connections when given text passes through
 * it, in either direction. Its rules must be set before the first client connects.
 */
final class FaultyRelay implements AutoCloseable {
  private final ServerSocket listener;
  private final Address server;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final Map<String, AtomicInteger> cutsLeft = new HashMap<>();
  private final Map<String, BooleanSupplier> gates = new HashMap<>();
  private final Map<String, String> replacements = new HashMap<>();
  private final List<Runnable> delayed = new CopyOnWriteArrayList<>();
  private String releasesDelayed;

  FaultyRelay(Address server) throws IOException {
    this.server = server;
    this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    Thread.startVirtualThread(this::accept);
  }

  Address address() {
    return Address.local(listener.getLocalPort());
  }

  /**
   * Closes the connection the next times that the text passes, after forwarding part of the data.
   */
  FaultyRelay cutAt(String text, int times) {
    cutsLeft.put(text, new AtomicInteger(times));
    return this;
  }

  /**
   * Makes every second cut of a request one-sided: the server's connection stays open, and gets the
   * request only after this text has passed on another connection.
   */
  FaultyRelay delayCutRequestsUntil(String text) {
    releasesDelayed = text;
    return this;
  }

  /** Holds data that contains the text back until the condition holds. */
  FaultyRelay holdUntil(String text, BooleanSupplier condition) {
    gates.put(text, condition);
    return this;
  }

  FaultyRelay replace(String text, String replacement) {
    replacements.put(text, replacement);
    return this;
  }

  int cutsLeft(String text) {
    return Math.max(0, cutsLeft.get(text).get());
  }

  int cutsLeft() {
    return cutsLeft.keySet().stream().mapToInt(this::cutsLeft).sum();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        Socket upstream = new Socket(server.host(), server.port());
        for (Socket socket : List.of(client, upstream)) {
          socket.setTcpNoDelay(true);
          sockets.add(socket);
        }
        Thread.startVirtualThread(() -> forward(client, upstream, true));
        Thread.startVirtualThread(() -> forward(upstream, client, false));
      }
    } catch (IOException _) {
      // The relay is closed.
    }
  }

  private void forward(Socket from, Socket to, boolean isRequest) {
    byte[] buffer = new byte[64 * 1024];
    try {
      InputStream in = from.getInputStream();
      for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
        String data = intercept(new String(buffer, 0, length, StandardCharsets.ISO_8859_1));
        int cut = takeCut(data);
        if (cut > 0 && cut % 2 == 0 && isRequest && releasesDelayed != null) {
          delayed.add(() -> write(to, data));
          close(from);
          return;
        }
        if (cut > 0) {
          // The sender must not see a reply to a request that is cut.
          close(from);
          write(to, isRequest ? data : data.substring(0, length * 3 / 4));
          break;
        }
        write(to, data);
        if (isRequest && releasesDelayed != null && data.contains(releasesDelayed)) {
          delayed.stream().filter(delayed::remove).forEach(Runnable::run);
        }
      }
    } catch (IOException _) {
      // One side has closed the connection.
    }
    close(from);
    close(to);
  }

  private String intercept(String data) {
    String result = data;
    for (Map.Entry<String, String> replacement : replacements.entrySet()) {
      result = result.replace(replacement.getKey(), replacement.getValue());
    }
    gates.forEach((text, condition) -> {
      if (data.contains(text) && !condition.getAsBoolean()) {
        await().atMost(WAIT_TIMEOUT).until(condition::getAsBoolean);
      }
    });
    return result;
  }

  /** Returns the number of the cut that the data triggers, counting down to 1; 0 for none. */
  private int takeCut(String data) {
    for (Map.Entry<String, AtomicInteger> rule : cutsLeft.entrySet()) {
      int left = data.contains(rule.getKey()) ? rule.getValue().getAndDecrement() : 0;
      if (left > 0) {
        return left;
      }
    }
    return 0;
  }

  private static void write(Socket to, String data) {
    try {
      to.getOutputStream().write(data.getBytes(StandardCharsets.ISO_8859_1));
    } catch (IOException _) {
      // The thread that reads from this socket closes both sides.
    }
  }

  private static void close(Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    close(listener);
    sockets.forEach(FaultyRelay::close);
  }
}
