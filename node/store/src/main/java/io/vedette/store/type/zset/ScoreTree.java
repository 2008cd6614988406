package io.vedette.store.type.zset;

import io.vedette.store.type.table.MemberLayout;
import io.vedette.store.type.table.MemberStorage;

/**
 * A B+ tree of elements ordered by score and member. Inner nodes count the elements below each
 * child, so insertion, removal, rank lookup and access by rank all take logarithmic time.
 *
 * <p>The tree refers to the arrays and slab cells of a table. An element must leave the tree before
 * the table changes or removes it. {@link #copy} shares all nodes by copy-on-write: a node from an
 * older epoch than the tree's is cloned before it changes. Confined to one thread.
 */
final class ScoreTree {
  private static final int OBJECT_BYTES = 40;

  /** A boundary in the sort order. */
  @FunctionalInterface
  interface Bound {
    /** Whether the bound is above the element in a slot. Must be monotonic in the sort order. */
    boolean isAbove(ScoreSlots node, int slot);
  }

  private final MemberStorage storage;
  private ScoreNode root;
  private int epoch;
  private int size;
  private long nodeBytes;

  ScoreTree(MemberStorage storage) {
    this.storage = storage;
    storage.setMoveListener(this::onMoved);
    root = ScoreNode.leaf(0);
    nodeBytes = root.heapBytes();
  }

  private ScoreTree(ScoreTree shared, MemberStorage storage) {
    this.storage = storage;
    storage.setMoveListener(this::onMoved);
    root = shared.root;
    epoch = shared.epoch;
    size = shared.size;
    nodeBytes = shared.nodeBytes;
  }

  int size() {
    return size;
  }

  /** Estimates the heap usage of the nodes. The table accounts for the elements. */
  long memoryBytes() {
    return OBJECT_BYTES + nodeBytes;
  }

  // ---- change

  /** Adds an element, which must not be there. */
  void add(byte[] element) {
    add(element, 0, element.length, MemberStorage.NO_ADDRESS);
  }

  /** Adds an element in a slab, which must not be there. */
  void add(int address) {
    add(storage.chunk(address), storage.offset(address), MemberStorage.length(address), address);
  }

  private void add(byte[] bytes, int from, int length, int address) {
    int at = ScoredMember.MEMBER_AT;
    root = own(root);
    ScoreNode right =
        add(root, MemberLayout.score(bytes, from), bytes, from + at, length - at, address);
    if (right != null) {
      root = ScoreNode.above(storage, epoch, root, right);
      nodeBytes += root.heapBytes();
    }
    size++;
  }

  /** Inserts below a writable node; returns the new right sibling after a split, or null. */
  private ScoreNode add(
      ScoreNode node, double score, byte[] bytes, int offset, int length, int address) {
    if (node.isLeaf()) {
      int slot = node.firstNotBelow(storage, score, bytes, offset, length);
      return insertElement(
          node, slot, score, address == MemberStorage.NO_ADDRESS ? bytes : null, address);
    }
    int slot = node.childFor(storage, score, bytes, offset, length);
    ScoreNode behind = add(ownChild(node, slot), score, bytes, offset, length, address);
    node.counts[slot]++;
    return behind == null ? null : insertChild(node, slot, behind);
  }

  private ScoreNode insertElement(
      ScoreNode leaf, int slot, double score, byte[] array, int address) {
    ScoreNode right = leaf.isFull() ? split(leaf, slot) : null;
    ScoreNode into = halfFor(slot, leaf, right);
    nodeBytes -= into.slotBytes();
    into.insert(into == leaf ? slot : slot - leaf.slots, score, array, address);
    nodeBytes += into.slotBytes();
    return right;
  }

  private ScoreNode insertChild(ScoreNode node, int slot, ScoreNode behind) {
    node.counts[slot] -= behind.total();
    int place = slot + 1;
    ScoreNode right = node.isFull() ? split(node, place) : null;
    ScoreNode into = halfFor(place, node, right);
    nodeBytes -= into.slotBytes();
    into.insertChild(storage, into == node ? place : place - node.slots, behind);
    nodeBytes += into.slotBytes();
    return right;
  }

  /** Returns the node that takes a new slot. The right one is null if there was no split. */
  private static ScoreNode halfFor(int slot, ScoreNode left, ScoreNode right) {
    return right == null || right.slots > 0 && slot <= left.slots ? left : right;
  }

  /** Updates the slot of an element that the table has moved to this address. */
  private void onMoved(int address) {
    byte[] chunk = storage.chunk(address);
    double score = MemberLayout.score(chunk, storage.offset(address));
    int offset = storage.offset(address) + ScoredMember.MEMBER_AT;
    int length = MemberStorage.length(address) - ScoredMember.MEMBER_AT;
    root = own(root);
    ScoreNode node = root;
    while (!node.isLeaf()) {
      node = ownChild(node, node.childFor(storage, score, chunk, offset, length));
    }
    nodeBytes -= node.slotBytes();
    node.set(slotOf(node, score, chunk, offset, length), null, address);
    node.dropUnusedArrays();
    nodeBytes += node.slotBytes();
  }

