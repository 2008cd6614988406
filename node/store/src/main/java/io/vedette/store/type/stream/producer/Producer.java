package io.vedette.store.type.stream.producer;

import io.vedette.store.type.stream.entry.StreamId;
import java.util.Arrays;

/**
 * The recent messages of one idempotent producer. It is immutable, and ordered by its name.
 *
 * @param byAge the same messages as {@code byName}, oldest first
 * @param messageBytes the heap size of the messages
 */
public record Producer(
    byte[] name, PersistentSet<Message> byName, PersistentSet<Aged> byAge, long messageBytes)
    implements Comparable<Producer> {
  /** The header and average padding of an array. */
  private static final int ARRAY_BYTES = 16;

  private static final int OBJECT_BYTES = 32 + 16 + ARRAY_BYTES + 2 * PersistentSet.NODE_BYTES;

  /**
   * A message that was added to the stream, ordered by its name.
   *
   * @param name the idempotent ID
   */
  record Message(byte[] name, StreamId entry) implements Comparable<Message> {
    private static final int OBJECT_BYTES =
        16 + 16 + 24 + ARRAY_BYTES + 2 * PersistentSet.NODE_BYTES;

    @Override
    public int compareTo(Message other) {
      return Arrays.compareUnsigned(name, other.name);
    }

    private long memoryBytes() {
      return OBJECT_BYTES + name.length;
    }
  }

  /** A name, ordered by the ID of an entry. */
  record Aged(StreamId entry, byte[] name) implements Comparable<Aged> {
    @Override
    public int compareTo(Aged other) {
      int order = entry.compareTo(other.entry);
      return order != 0 ? order : Arrays.compareUnsigned(name, other.name);
    }
  }

  /** Creates a producer without messages. */
  Producer(byte[] name) {
    this(name, PersistentSet.empty(), PersistentSet.empty(), 0);
  }

  @Override
  public int compareTo(Producer other) {
    return Arrays.compareUnsigned(name, other.name);
  }

  int size() {
    return byName.size();
  }

  long memoryBytes() {
    return OBJECT_BYTES + name.length + messageBytes;
  }

  /** Returns the entry that a message has created, or null. */
  StreamId entryOf(byte[] message) {
    Message found = byName.find(new Message(message, null));
    return found == null ? null : found.entry;
  }

  StreamId oldestEntry() {
    return byAge.get(0).entry;
  }

  /** Returns this producer's name with its newest entry. */
  Aged lastUse() {
    return new Aged(byAge.get(size() - 1).entry, name);
  }

  /** Returns the producer with a message, which replaces one of the same name. */
  Producer with(byte[] message, StreamId entry) {
    Message added = new Message(message, entry);
    Message replaced = byName.find(added);
    Producer rest = replaced == null ? this : without(replaced);
    return new Producer(
        name,
        rest.byName.with(added),
        rest.byAge.with(new Aged(entry, message)),
        rest.messageBytes + added.memoryBytes());
  }

  Producer withoutOldest() {
    Aged oldest = byAge.get(0);
    return without(new Message(oldest.name, oldest.entry));
  }

  private Producer without(Message message) {
    return new Producer(
        name,
        byName.without(message),
        byAge.without(new Aged(message.entry, message.name)),
        messageBytes - message.memoryBytes());
  }
}
