package io.vedette.store.type.stream.entry;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.type.packed.PackedElement;
import io.vedette.store.type.packed.PackedList;
import io.vedette.store.type.packed.PackedText;

/**
 * Iterates over the entries in a range of IDs, in either direction. It is invalid once the stream
 * changes.
 */
public final class StreamCursor {
  private final StreamNodes nodes;
  private final StreamId first;
  private final StreamId last;
  private final boolean backwards;

  private int index;
  private StreamNode node;

  /** The end of the current entry, or its start when iterating backward. */
  private int edge;

  /** The value of {@link #edge} at which the node is exhausted. */
  private int farEdge;

  private long ms;
  private long seq;
  private int entryAt;
  private int fieldCount;
  private boolean sameFields;

  /** The position of the first field, or of the first value if the entry omits its fields. */
  private int contentAt;

  /**
   * @param first the lowest id, inclusive
   * @param last the highest id, inclusive
   */
  public StreamCursor(StreamNodes nodes, StreamId first, StreamId last, boolean backwards) {
    this.nodes = nodes;
    this.first = first;
    this.last = last;
    this.backwards = backwards;
    index = backwards ? nodes.floor(last.ms(), last.seq()) : nodes.floor(first.ms(), first.seq());
    if (!backwards && index < 0) {
      index = 0;
    }
    enter();
  }

  private void enter() {
    if (index < 0 || index >= nodes.size()) {
      node = null;
      return;
    }
    enter(nodes.get(index));
  }

  private void enter(StreamNode entered) {
    node = entered;
    edge = backwards ? node.end() : node.firstAt();
    farEdge = backwards ? node.firstAt() : node.end();
  }

  /** Goes to the next entry; false if there is none. */
  public boolean next() {
    while (node != null) {
      while (edge != farEdge) {
        if (step() && checkRange()) {
          return true;
        }
        if (node == null) {
          return false;
        }
      }
      index += backwards ? -1 : 1;
      enter();
    }
    return false;
  }

  /** Advances by one entry; returns false if that entry is deleted. */
  private boolean step() {
    byte[] bytes = node.bytes();
    entryAt = backwards ? node.before(edge) : edge;
    long flags = PackedElement.integer(bytes, entryAt);
    int at = entryAt + PackedElement.bytesAt(bytes, entryAt);
    ms = node.ms + PackedElement.integer(bytes, at);
    at += PackedElement.bytesAt(bytes, at);
    seq = node.seq + PackedElement.integer(bytes, at);
    at += PackedElement.bytesAt(bytes, at);
    sameFields = (flags & StreamNode.SAME_FIELDS) != 0;
    int elements;
    if (sameFields) {
      fieldCount = (int) PackedElement.integer(bytes, node.fieldsAt());
      elements = fieldCount;
    } else {
      fieldCount = (int) PackedElement.integer(bytes, at);
      at += PackedElement.bytesAt(bytes, at);
      elements = 2 * fieldCount;
    }
    contentAt = at;
    edge = backwards ? entryAt : node.skip(at, elements + 1);
    return (flags & StreamNode.DELETED) == 0;
  }

  /** Whether the entry is in the range. Ends the iteration once the cursor has passed the range. */
  private boolean checkRange() {
    boolean aboveFirst = StreamId.compare(ms, seq, first.ms(), first.seq()) >= 0;
    boolean belowLast = StreamId.compare(ms, seq, last.ms(), last.seq()) <= 0;
    if (backwards ? !aboveFirst : !belowLast) {
      node = null;
    }
    return aboveFirst && belowLast;
  }

  // ---- the entry

  public long ms() {
    return ms;
  }

  public long seq() {
    return seq;
  }

  public StreamId id() {
    return new StreamId(ms, seq);
  }

  /** Replaces the placeholder of a large entry with a temporary copy that has the fields. */
  private void loadFields() {
    if (node instanceof LargeEntryNode) {
      enter(node.copy(node.epoch));
      step();
    }
  }

  /** Replies with the id, and an array of fields and values in turn. */
  public void reply(ReplyBuffer reply) {
    reply.array(2);
    replyIdAndFields(reply);
  }

  public void replyIdAndFields(ReplyBuffer reply) {
    replyId(reply);
    replyFields(reply);
  }

  /** Replies with an array of up to {@code count} remaining entries; returns their number. */
  public int replyAll(ReplyBuffer reply, long count) {
    int begun = reply.beginArray();
    int replied = 0;
    while (replied < count && next()) {
      reply(reply);
      replied++;
    }
    reply.endArray(begun, replied);
    return replied;
  }

  void replyId(ReplyBuffer reply) {
    byte[] text = new byte[StreamId.MAX_TEXT_LENGTH];
    reply.bulk(text, 0, StreamId.write(ms, seq, '-', text, 0));
  }

  private void replyFields(ReplyBuffer reply) {
    loadFields();
    byte[] bytes = node.bytes();
    reply.array(2 * fieldCount);
    int fieldAt = node.fieldsAt();
    int at = contentAt;
    for (int i = 0; i < fieldCount; i++) {
      if (sameFields) {
        fieldAt += PackedElement.bytesAt(bytes, fieldAt);
        PackedList.reply(reply, bytes, fieldAt);
      } else {
        PackedList.reply(reply, bytes, at);
        at += PackedElement.bytesAt(bytes, at);
      }
      PackedList.reply(reply, bytes, at);
      at += PackedElement.bytesAt(bytes, at);
    }
  }

  /** Receives the fields and values of an entry. */
  @FunctionalInterface
  public interface FieldVisitor {
    void text(byte[] bytes, int offset, int length);
  }

  /** Visits alternating fields and values. */
  public void forEachText(FieldVisitor visitor) {
    loadFields();
    byte[] bytes = node.bytes();
    PackedText text = new PackedText();
    int fieldAt = node.fieldsAt();
    int at = contentAt;
    for (int i = 0; i < fieldCount; i++) {
      if (sameFields) {
        fieldAt += PackedElement.bytesAt(bytes, fieldAt);
        show(visitor, text.of(bytes, fieldAt));
      } else {
        show(visitor, text.of(bytes, at));
        at += PackedElement.bytesAt(bytes, at);
      }
      show(visitor, text.of(bytes, at));
      at += PackedElement.bytesAt(bytes, at);
    }
  }

  private static void show(FieldVisitor visitor, PackedText text) {
    visitor.text(text.bytes(), text.offset(), text.length());
  }

  // ---- for the stream itself

  public int nodeIndex() {
    return index;
  }

  /** Where in the node the entry begins. */
  public int entryAt() {
    return entryAt;
  }
}
