package io.vedette.store.type.stream.group;

import io.vedette.store.type.stream.entry.StreamId;

/**
 * The pending entries list (PEL): a B+ tree of the IDs that were delivered but not yet
 * acknowledged. A group's tree stores the last delivery time, the delivery count and the consumer
 * with each ID; a consumer's tree stores only IDs. Insertion, lookup and removal take logarithmic
 * time.
 *
 * <p>{@link #copy} shares all nodes by copy-on-write: a node from an older epoch than the tree's is
 * cloned before it changes. Confined to one thread.
 */
public final class PendingTree {
  /** The consumer number for an ID that is not in the tree. */
  public static final int ABSENT = -2;

  /** The consumer number for an ID that has no owner yet. */
  public static final int NO_OWNER = -1;

  static final int TIME = PendingNode.ID_WORDS;
  static final int DELIVERIES = TIME + 1;
  static final int CONSUMER = DELIVERIES + 1;
  private static final int GROUP_WORDS = CONSUMER + 1;
  private static final int OBJECT_BYTES = 40;

  private final HeapUse heap;
  private PendingNode root;
  private int epoch;
  private int size;
  private long nodeBytes;

  /** The position at which {@link #place} found or inserted the ID. */
  private PendingNode placeLeaf;

  private int placeWord;

  private PendingTree(int stride, HeapUse heap) {
    this.heap = heap;
    root = PendingNode.leaf(0, stride);
    grew(root.heapBytes());
    heap.add(OBJECT_BYTES);
  }

  private PendingTree(PendingTree shared, HeapUse heap) {
    this.heap = heap;
    root = shared.root;
    epoch = shared.epoch;
    size = shared.size;
    nodeBytes = shared.nodeBytes;
  }

  /** Creates a group's tree, with delivery data. Its memory is accounted in {@code heap}. */
  static PendingTree ofGroup(HeapUse heap) {
    return new PendingTree(GROUP_WORDS, heap);
  }

  /** Creates a consumer's tree, with IDs only. Its memory is accounted in {@code heap}. */
  static PendingTree ofConsumer(HeapUse heap) {
    return new PendingTree(PendingNode.ID_WORDS, heap);
  }

  private void grew(long bytes) {
    nodeBytes += bytes;
    heap.add(bytes);
  }

  public int size() {
    return size;
  }

  /** Estimates this tree's share of its {@link HeapUse} total. */
  long memoryBytes() {
    return OBJECT_BYTES + nodeBytes;
  }

  // ---- change

  /** Adds an ID to a consumer's tree; returns whether it is new. */
  boolean add(StreamId id) {
    int before = size;
    place(id);
    return size > before;
  }

  /**
   * Sets an ID's delivery data, adding the ID if necessary.
   *
   * @return the number of the previous consumer, or {@link #ABSENT}
   */
  public int put(StreamId id, long timeMs, long deliveries, int consumer) {
    int before = size;
    place(id);
    long[] words = placeLeaf.words;
    int had = size > before ? ABSENT : (int) words[placeWord + CONSUMER];
    words[placeWord + TIME] = timeMs;
    words[placeWord + DELIVERIES] = deliveries;
    words[placeWord + CONSUMER] = consumer;
    return had;
  }

  /** Counts one more delivery of a pending ID to its consumer, and returns the new count. */
  public long deliveredAgain(StreamId id, long timeMs) {
    place(id);
    placeLeaf.words[placeWord + TIME] = timeMs;
    return ++placeLeaf.words[placeWord + DELIVERIES];
  }

  /** Finds or inserts an ID, and makes its leaf writable. */
  private void place(StreamId id) {
    root = own(root);
    PendingNode right = add(root, id.ms(), id.seq());
    if (right != null) {
      root = PendingNode.above(epoch, root, right);
      grew(root.heapBytes());
    }
  }

  private void placedAt(PendingNode leaf, int slot) {
    placeLeaf = leaf;
    placeWord = slot * leaf.stride;
  }

  /** Inserts below a writable node; returns the new right sibling after a split, or null. */
  private PendingNode add(PendingNode node, long ms, long seq) {
    if (!node.isLeaf()) {
      int slot = node.childFor(ms, seq);
      PendingNode behind = add(ownChild(node, slot), ms, seq);
      return behind == null ? null : insertChild(node, slot + 1, behind);
    }
    int slot = node.firstNotBelow(ms, seq);
    if (node.isAt(slot, ms, seq)) {
      placedAt(node, slot);
      return null;
    }
    size++;
    if (!node.isFull()) {
      long before = node.heapBytes();
      node.insert(slot, ms, seq);
      grew(node.heapBytes() - before);
      placedAt(node, slot);
      return null;
    }
    PendingNode right = split(node, slot);
    if (slot == 0 || right.slots > 0 && slot <= node.slots) {
      node.insert(slot, ms, seq);
      placedAt(node, slot);
    } else {
      int inRight = slot - node.slots;
      right.insert(inRight, ms, seq);
      placedAt(right, inRight);
    }
    return right;
  }

