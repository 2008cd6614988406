package io.vedette.store.type.stream.producer;

import java.util.Objects;

/**
 * An immutable sorted set. A change returns a new set that shares all but one path of an AVL tree
 * with the old one, so a snapshot or a savepoint needs no copy.
 */
public final class PersistentSet<T extends Comparable<T>> {
  /** The heap size of a tree node. */
  static final int NODE_BYTES = 32;

  private static final PersistentSet<?> EMPTY = new PersistentSet<String>();

  private final PersistentSet<T> left;
  private final T item;
  private final PersistentSet<T> right;
  private final int height;
  private final int size;

  private PersistentSet() {
    left = null;
    item = null;
    right = null;
    height = 0;
    size = 0;
  }

  private PersistentSet(PersistentSet<T> left, T item, PersistentSet<T> right) {
    this.left = left;
    this.item = item;
    this.right = right;
    height = 1 + Math.max(left.height, right.height);
    size = 1 + left.size + right.size;
  }

  @SuppressWarnings("unchecked") // The empty set has no item.
  static <T extends Comparable<T>> PersistentSet<T> empty() {
    return (PersistentSet<T>) EMPTY;
  }

  public int size() {
    return size;
  }

  /** Returns the item that compares equal to the probe, or null. */
  T find(T probe) {
    PersistentSet<T> node = this;
    while (node.size > 0) {
      int order = probe.compareTo(node.item);
      if (order == 0) {
        return node.item;
      }
      node = order < 0 ? node.left : node.right;
    }
    return null;
  }

  /** Returns the item with this rank, counted from 0. */
  public T get(int rank) {
    Objects.checkIndex(rank, size);
    if (rank == left.size) {
      return item;
    }
    return rank < left.size ? left.get(rank) : right.get(rank - left.size - 1);
  }

  /** Returns a set with this item, which replaces one that compares equal. */
  PersistentSet<T> with(T added) {
    if (size == 0) {
      return new PersistentSet<>(this, added, this);
    }
    int order = added.compareTo(item);
    if (order == 0) {
      return new PersistentSet<>(left, added, right);
    }
    return order < 0
        ? balanced(left.with(added), item, right)
        : balanced(left, item, right.with(added));
  }

  /** Returns a set without the item that compares equal to this one. */
  PersistentSet<T> without(T removed) {
    if (size == 0) {
      return this;
    }
    int order = removed.compareTo(item);
    if (order != 0) {
      return order < 0
          ? balanced(left.without(removed), item, right)
          : balanced(left, item, right.without(removed));
    }
    if (right.size == 0) {
      return left;
    }
    T successor = right.get(0);
    return balanced(left, successor, right.without(successor));
  }

  /** Joins two trees whose heights differ by at most two. */
  private static <T extends Comparable<T>> PersistentSet<T> balanced(
      PersistentSet<T> left, T item, PersistentSet<T> right) {
    if (left.height > right.height + 1) {
      PersistentSet<T> top = left.left.height < left.right.height ? left.rotatedLeft() : left;
      return new PersistentSet<>(top, item, right).rotatedRight();
    }
    if (right.height > left.height + 1) {
      PersistentSet<T> top = right.right.height < right.left.height ? right.rotatedRight() : right;
      return new PersistentSet<>(left, item, top).rotatedLeft();
    }
    return new PersistentSet<>(left, item, right);
  }

  private PersistentSet<T> rotatedLeft() {
    return new PersistentSet<>(
        new PersistentSet<>(left, item, right.left), right.item, right.right);
  }

  private PersistentSet<T> rotatedRight() {
    return new PersistentSet<>(left.left, left.item, new PersistentSet<>(left.right, item, right));
  }
}
