package io.vedette.drill;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** Subscribes to all events of all sentinels and records each with its arrival time. */
final class SentinelEventRecorder implements Closeable {
  private static final int CONNECT_TIMEOUT_MS = 2000;

  private final Queue<Event> events = new ConcurrentLinkedQueue<>();
  private final List<RespClient> connections = new ArrayList<>();
  private final Consumer<Event> listener;

  /** A published event, such as {@code +switch-master}, and its payload. */
  record Event(long atNanos, Address sentinel, String channel, String text) {
    /** Returns whether the payload mentions this master. */
    boolean is(String type, String master) {
      return channel.equals(type) && (" " + text + " ").contains(" " + master + " ");
    }
  }

  private SentinelEventRecorder(Consumer<Event> listener) {
    this.listener = listener;
  }

  /**
   * Subscribes; sentinels that cannot be reached are left out.
   *
   * @param listeners called on a watching thread for each event
   */
  static SentinelEventRecorder of(
      List<Address> sentinels, ClientAccess access, Consumer<Event> listener) {
    SentinelEventRecorder watch = new SentinelEventRecorder(listener);
    for (Address sentinel : sentinels) {
      try {
        RespClient connection = RespClient.connect(sentinel, CONNECT_TIMEOUT_MS, access);
        connection.call("PSUBSCRIBE", "*");
        connection.setReadTimeoutMs(0);
        watch.connections.add(connection);
        Thread.ofVirtual().name("watch-" + sentinel).start(() -> watch.read(sentinel, connection));
      } catch (IOException e) {
        watch.events.add(
            new Event(System.nanoTime(), sentinel, "-unreachable", String.valueOf(e.getMessage())));
      }
    }
    return watch;
  }

  private void read(Address sentinel, RespClient connection) {
    try {
      while (true) {
        List<Reply> message = connection.read().items();
        if (message.size() == 4 && message.getFirst().is("pmessage")) {
          Event event =
              new Event(System.nanoTime(), sentinel, message.get(2).text(), message.get(3).text());
          events.add(event);
          listener.accept(event);
        }
      }
    } catch (IOException e) {
      events.add(
          new Event(System.nanoTime(), sentinel, "-disconnected", String.valueOf(e.getMessage())));
    }
  }

  /** Returns the time of the first matching event at or after {@code fromNanos}. */
  OptionalLong first(long fromNanos, String channel, String master) {
    return events.stream()
        .filter(event -> event.atNanos() >= fromNanos && event.is(channel, master))
        .mapToLong(Event::atNanos)
        .min();
  }

  @Override
  public void close() throws IOException {
    for (RespClient connection : connections) {
      connection.close();
    }
  }
}
