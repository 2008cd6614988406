package io.vedette.store.type.table;

import io.vedette.store.keyspace.layout.SplitBytes;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * The large byte strings that belong to entries of a {@link MemberTable}, such as the values of
 * hash fields. They are found by the identity of the entry's array, and are never modified.
 */
final class Attachments {
  private static final int OBJECT_BYTES = 136;

  /** The map's slots for one entry, at its lowest load. */
  private static final int SLOT_BYTES = 48;

  /** The copy-on-write generation. A table may modify this object only if its epoch is equal. */
  final int epoch;

  private final Map<byte[], SplitBytes> byEntry;
  private long bytes = OBJECT_BYTES;

  Attachments(int epoch) {
    this(epoch, new IdentityHashMap<>(1));
  }

  private Attachments(int epoch, Map<byte[], SplitBytes> byEntry) {
    this.epoch = epoch;
    this.byEntry = byEntry;
  }

  /** Returns a writable copy for a newer copy-on-write generation. */
  Attachments copy(int inEpoch) {
    Attachments copy = new Attachments(inEpoch, new IdentityHashMap<>(byEntry));
    copy.bytes = bytes;
    return copy;
  }

  /** Returns an entry's attachment, or null. */
  SplitBytes get(byte[] entry) {
    return byEntry.get(entry);
  }

  void add(byte[] entry, SplitBytes attachment) {
    byEntry.put(entry, attachment);
    bytes += SLOT_BYTES + attachment.memoryBytes();
  }

  /** Removes an entry's attachment, which must exist. */
  void remove(byte[] entry) {
    bytes -= SLOT_BYTES + byEntry.remove(entry).memoryBytes();
  }

  boolean isEmpty() {
    return byEntry.isEmpty();
  }

  long memoryBytes() {
    return bytes;
  }
}
