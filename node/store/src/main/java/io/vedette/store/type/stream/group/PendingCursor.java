package io.vedette.store.type.stream.group;

import io.vedette.store.type.stream.entry.StreamId;

/** Iterates over a {@link PendingTree} in ascending ID order. */
public final class PendingCursor {
  private final PendingNode root;
  private PendingNode leaf;
  private int slot;

  /** Starts at the first ID that is not less than the given one. */
  PendingCursor(PendingNode root, StreamId from) {
    this.root = root;
    seek(from.ms(), from.seq());
  }

  private void seek(long ms, long seq) {
    PendingNode node = root;
    PendingNode right = null;
    while (!node.isLeaf()) {
      int child = node.childFor(ms, seq);
      if (child + 1 < node.slots) {
        right = node.children[child + 1];
      }
      node = node.children[child];
    }
    slot = node.firstNotBelow(ms, seq);
    if (slot == node.slots && right != null) {
      node = right;
      while (!node.isLeaf()) {
        node = node.children[0];
      }
      slot = 0;
    }
    leaf = slot < node.slots ? node : null;
  }

  public boolean isAtEnd() {
    return leaf == null;
  }

  public void next() {
    slot++;
    if (slot == leaf.slots) {
      long ms = word(slot - 1, 0);
      long seq = word(slot - 1, 1);
      if (seq != -1) {
        seek(ms, seq + 1);
      } else if (ms != -1) {
        seek(ms + 1, 0);
      } else {
        leaf = null;
      }
    }
  }

  private long word(int ofSlot, int word) {
    return leaf.words[ofSlot * leaf.stride + word];
  }

  public StreamId id() {
    return new StreamId(word(slot, 0), word(slot, 1));
  }

  /** When the entry was delivered last, in Unix milliseconds; in the tree of a group only. */
  public long timeMs() {
    return word(slot, PendingTree.TIME);
  }

  /** How often the entry was delivered; in the tree of a group only. */
  public long deliveries() {
    return word(slot, PendingTree.DELIVERIES);
  }

  /** The number of the consumer that has the entry; in the tree of a group only. */
  public int consumer() {
    return (int) word(slot, PendingTree.CONSUMER);
  }
}
