package io.vedette.store.type.zset;

import io.vedette.store.type.table.MemberReader;
import io.vedette.store.type.table.MemberStorage;

/**
 * Goes over the elements of a {@link ScoreTree} in one direction. It looks for each leaf by rank
 * instead of keeping the path to it, so that a short range makes little garbage.
 */
final class ScoreCursor extends MemberReader {

  private final ScoreNode root;
  private final int size;
  private final int step;
  private int rank;
  private ScoreNode leaf;
  private int slot;

  /** The score of the current element. */
  double score;

  /**
   * Creates a cursor before an element.
   *
   * @param rank the element's rank; if it is out of range, the cursor is empty
   * @param down whether to iterate in descending order
   */
  ScoreCursor(MemberStorage storage, ScoreNode root, int size, int rank, boolean down) {
    super(storage);
    this.root = root;
    this.size = size;
    this.step = down ? -1 : 1;
    this.rank = rank;
    seek();
  }

  /** The next element, read-only; null at the end. An element in a slab is copied. */
  byte[] next() {
    if (leaf == null) {
      return null;
    }
    advance();
    return entry();
  }

  /** Goes to the next element, which must exist, without copying it. */
  void advance() {
    byte[] array = leaf.array(slot);
    if (array != null) {
      moveTo(array);
    } else {
      moveTo(leaf.address(slot));
    }
    score = leaf.scores[slot];
    rank += step;
    slot += step;
    if (slot < 0 || slot == leaf.slots) {
      seek();
    }
  }

  /** Goes to the leaf and slot of the rank. */
  private void seek() {
    leaf = null;
    if (rank < 0 || rank >= size) {
      return;
    }
    ScoreNode node = root;
    int left = rank;
    while (!node.isLeaf()) {
      int child = 0;
      while (left >= node.counts[child]) {
        left -= node.counts[child++];
      }
      node = node.children[child];
    }
    leaf = node;
    slot = left;
  }
}
