package io.vedette.store.type.stream.group;

import io.vedette.store.type.stream.entry.StreamId;
import java.util.List;

/** The consumer groups of a stream, in the order of their names. */
public final class StreamGroups {
  private static final int OBJECT_BYTES = 96;

  private final HeapUse heap;
  private final SortedNames<StreamGroup> groups;

  public StreamGroups() {
    heap = new HeapUse(OBJECT_BYTES);
    groups = new SortedNames<>();
  }

  private StreamGroups(StreamGroups shared) {
    heap = new HeapUse(shared.heap.bytes());
    groups = new SortedNames<>(shared.groups.size());
    for (StreamGroup group : shared.groups.all()) {
      groups.add(group.copy(heap));
    }
  }

  public int size() {
    return groups.size();
  }

  /** Estimate of the heap in use. */
  public long memoryBytes() {
    return heap.bytes();
  }

  /** All groups; read-only. */
  public List<StreamGroup> all() {
    return groups.all();
  }

  /** The group of a name, or null. */
  public StreamGroup get(byte[] bytes, int offset, int length) {
    return groups.get(bytes, offset, length);
  }

  /**
   * Adds a group.
   *
   * @param name not copied
   * @param entriesRead see {@link StreamGroup#entriesRead}
   * @return null if the name is taken
   */
  public StreamGroup create(byte[] name, StreamId lastDeliveredId, long entriesRead) {
    if (groups.get(name, 0, name.length) != null) {
      return null;
    }
    StreamGroup group = new StreamGroup(name, lastDeliveredId, entriesRead, heap);
    groups.add(group);
    return group;
  }

  /** Removes a group with its consumers and pending entries. */
  public void delete(StreamGroup group) {
    heap.add(-group.memoryBytes());
    groups.remove(group);
  }

  /** Returns a copy that shares the pending entries by copy-on-write. */
  public StreamGroups copy() {
    return new StreamGroups(this);
  }
}
