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
import java.util.function.Predicate;

/** Subscribes to all events of all sentinels and records each with its arrival time. */
final class SentinelEventRecorder implements Closeable {
  private static final int CONNECT_TIMEOUT_MS = 2000;

  private final Queue<Event> events = new ConcurrentLinkedQueue<>();
  private final List<RespClient> connections = new ArrayList<>();
  private final List<Consumer<Event>> listeners;

  /** A published event, such as {@code +switch-master}, and its payload. */
  record Event(long atNanos, Address sentinel, String channel, String text) {
    /** Returns whether the payload mentions this master. */
    boolean names(String master) {
      return (" " + text + " ").contains(" " + master + " ");
    }
  }

  private SentinelEventRecorder(List<Consumer<Event>> listeners) {
    this.listeners = listeners;
  }

  /**
   * Subscribes; sentinels that cannot be reached are left out.
   *
   * @param listeners called on a watching thread for each event
   */
  static SentinelEventRecorder of(
      List<Address> sentinels, ClientAccess access, List<Consumer<Event>> listeners) {
    SentinelEventRecorder watch = new SentinelEventRecorder(List.copyOf(listeners));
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
          listeners.forEach(listener -> listener.accept(event));
        }
      }
    } catch (IOException e) {
      events.add(
          new Event(System.nanoTime(), sentinel, "-disconnected", String.valueOf(e.getMessage())));
    }
  }

  /** All events so far, in order of arrival. */
  List<Event> events() {
    return events.stream().sorted((a, b) -> Long.compare(a.atNanos(), b.atNanos())).toList();
  }

  /** Returns the time of the first matching event at or after {@code fromNanos}. */
  OptionalLong first(long fromNanos, Predicate<Event> which) {
    return events().stream()
        .filter(event -> event.atNanos() >= fromNanos && which.test(event))
        .mapToLong(Event::atNanos)
        .findFirst();
  }

  @Override
  public void close() throws IOException {
    for (RespClient connection : connections) {
      connection.close();
    }
  }
}
