package io.vedette.node.subsystem.replication;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.store.command.ClientSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Provides simulated time and sockets for replication tests. Runs are single-threaded and
 * deterministic for a given seed.
 */
final class ReplicationSimulation {
  private record Event(long atMs, long sequence, Runnable action) {}

  final Random random;
  long nowMs;
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::atMs).thenComparing(Event::sequence));
  private final Map<Endpoint, SimCopy> copies = new HashMap<>();
  private final List<Socket> sockets = new ArrayList<>();
  private long sequence;
  private long nextId;

  ReplicationSimulation(long seed) {
    random = new Random(seed);
  }

  SimCopy addCopy(int port) {
    SimCopy copy = new SimCopy(this, port);
    copies.put(copy.endpoint, copy);
    every(100, () -> copy.replication.tick(nowMs));
    return copy;
  }

  SimCopy copyAt(Endpoint endpoint) {
    return copies.get(endpoint);
  }

  long nextId() {
    return ++nextId;
  }

  void after(long delayMs, Runnable action) {
    events.add(new Event(nowMs + delayMs, sequence++, action));
  }

  private void every(long periodMs, Runnable action) {
    after(
        periodMs,
        () -> {
          action.run();
          every(periodMs, action);
        });
  }

  void run(long durationMs) {
    long endMs = nowMs + durationMs;
    while (!events.isEmpty() && events.peek().atMs <= endMs) {
      Event event = events.poll();
      nowMs = event.atMs;
      event.action.run();
    }
    nowMs = endMs;
  }

  /** Two ends of a connection. */
  Socket[] connect() {
    Socket a = new Socket();
    Socket b = new Socket();
    a.peer = b;
    b.peer = a;
    sockets.add(a);
    return new Socket[] {a, b};
  }

  /** Breaks one open connection, dropping the data in flight. */
  void cutOne() {
    sockets.removeIf(socket -> socket.closed);
    if (!sockets.isEmpty()) {
      sockets.get(random.nextInt(sockets.size())).abort();
    }
  }

  /** One end of a connection: ordered, with delays, and nothing arrives after it is closed. */
  final class Socket implements ClientSocket {
    private static final int WRITABLE_BYTES = 2000;
    Consumer<byte[]> onBytes;
    Runnable onClosed;
    Runnable onWritable = () -> {};
    private Socket peer;
    private boolean closed;
    private long arrivesMs;
    private int inFlight;

    void line(String text) {
      byte[] bytes = (text + "\r\n").getBytes(StandardCharsets.US_ASCII);
      send(bytes, 0, bytes.length);
    }

    @Override
    public void send(byte[] bytes, int offset, int length) {
      for (int sent = 0, part; sent < length; sent += part) {
        // The bandwidth is limited, so a long write arrives over several milliseconds.
        arrivesMs += sent == 0 ? 0 : random.nextInt(2);
        part = Math.min(length - sent, 1 + random.nextInt(400));
        sendSegment(bytes, offset + sent, part);
      }
    }

    private void sendSegment(byte[] bytes, int offset, int length) {
      if (closed) {
        return;
      }
      byte[] copy = Arrays.copyOfRange(bytes, offset, offset + length);
      arrivesMs = Math.max(arrivesMs, nowMs + random.nextInt(4));
      inFlight += length;
      after(
          arrivesMs - nowMs,
          () -> {
            inFlight -= length;
            if (!peer.closed) {
              peer.onBytes.accept(copy);
            }
            if (!closed && isWritable()) {
              onWritable.run();
            }
          });
    }

    @Override
    public boolean isWritable() {
      return inFlight < WRITABLE_BYTES;
    }

    @Override
    public void abort() {
      closeOne(this);
      closeOne(peer);
    }

    @Override
    public void close() {
      after(Math.max(0, arrivesMs - nowMs), this::abort);
    }

    private void closeOne(Socket socket) {
      if (!socket.closed) {
        socket.closed = true;
        after(1, () -> socket.onClosed.run());
      }
    }
  }
}
