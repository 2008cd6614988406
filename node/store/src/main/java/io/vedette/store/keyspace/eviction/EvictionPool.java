package io.vedette.store.keyspace.eviction;

/**
 * Keeps the best eviction candidates of recent samples, so that each sample can be small.
 *
 * <p>A candidate is stored as its hash and rank, because a reference to the entry would retain the
 * memory of a deleted value. Any entry that has this hash and still has such a rank is an equally
 * good candidate.
 */
final class EvictionPool {
  static final int SIZE = 16;

  private final long[] ranks = new long[SIZE];
  private final long[] hashes = new long[SIZE];
  private final int[] databases = new int[SIZE];
  private int size;

  /** Whether an entry of this rank is among the best so far. */
  boolean wants(long rank) {
    return size < SIZE || rank < ranks[SIZE - 1];
  }

  /** Adds a candidate that is {@linkplain #wants wanted}, once. */
  void add(int database, long hash, long rank) {
    for (int i = 0; i < size; i++) {
      if (hashes[i] == hash && databases[i] == database) {
        return;
      }
    }
    int at = Math.min(size, SIZE - 1);
    for (; at > 0 && ranks[at - 1] > rank; at--) {
      move(at - 1, at);
    }
    ranks[at] = rank;
    hashes[at] = hash;
    databases[at] = database;
    size = Math.min(size + 1, SIZE);
  }

  private void move(int from, int to) {
    ranks[to] = ranks[from];
    hashes[to] = hashes[from];
    databases[to] = databases[from];
  }

  boolean isEmpty() {
    return size == 0;
  }

  int bestDatabase() {
    return databases[0];
  }

  long bestHash() {
    return hashes[0];
  }

  long bestRank() {
    return ranks[0];
  }

  void removeBest() {
    size--;
    for (int i = 0; i < size; i++) {
      move(i + 1, i);
    }
  }

  void clear() {
    size = 0;
  }
}
