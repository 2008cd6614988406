package io.vedette.store.type.zset;

/**
 * A B+ tree of elements ordered by score and member. Inner nodes count the elements below each
 * child, so insertion, removal, rank lookup and access by rank all take logarithmic time.
 *
 * <p>Elements are stored without copying. {@link #freeze} and {@link #copy} share all nodes by
 * copy-on-write: a node from an older epoch than the tree's is cloned before it changes. Confined
 * to one thread.
 */
final class ScoreTree {
  private static final int OBJECT_BYTES = 40;

  /** A boundary in the sort order. */
  @FunctionalInterface
  interface Bound {
    /** Whether the bound is above this element. Must be monotonic in the sort order. */
    boolean isAbove(double score, byte[] element);
  }

  private ScoreNode root;
  private int epoch;
  private int size;
  private long nodeBytes;

  ScoreTree() {
    root = ScoreNode.leaf(0);
    nodeBytes = root.heapBytes();
  }

  private ScoreTree(ScoreTree shared) {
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
    root = own(root);
    ScoreNode right = add(root, ScoredMember.score(element), element);
    if (right != null) {
      root = ScoreNode.above(epoch, root, right);
      nodeBytes += root.heapBytes();
    }
    size++;
  }

  /** Inserts below a writable node; returns the new right sibling after a split, or null. */
  private ScoreNode add(ScoreNode node, double score, byte[] element) {
    int at = ScoredMember.MEMBER_AT;
    int length = element.length - at;
    if (node.isLeaf()) {
      int slot = node.firstNotBelow(score, element, at, length);
      if (!node.isFull()) {
        long before = node.heapBytes();
        node.insert(slot, score, element);
        nodeBytes += node.heapBytes() - before;
        return null;
      }
      ScoreNode right = split(node, slot);
      if (slot == 0 || right.slots > 0 && slot <= node.slots) {
        node.insert(slot, score, element);
      } else {
        right.insert(slot - node.slots, score, element);
      }
      return right;
    }
    int slot = node.childFor(score, element, at, length);
    ScoreNode child = ownChild(node, slot);
    ScoreNode behind = add(child, score, element);
    node.counts[slot]++;
    return behind == null ? null : insertChild(node, slot, behind);
  }

  private ScoreNode insertChild(ScoreNode node, int slot, ScoreNode behind) {
    int moved = behind.total();
    node.counts[slot] -= moved;
    double score = behind.scores[0];
    byte[] element = behind.elements[0];
    int place = slot + 1;
    if (!node.isFull()) {
      node.insert(place, score, element, behind, moved);
      return null;
    }
    ScoreNode right = split(node, place);
    if (right.slots > 0 && place <= node.slots) {
      node.insert(place, score, element, behind, moved);
    } else {
      right.insert(place - node.slots, score, element, behind, moved);
    }
    return right;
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
  void remove(byte[] element) {
    root = own(root);
    remove(root, ScoredMember.score(element), element);
    size--;
    while (!root.isLeaf() && root.slots == 1) {
      nodeBytes -= root.heapBytes();
      root = root.children[0];
    }
  }

  private void remove(ScoreNode node, double score, byte[] element) {
    int at = ScoredMember.MEMBER_AT;
    int length = element.length - at;
    if (node.isLeaf()) {
      int slot = node.firstNotBelow(score, element, at, length);
      if (slot == node.slots || node.elements[slot] != element) {
        throw new IllegalStateException("the element is not in the tree");
      }
      node.removeAt(slot);
      return;
    }
    int slot = node.childFor(score, element, at, length);
    ScoreNode child = ownChild(node, slot);
    remove(child, score, element);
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
    left.append(right, node.scores[slot + 1], node.elements[slot + 1]);
    nodeBytes += left.heapBytes() - before;
    node.counts[slot] += node.counts[slot + 1];
    drop(node, slot + 1);
  }

  private ScoreNode own(ScoreNode node) {
    return node.epoch == epoch ? node : node.copy(epoch);
  }

  private ScoreNode ownChild(ScoreNode node, int slot) {
    ScoreNode child = node.children[slot];
    if (child.epoch != epoch) {
      child = child.copy(epoch);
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
      int slot = node.childFor(score, member, offset, length);
      for (int i = 0; i < slot; i++) {
        rank += node.counts[i];
      }
      node = node.children[slot];
    }
    return rank + node.firstNotBelow(score, member, offset, length);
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
    return new ScoreCursor(root, size, rank, false);
  }

  /** Returns a descending cursor from a rank. It is invalid once the tree changes. */
  ScoreCursor descending(int rank) {
    return new ScoreCursor(root, size, rank, true);
  }

  // ---- sharing

  /** Returns a descending cursor over a point-in-time view. */
  ScoreCursor freeze() {
    epoch++;
    return descending(size - 1);
  }

  /** Returns a copy-on-write copy in constant time. */
  ScoreTree copy() {
    epoch++;
    return new ScoreTree(this);
  }
}