  private PendingNode insertChild(PendingNode node, int place, PendingNode child) {
    if (!node.isFull()) {
      node.insertChild(place, child);
      return null;
    }
    PendingNode right = split(node, place);
    if (right.slots > 0 && place <= node.slots) {
      node.insertChild(place, child);
    } else {
      right.insertChild(place - node.slots, child);
    }
    return right;
  }

  /**
   * Splits a full node in half. If the insertion is at either end, splits there instead, so that
   * sequential insertions leave full nodes.
   */
  private PendingNode split(PendingNode node, int growingAt) {
    boolean atEnd = growingAt == 0 || growingAt == node.slots;
    PendingNode right = node.splitAt(atEnd ? growingAt : node.slots / 2);
    grew(right.heapBytes());
    return right;
  }

  /**
   * Removes an ID.
   *
   * @return the number of its consumer (0 in a consumer's tree), or {@link #ABSENT}
   */
  int remove(StreamId id) {
    int had = consumer(id);
    if (had != ABSENT) {
      root = own(root);
      remove(root, id.ms(), id.seq());
      size--;
      while (!root.isLeaf() && root.slots == 1) {
        grew(-root.heapBytes());
        root = root.children[0];
      }
    }
    return had;
  }

  private void remove(PendingNode node, long ms, long seq) {
    if (node.isLeaf()) {
      node.removeAt(node.firstNotBelow(ms, seq));
      return;
    }
    int slot = node.childFor(ms, seq);
    PendingNode child = ownChild(node, slot);
    remove(child, ms, seq);
    if (child.slots == 0) {
      drop(node, slot);
    } else if (child.isSparse()) {
      mergeWithNeighbour(node, slot);
    }
  }

  private void drop(PendingNode node, int slot) {
    grew(-node.children[slot].heapBytes());
    node.removeAt(slot);
  }

  private void mergeWithNeighbour(PendingNode node, int slot) {
    PendingNode child = node.children[slot];
    if (slot > 0 && node.children[slot - 1].hasRoomFor(child)) {
      merge(node, slot - 1);
    } else if (slot + 1 < node.slots && child.hasRoomFor(node.children[slot + 1])) {
      merge(node, slot);
    }
  }

  /** Merges a child's right sibling into it. */
  private void merge(PendingNode node, int slot) {
    PendingNode left = ownChild(node, slot);
    PendingNode right = node.children[slot + 1];
    int bound = (slot + 1) * node.stride;
    long before = left.heapBytes();
    left.append(right, node.words[bound], node.words[bound + 1]);
    grew(left.heapBytes() - before);
    drop(node, slot + 1);
  }

  private PendingNode own(PendingNode node) {
    return node.epoch == epoch ? node : node.copy(epoch);
  }

  private PendingNode ownChild(PendingNode node, int slot) {
    PendingNode mine = own(node.children[slot]);
    node.children[slot] = mine;
    return mine;
  }

  // ---- search

  /**
   * Returns the number of the consumer that owns an ID (0 in a consumer's tree), or {@link
   * #ABSENT}.
   */
  int consumer(StreamId id) {
    PendingNode node = root;
    while (!node.isLeaf()) {
      node = node.children[node.childFor(id.ms(), id.seq())];
    }
    int slot = node.firstNotBelow(id.ms(), id.seq());
    if (!node.isAt(slot, id.ms(), id.seq())) {
      return ABSENT;
    }
    return node.stride == GROUP_WORDS ? (int) node.words[slot * node.stride + CONSUMER] : 0;
  }

  /** Returns a cursor at the first ID. It is invalid once the tree changes. */
  public PendingCursor first() {
    return from(StreamId.MIN);
  }

  /** Returns a cursor at or after this ID. It is invalid once the tree changes. */
  public PendingCursor from(StreamId id) {
    return new PendingCursor(root, id);
  }

  /** The greatest id; null if there is none. */
  public StreamId last() {
    if (size == 0) {
      return null;
    }
    PendingNode node = root;
    while (!node.isLeaf()) {
      node = node.children[node.slots - 1];
    }
    int place = (node.slots - 1) * node.stride;
    return new StreamId(node.words[place], node.words[place + 1]);
  }

  // ---- sharing

  /** Returns a copy in constant time. {@code sum} must already include its memory. */
  PendingTree copy(HeapUse sum) {
    epoch++;
    return new PendingTree(this, sum);
  }
}
