package io.vedette.store.event;

import io.vedette.store.keyspace.listener.KeyListener;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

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
    boolean intercepts(
        EventClass ofClass, String event, int database, byte[] key, List<byte[]> subkeys);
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
  private boolean wantsSubkeys;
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
    wantsSubkeys = selection.hasSubkeys() && wants(EventClass.HASH);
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

  /** Whether the events of hashes name their fields. */
  public boolean wantsSubkeys() {
    return wantsSubkeys;
  }

  /** Publishes an event if its class is enabled. */
  public void emit(
      EventClass ofClass, String event, int database, byte[] bytes, int offset, int length) {
    if (wants(ofClass) && (filter != null || publisher.hasListeners())) {
      emit(ofClass, event, database, Arrays.copyOfRange(bytes, offset, offset + length), List.of());
    }
  }

  /** Publishes an event that concerns some fields of a key, if its class is enabled. */
  public void emit(
      EventClass ofClass, String event, int database, byte[] key, List<byte[]> subkeys) {
    if (wants(ofClass)
        && (filter == null
            ? publisher.hasListeners()
            : !filter.intercepts(ofClass, event, database, key, subkeys))) {
      publish(event, database, key, subkeys);
    }
  }

  /** Publishes an event regardless of its class. */
  public void publish(String event, int database, byte[] keyBytes, List<byte[]> subkeys) {
    String key = text(keyBytes);
    publish(EventChannel.KEYSPACE, database, key, event);
    publish(EventChannel.KEYEVENT, database, event, key);
    if (!wantsSubkeys || subkeys.isEmpty() || !publisher.hasListeners()) {
      return;
    }
    String list =
        subkeys.stream().map(it -> it.length + ":" + text(it)).collect(Collectors.joining(","));
    publish(EventChannel.SUBKEYSPACE, database, key, event + "|" + list);
    publish(EventChannel.SUBKEYEVENT, database, event, key.length() + ":" + key + "|" + list);
    // A line feed separates the key from the subkey.
    if (selection.has(EventChannel.SUBKEYSPACEITEM) && key.indexOf('\n') < 0) {
      subkeys.forEach(
          it -> publish(EventChannel.SUBKEYSPACEITEM, database, key + "\n" + text(it), event));
    }
    publish(EventChannel.SUBKEYSPACEEVENT, database, event + "|" + key, list);
  }

  private void publish(EventChannel channel, int database, String suffix, String payload) {
    if (selection.has(channel)) {
      publisher.publish(
          channel.nameFor(database, suffix).getBytes(StandardCharsets.ISO_8859_1),
          payload.getBytes(StandardCharsets.ISO_8859_1));
    }
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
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
