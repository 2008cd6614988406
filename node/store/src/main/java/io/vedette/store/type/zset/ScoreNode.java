package io.vedette.store.type.zset;

import io.vedette.store.keyspace.layout.HeapLayout;
import io.vedette.store.type.table.MemberStorage;
import java.util.Arrays;

/**
 * A node of a {@link ScoreTree}, with ordered slots. A slot holds an element in a leaf, and a child
 * in an inner node.
 *
 * <p>The score and element in a child's slot are a lower bound: nothing in that child is smaller,
 * and everything in the previous child is smaller. The bound in the first slot is unused. A bound
 * is always an array, because it can outlive its element.
 */
final class ScoreNode extends ScoreSlots {
  static final int MAX_SLOTS = 64;

  /** A node with fewer slots is merged with a neighbour where there is room. */
  private static final int MERGE_BELOW = MAX_SLOTS / 4;

  /** The maximum size of a merged node; well below the split threshold. */
  private static final int MERGED_SLOTS = MAX_SLOTS * 3 / 4;

  private static final int FIRST_SLOTS = 4;
  private static final int OBJECT_BYTES = 56;

  /** The copy-on-write generation. A tree may modify this node only if its own epoch is equal. */
  final int epoch;

  /** Null in a leaf. */
  final ScoreNode[] children;

  /** How many elements each child holds; null in a leaf. */
  final int[] counts;

  private ScoreNode(int epoch, int capacity, boolean isLeaf) {
    super(capacity);
    this.epoch = epoch;
    this.children = isLeaf ? null : new ScoreNode[capacity];
    this.counts = isLeaf ? null : new int[capacity];
  }

  /** Creates a writable copy for a newer copy-on-write generation. */
  ScoreNode(int epoch, ScoreNode shared) {
    super(shared);
    this.epoch = epoch;
    this.children = shared.isLeaf() ? null : shared.children.clone();
    this.counts = shared.isLeaf() ? null : shared.counts.clone();
  }

  static ScoreNode leaf(int epoch) {
    return new ScoreNode(epoch, FIRST_SLOTS, true);
  }

  /** Creates the parent of two nodes. */
  static ScoreNode above(MemberStorage storage, int epoch, ScoreNode left, ScoreNode right) {
    ScoreNode node = new ScoreNode(epoch, MAX_SLOTS, false);
    node.insertChild(storage, 0, left);
    node.insertChild(storage, 1, right);
    return node;
  }

  boolean isLeaf() {
    return children == null;
  }

  boolean isFull() {
    return slots == MAX_SLOTS;
  }

  /** Whether it should be merged with a neighbour that has room. */
  boolean isSparse() {
    return slots < MERGE_BELOW;
  }

  boolean hasRoomFor(ScoreNode other) {
    return slots + other.slots <= MERGED_SLOTS;
  }

  /** Returns the number of elements in this subtree. */
  int total() {
    if (isLeaf()) {
      return slots;
    }
    int total = 0;
    for (int i = 0; i < slots; i++) {
      total += counts[i];
    }
    return total;
  }

  long heapBytes() {

    return OBJECT_BYTES
        + slotBytes()
        + (isLeaf() ? 0 : 16 + 8L * MAX_SLOTS + HeapLayout.arrayBytes(4 * MAX_SLOTS));
  }

  // ---- search

  /** Returns the first slot to compare in a search. An inner node's first bound is unused. */
  private int firstBound() {
    return isLeaf() ? 0 : 1;
  }

  /** Returns the first slot that is not less than this score and member, or the slot count. */
  int firstNotBelow(MemberStorage storage, double score, byte[] member, int offset, int length) {
    // Scan linearly: unlike in a binary search, the cache misses overlap.
    int low = firstBound();
    int high = slots;
    while (low < high && scores[low] < score) {
      low++;
    }
    if (low == high || scores[low] != score) {
      return low;
    }
    if (low + 1 < high && scores[low + 1] != score) {
      high = low + 1;
    }
    while (low < high) {
      int middle = low + high >>> 1;
      double there = scores[middle];
      boolean below = there == score && compareMember(storage, middle, member, offset, length) < 0;
      if (below) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** The child in which this score and member are, or would be. */
  int childFor(MemberStorage storage, double score, byte[] member, int offset, int length) {
    int slot = firstNotBelow(storage, score, member, offset, length);
    boolean isBound =
        slot < slots
            && scores[slot] == score
            && compareMember(storage, slot, member, offset, length) == 0;
    return isBound ? slot : slot - 1;
  }

  /** Index of the first slot that is not below a bound. */
  int firstNotBelow(ScoreTree.Bound bound) {
    int low = firstBound();
    int high = slots;
    while (low < high) {
      int middle = low + high >>> 1;
      if (bound.isAbove(this, middle)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  // ---- change

  /** Inserts a child into a node that is not full. */
  void insertChild(MemberStorage storage, int at, ScoreNode child) {
    System.arraycopy(children, at, children, at + 1, slots - at);
    System.arraycopy(counts, at, counts, at + 1, slots - at);
    children[at] = child;
    counts[at] = child.total();
    insert(at, child.scores[0], child.element(storage, 0), MemberStorage.NO_ADDRESS);
  }

  @Override
  void removeAt(int at) {
    super.removeAt(at);
    if (!isLeaf()) {
      System.arraycopy(children, at + 1, children, at, slots - at);
      System.arraycopy(counts, at + 1, counts, at, slots - at);
      children[slots] = null;
    }
  }

  /** Moves the slots from this index onward to a new node. Either node may end up empty. */
  ScoreNode splitAt(int from) {
    ScoreNode right = new ScoreNode(epoch, MAX_SLOTS, isLeaf());
    right.take(this, from);

    if (!isLeaf()) {
      Arrays.fill(children, from, slots, null);
    }
    truncate(from);
    return right;
  }

  /** Appends the slots of the right sibling, using the given bound for its first child. */
  void append(ScoreNode next, double boundScore, byte[] boundElement) {
    int first = slots;
    take(next, 0);
    if (!isLeaf()) {
      scores[first] = boundScore;
      set(first, boundElement, MemberStorage.NO_ADDRESS);
    }
  }

  private void take(ScoreNode other, int from) {
    int more = other.slots - from;
    if (!isLeaf()) {
      System.arraycopy(other.children, from, children, slots, more);
      System.arraycopy(other.counts, from, counts, slots, more);
    }
    addAll(other, from);
  }
}
