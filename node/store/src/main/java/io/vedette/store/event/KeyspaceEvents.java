package io.vedette.store.event;

import io.vedette.store.keyspace.listener.KeyListener;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Publishes keyspace events as Pub/Sub messages. While notifications are disabled, an event costs
 * one check of a bit mask. Confined to the shard's thread.
 */
public final class KeyspaceEvents implements KeyListener {
  /** Publishes messages to subscribers. */
  public interface Publisher {
    /** Whether any message would find a subscriber. */
    boolean hasListeners();

    /** Publishes a message. The implementation may keep the arrays. */
    void publish(byte[] channel, byte[] payload);
  }

  /** Intercepts events that this shard must not publish, such as those for another shard's keys. */
  public interface Filter {
    boolean intercepts(EventClass ofClass, String event, int database, byte[] key);
  }

  private static final Publisher NO_OP =
      new Publisher() {
        @Override
        public boolean hasListeners() {
          return false;
        }

        @Override
        public void publish(byte[] channel, byte[] payload) {
          throw new IllegalStateException("there are no subscribers");
        }
      };

  private Publisher publisher;
  private EventSelection selection = EventSelection.NOTHING;
  private int enabledClasses;
  private Filter filter;

  /** No events are published until {@link #select} is called. */
  public KeyspaceEvents(Publisher publisher) {
    this.publisher = publisher;
  }

  /** Returns an instance that publishes nothing. */
  public static KeyspaceEvents disabled() {
    return new KeyspaceEvents(NO_OP);
  }

  public void publisher(Publisher publisher) {
    this.publisher = publisher;
  }

  /** Sets which events are published. */
  public void select(EventSelection selection) {
    this.selection = selection;
    enabledClasses = selection.enabledClasses();
  }

  /** Sets the filter, or none for null, and returns the previous one. */
  public Filter setFilter(Filter next) {
    Filter previous = filter;
    filter = next;
    return previous;
  }

  /** Whether events of this class are enabled. */
  public boolean wants(EventClass ofClass) {
    return (enabledClasses & ofClass.bit()) != 0;
  }

  /** Publishes an event if its class is enabled. */
  public void emit(
      EventClass ofClass, String event, int database, byte[] bytes, int offset, int length) {
    if (wants(ofClass) && (filter != null || publisher.hasListeners())) {
      byte[] key = Arrays.copyOfRange(bytes, offset, offset + length);
      if (filter == null || !filter.intercepts(ofClass, event, database, key)) {
        publish(event, database, key);
      }
    }
  }

  /** Publishes an event regardless of its class. */
  public void publish(String event, int database, byte[] key) {
    byte[] name = event.getBytes(StandardCharsets.US_ASCII);
    if (selection.keyspace()) {
      publisher.publish(channel("__keyspace@", database, key), name);
    }
    if (selection.keyevent()) {
      publisher.publish(channel("__keyevent@", database, name), key);
    }
  }

  private static byte[] channel(String prefix, int database, byte[] rest) {
    byte[] head = (prefix + database + "__:").getBytes(StandardCharsets.US_ASCII);
    byte[] channel = Arrays.copyOf(head, head.length + rest.length);
    System.arraycopy(rest, 0, channel, head.length, rest.length);
    return channel;
  }

  @Override
  public void onNew(int database, byte[] bytes, int offset, int length) {
    emit(EventClass.NEW, "new", database, bytes, offset, length);
  }

  @Override
  public void onMiss(int database, byte[] bytes, int offset, int length) {
    emit(EventClass.KEY_MISS, "keymiss", database, bytes, offset, length);
  }
}
