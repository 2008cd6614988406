package io.vedette.store.type.stream;

import io.vedette.store.keyspace.table.ValueKind;
import io.vedette.store.keyspace.value.ContentHash;
import io.vedette.store.keyspace.value.EntryDigest;
import io.vedette.store.keyspace.value.FrozenValue;
import io.vedette.store.keyspace.value.PackedLimits;
import io.vedette.store.keyspace.value.Value;
import io.vedette.store.keyspace.value.ValueType;
import io.vedette.store.type.stream.entry.EntryFields;
import io.vedette.store.type.stream.entry.LargeEntryNode;
import io.vedette.store.type.stream.entry.StreamCursor;
import io.vedette.store.type.stream.entry.StreamId;
import io.vedette.store.type.stream.entry.StreamNode;
import io.vedette.store.type.stream.entry.StreamNodes;
import io.vedette.store.type.stream.group.StreamGroups;
import io.vedette.store.type.stream.producer.StreamProducers;

/** A stream value: its entries in ID order, its ID metadata, and its consumer groups. */
public final class StreamValue implements Value {
  public static final ValueKind<StreamValue> KIND =
      new ValueKind<>(
          ValueType.STREAM,
          StreamValue.class,
          (form, entry, from) -> {
            throw new IllegalArgumentException("streams are not packed: " + form);
          },
          StreamValue::new);

  /** Redis's size limit for a node, and for an entry's fields and values. */
  public static final long MAX_NODE_BYTES = 1L << 30;

  /** The heap size of this object and of up to three IDs. */
  private static final int OBJECT_BYTES = 56 + 3 * 24;

  private final StreamNodes nodes;
  private final StreamGroups groups;

  /** Null until the stream gets an idempotent message or XCFGSET. */
  private StreamProducers producers;

  private long length;
  private StreamId lastId = StreamId.MIN;
  private StreamId firstId = StreamId.MIN;
  private StreamId maxDeletedId = StreamId.MIN;
  private long entriesAdded;

  public StreamValue() {
    this(new StreamNodes(), new StreamGroups());
  }

  private StreamValue(StreamNodes nodes, StreamGroups groups) {
    this.nodes = nodes;
    this.groups = groups;
  }

  // ---- as a value

  @Override
  public ValueType type() {
    return ValueType.STREAM;
  }

  @Override
  public String encoding() {
    return "stream";
  }

  @Override
  public long elements() {
    return length;
  }

  /** Always false: a stream without entries still has its IDs and groups. */
  @Override
  public boolean isVoid() {
    return false;
  }

  @Override
  public long memoryBytes() {
    return OBJECT_BYTES
        + nodes.memoryBytes()
        + groups.memoryBytes()
        + (producers == null ? 0 : producers.memoryBytes());
  }

  @Override
  public StreamValue copy() {
    StreamValue copy = new StreamValue(nodes.copy(), groups.copy());
    copy.length = length;
    copy.producers = producers == null ? null : producers.copy();
    copy.restoreIds(lastId, firstId, maxDeletedId, entriesAdded);
    return copy;
  }

  @Override
  public void digestInto(EntryDigest digest) {
    StreamCursor entries = range(StreamId.MIN, StreamId.MAX);
    byte[] id = new byte[StreamId.MAX_TEXT_LENGTH];
    while (entries.next()) {
      digest.mix(id, 0, StreamId.write(entries.ms(), entries.seq(), '.', id, 0));
      entries.forEachText(digest::mix);
    }
  }

  @Override
  public ContentHash.Source freezeFor(ContentHash hash) {
    return new StreamHashSource(copy(), hash);
  }

  @Override
  public FrozenValue freeze() {
    return new FrozenStream(this);
  }

  // ---- metadata

  /** Number of entries. */
  public long length() {
    return length;
  }

  /** The highest id that was ever used, or what XSETID set. */
  public StreamId lastId() {
    return lastId;
  }

  /** The id of the first entry; zero if there is none. */
  public StreamId firstId() {
    return firstId;
  }

  /** The highest id of those that XDEL deleted. */
  public StreamId maxDeletedId() {
    return maxDeletedId;
  }

  /** How many entries were ever added. */
  public long entriesAdded() {
    return entriesAdded;
  }

  public StreamGroups groups() {
    return groups;
  }

  /** Returns null if the stream has never had idempotent producers. */
  public StreamProducers producers() {
    return producers;
  }

  public void producers(StreamProducers newProducers) {
    producers = newProducers;
  }

  public StreamNodes nodes() {
    return nodes;
  }

  // ---- entries

  /** Returns a cursor over an inclusive ID range, in ascending order. */
  public StreamCursor range(StreamId first, StreamId last) {
    return new StreamCursor(nodes, first, last, false);
  }

  /** Like {@link #range}, in descending order. */
  public StreamCursor rangeBackwards(StreamId first, StreamId last) {
    return new StreamCursor(nodes, first, last, true);
  }

  /** Returns a cursor at the entry with this ID; null if there is none. */
  public StreamCursor find(StreamId id) {
    StreamCursor entry = range(id, id);
    return entry.next() ? entry : null;
  }

  /** Whether there is an entry of a higher id. */
  public boolean hasEntryAfter(StreamId id) {
    return length > 0 && lastId.compareTo(id) > 0 && lastEntryId().compareTo(id) > 0;
  }