  private int slotOf(ScoreNode leaf, double score, byte[] member, int offset, int length) {
    int slot = leaf.firstNotBelow(storage, score, member, offset, length);
    if (slot == leaf.slots || leaf.scores[slot] != score) {
      throw new IllegalStateException("the element is not in the tree");
    }
    return slot;
  }

  /**
   * Splits a full node in half. If the insertion is at either end, splits there instead, so that
   * sequential insertions leave full nodes.
   */
  private ScoreNode split(ScoreNode node, int growingAt) {
    boolean atEnd = growingAt == 0 || growingAt == node.slots;
    ScoreNode right = node.splitAt(atEnd ? growingAt : node.slots / 2);
    nodeBytes += right.heapBytes();
    return right;
  }

  /** Removes an element, which must be present. */
  void remove(double score, byte[] member, int offset, int length) {
    root = own(root);
    remove(root, score, member, offset, length);
    size--;
    while (!root.isLeaf() && root.slots == 1) {
      nodeBytes -= root.heapBytes();
      root = root.children[0];
    }
  }

  private void remove(ScoreNode node, double score, byte[] member, int offset, int length) {
    if (node.isLeaf()) {
      node.removeAt(slotOf(node, score, member, offset, length));
      return;
    }
    int slot = node.childFor(storage, score, member, offset, length);
    ScoreNode child = ownChild(node, slot);
    remove(child, score, member, offset, length);
    node.counts[slot]--;
    if (child.slots == 0) {
      drop(node, slot);
    } else if (child.isSparse()) {
      mergeWithNeighbour(node, slot);
    }
  }

  private void drop(ScoreNode node, int slot) {
    nodeBytes -= node.children[slot].heapBytes();
    node.removeAt(slot);
  }

  private void mergeWithNeighbour(ScoreNode node, int slot) {
    ScoreNode child = node.children[slot];
    if (slot > 0 && node.children[slot - 1].hasRoomFor(child)) {
      merge(node, slot - 1);
    } else if (slot + 1 < node.slots && child.hasRoomFor(node.children[slot + 1])) {
      merge(node, slot);
    }
  }

  /** Merges a child's right sibling into it. */
  private void merge(ScoreNode node, int slot) {
    ScoreNode left = ownChild(node, slot);
    ScoreNode right = node.children[slot + 1];
    long before = left.heapBytes();
    left.append(right, node.scores[slot + 1], node.array(slot + 1));
    nodeBytes += left.heapBytes() - before;
    node.counts[slot] += node.counts[slot + 1];
    drop(node, slot + 1);
  }

  private ScoreNode own(ScoreNode node) {
    return node.epoch == epoch ? node : new ScoreNode(epoch, node);
  }

  private ScoreNode ownChild(ScoreNode node, int slot) {
    ScoreNode child = node.children[slot];
    if (child.epoch != epoch) {
      child = new ScoreNode(epoch, child);
      node.children[slot] = child;
    }
    return child;
  }

  // ---- ranks

  /** Counts the elements before this score and member, which need not be present. */
  int rank(double score, byte[] member, int offset, int length) {
    int rank = 0;
    ScoreNode node = root;
    while (!node.isLeaf()) {
      int slot = node.childFor(storage, score, member, offset, length);
      for (int i = 0; i < slot; i++) {
        rank += node.counts[i];
      }
      node = node.children[slot];
    }
    return rank + node.firstNotBelow(storage, score, member, offset, length);
  }

  /** How many elements come before a bound. */
  int countBelow(Bound bound) {
    int count = 0;
    ScoreNode node = root;
    while (!node.isLeaf()) {
      int slot = node.firstNotBelow(bound) - 1;
      for (int i = 0; i < slot; i++) {
        count += node.counts[i];
      }
      node = node.children[slot];
    }
    return count + node.firstNotBelow(bound);
  }

  /** Returns an ascending cursor from a rank. It is invalid once the tree changes. */
  ScoreCursor ascending(int rank) {
    return new ScoreCursor(storage, root, size, rank, false);
  }

  /** Returns a descending cursor from a rank. It is invalid once the tree changes. */
  ScoreCursor descending(int rank) {
    return new ScoreCursor(storage, root, size, rank, true);
  }

  // ---- sharing

  /** Returns a copy-on-write copy in constant time, for a copy of the table. */
  ScoreTree copy(MemberStorage ofCopy) {
    epoch++;
    return new ScoreTree(this, ofCopy);
  }
}
