package io.vedette.store.type.stream.entry;

import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.store.keyspace.layout.SplitBytes;

/**
 * A stream node with a single entry whose listpack is too large for one array. The node's own array
 * holds an entry with the same ID and no fields, so cursors seek without reading the listpack.
 *
 * <p>The node is never modified. {@link StreamNodes#own} replaces it with an ordinary node.
 */
public final class LargeEntryNode extends StreamNode {
  private final SplitBytes listpack;

  private LargeEntryNode(StreamNode placeholder, SplitBytes listpack) {
    super(placeholder);
    this.listpack = listpack;
  }

  /** Converts a node that holds only one large entry, and returns any other node unchanged. */
  public static StreamNode ifLarge(StreamNode node) {
    if (!SplitBytes.isLarge(node.size()) || node.entries() != 1 || node.deleted() != 0) {
      return node;
    }
    StreamNode placeholder =
        StreamNode.of(node.epoch, new StreamId(node.ms, node.seq), EntryFields.NONE, null);
    placeholder.append(node.lastId(), EntryFields.NONE);
    placeholder.trim();
    return new LargeEntryNode(placeholder, SplitBytes.copyOf(node.bytes(), 0, node.size()));
  }

  @Override
  StreamNode copy(int inEpoch) {
    return StreamNode.of(inEpoch, new StreamId(ms, seq), listpack.toByteArray());
  }

  @Override
  long memoryBytes() {
    return super.memoryBytes() + Long.BYTES + listpack.memoryBytes();
  }

  @Override
  public int size() {
    return listpack.length();
  }

  @Override
  public void writeTo(RdbWriter out) {
    listpack.writeTo(out);
  }
}