  /** The id of the last entry; zero if there is none. */
  public StreamId lastEntryId() {
    StreamCursor entries = rangeBackwards(StreamId.MIN, StreamId.MAX);
    return entries.next() ? entries.id() : StreamId.MIN;
  }

  /** Returns the next generated ID; null if the IDs are exhausted. */
  public StreamId nextId(long nowMs) {
    if (nowMs > lastId.ms() && lastId.ms() >= 0) {
      return new StreamId(nowMs, 0);
    }
    return lastId.isMax() ? null : lastId.next();
  }

  /** Adds an entry, whose id must be above {@link #lastId}. */
  public void append(StreamId id, EntryFields fields, PackedLimits limits) {
    StreamNode tail = nodes.last();
    byte[] spare = null;
    if (tail != null && isFull(tail, fields, limits)) {
      if (tail.hasSpareCapacity()) {
        // A node that a view shares must be copied before it is trimmed.
        StreamNode full = nodes.own(nodes.size() - 1);
        spare = full.trim();
        nodes.changed(full);
      }
      tail = null;
    }
    if (tail == null) {
      StreamNode made = StreamNode.of(nodes.epoch(), id, fields, spare);
      made.append(id, fields);
      nodes.addLast(LargeEntryNode.ifLarge(made));
    } else {
      StreamNode own = nodes.own(nodes.size() - 1);
      own.append(id, fields);
      nodes.changed(own);
    }
    length++;
    entriesAdded++;
    lastId = id;
    if (length == 1) {
      firstId = id;
    }
  }

  private static boolean isFull(StreamNode node, EntryFields fields, PackedLimits limits) {
    long maxBytes = limits.streamNodeMaxBytes;
    if (maxBytes == 0 || maxBytes > MAX_NODE_BYTES) {
      maxBytes = MAX_NODE_BYTES;
    }
    long entries = (long) node.entries() + node.deleted();
    return node.size() + textBytes(fields) >= maxBytes
        || limits.streamNodeMaxEntries > 0 && entries >= limits.streamNodeMaxEntries;
  }

  /** Bytes of all fields and values. */
  public static long textBytes(EntryFields fields) {
    long bytes = 0;
    for (int i = 0; i < 2 * fields.count(); i++) {
      bytes += fields.length(i);
    }
    return bytes;
  }

  /** Deletes an entry; false if there is none of this id. */
  public boolean delete(StreamId id) {
    boolean removed = remove(id);
    if (removed && id.compareTo(maxDeletedId) > 0) {
      maxDeletedId = id;
    }
    return removed;
  }

  /** Like {@link #delete}, but does not update {@link #maxDeletedId}. Used for trimming. */
  boolean remove(StreamId id) {
    StreamCursor entry = find(id);
    if (entry == null) {
      return false;
    }
    int index = entry.nodeIndex();
    if (nodes.get(index).entries() == 1) {
      nodes.remove(index);
    } else {
      StreamNode own = nodes.own(index);
      own.flagDeleted(entry.entryAt());
      own.count(-1, 1);
      nodes.changed(own);
    }
    length--;
    if (id.equals(firstId)) {
      findFirstId();
    }
    return true;
  }

  /** Removes the first node and returns its entry count. Call {@link #findFirstId} afterwards. */
  long removeFirstNode() {
    int entries = nodes.get(0).entries();
    nodes.remove(0);
    length -= entries;
    return entries;
  }

  /**
   * Deletes leading entries of the first node. Call {@link #findFirstId} afterwards.
   *
   * @param minId the lowest ID to keep; null to trim by length
   * @param maxLength the target length if {@code minId} is null
   * @return the number of deleted entries
   */
  long trimFirstNode(StreamId minId, long maxLength) {
    if (nodes.get(0) instanceof LargeEntryNode) {
      // The caller removes the whole node if its only entry must be deleted.
      return 0;
    }
    StreamNode own = nodes.own(0);
    StreamCursor entries = range(StreamId.MIN, StreamId.MAX);
    int trimmed = 0;
    while (entries.next()
        && entries.nodeIndex() == 0
        && (minId == null ? length - trimmed > maxLength : entries.id().compareTo(minId) < 0)) {
      own.flagDeleted(entries.entryAt());
      trimmed++;
    }
    // As in Redis, the node stays even if only deleted entries remain in it.
    own.count(-trimmed, trimmed);
    nodes.changed(own);
    length -= trimmed;
    return trimmed;
  }

  /** Recomputes the ID of the first entry. */
  void findFirstId() {
    StreamCursor entries = range(StreamId.MIN, StreamId.MAX);
    firstId = entries.next() ? entries.id() : StreamId.MIN;
  }

  // ---- restoring

  /** Sets the ID metadata from XSETID or a snapshot. */
  public void restoreIds(
      StreamId lastId, StreamId firstId, StreamId maxDeletedId, long entriesAdded) {
    this.lastId = lastId;
    this.firstId = firstId;
    this.maxDeletedId = maxDeletedId;
    this.entriesAdded = entriesAdded;
  }

  /**
   * Adds a node from a snapshot. Its ID must be greater than all earlier ones. The listpack is not
   * copied.
   */
  void restoreNode(StreamId id, byte[] listpack) {
    StreamNode node = StreamNode.of(nodes.epoch(), id, listpack);
    nodes.addLast(LargeEntryNode.ifLarge(node));
    length += node.entries();
  }
}
