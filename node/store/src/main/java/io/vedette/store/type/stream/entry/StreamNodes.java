package io.vedette.store.type.stream.entry;

import io.vedette.store.keyspace.layout.HeapLayout;
import io.vedette.store.keyspace.layout.SplitArray;

/**
 * The nodes of a stream in ID order, in an array with free space on both sides.
 *
 * <p>Point-in-time views use copy-on-write. A view holds the current sequence of nodes and starts a
 * new epoch; a node of an older epoch is copied before its first change. Views do not need to be
 * released.
 */
public final class StreamNodes {
  private static final int OBJECT_BYTES = 48 + SplitArray.OBJECT_BYTES;
  private static final int MIN_ROOM = 2;

  private SplitArray<StreamNode> nodes = new SplitArray<>(MIN_ROOM);
  private int from;
  private int to;
  private int epoch;
  private long nodeBytes;

  /** Caches {@link #radixTreeNodes()}; reset to 0 when a node is added or removed. */
  private long radixTreeNodes;

  public int size() {
    return to - from;
  }

  /** Returns a node, which must not be modified. */
  public StreamNode get(int index) {
    return nodes.get(from + index);
  }

  /** Returns the last node, which must not be modified; null if there is none. */
  public StreamNode last() {
    return from == to ? null : nodes.get(to - 1);
  }

  /** Estimate of the heap in use. */
  public long memoryBytes() {
    return OBJECT_BYTES + HeapLayout.arrayBytes(nodes.length() * Integer.BYTES) + nodeBytes;
  }

  /** Recomputes {@link #memoryBytes} by visiting every node. */
  long countedMemoryBytes() {
    long counted = OBJECT_BYTES + HeapLayout.arrayBytes(nodes.length() * Integer.BYTES);
    for (int i = from; i < to; i++) {
      counted += nodes.get(i).memoryBytes();
    }
    return counted;
  }

  /** Returns the number of nodes that Redis's radix tree would have; see {@link RadixTreeSize}. */
  public long radixTreeNodes() {
    if (radixTreeNodes == 0) {
      radixTreeNodes = RadixTreeSize.nodes(this);
    }
    return radixTreeNodes;
  }

  /** Index of the last node whose id is not above this one; -1 if there is none. */
  int floor(long ms, long seq) {
    int low = from;
    int high = to;
    while (low < high) {
      int middle = low + high >>> 1;
      StreamNode node = nodes.get(middle);
      if (StreamId.compare(node.ms, node.seq, ms, seq) <= 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low - 1 - from;
  }

  public void addLast(StreamNode node) {
    if (to == nodes.length()) {
      ensureCapacity();
    }
    nodes.set(to++, node);
    radixTreeNodes = 0;
    nodeBytes += node.memoryBytes();
  }

  private void ensureCapacity() {
    // Keep the length if half of the array is free, which keeps the amortized cost constant.
    resize(from >= nodes.length() / 2 && from > 0 ? nodes.length() : nodes.length() * 2);
  }

  private void resize(int length) {
    nodes = nodes.copyOfRange(from, to, length);
    to -= from;
    from = 0;
  }

  public void remove(int index) {
    int at = from + index;
    nodeBytes -= nodes.get(at).memoryBytes();
    radixTreeNodes = 0;
    if (at - from < to - 1 - at) {
      SplitArray.copy(nodes, from, nodes, from + 1, at - from);
      nodes.set(from++, null);
    } else {
      SplitArray.copy(nodes, at + 1, nodes, at, to - 1 - at);
      nodes.set(--to, null);
    }
    if (nodes.length() > MIN_ROOM && to - from <= nodes.length() / 8) {
      resize(Math.max(MIN_ROOM, nodes.length() / 4));
    }
  }

  /** Returns the current copy-on-write generation, which new nodes must carry. */
  public int epoch() {
    return epoch;
  }

  /** Returns a writable node. Call {@link #changed} afterwards. */
  public StreamNode own(int index) {
    StreamNode node = nodes.get(from + index);
    nodeBytes -= node.memoryBytes();
    if (node.epoch != epoch || node instanceof LargeEntryNode) {
      node = node.copy(epoch);
      nodes.set(from + index, node);
    }
    return node;
  }

  /** Updates the memory accounting after a node from {@link #own} was modified. */
  public void changed(StreamNode node) {
    nodeBytes += node.memoryBytes();
  }

  /** Returns a point-in-time view of the nodes. */
  public SplitArray<StreamNode> freeze() {
    epoch++;
    return nodes.copyOfRange(from, to, size());
  }

  /** Returns a copy that shares the nodes by copy-on-write. */
  public StreamNodes copy() {
    StreamNodes copy = new StreamNodes();
    copy.nodes = freeze();
    copy.to = copy.nodes.length();
    if (copy.nodes.length() == 0) {
      copy.nodes = new SplitArray<>(MIN_ROOM);
    }
    copy.epoch = epoch;
    copy.nodeBytes = nodeBytes;
    return copy;
  }
}
