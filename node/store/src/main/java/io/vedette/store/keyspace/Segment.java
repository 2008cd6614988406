package io.vedette.store.keyspace;

/**
 * One segment of an {@link EntryTable}: a few hundred slots with linear probing, for the entries
 * whose hashes share a prefix.
 *
 * <p>The low bits of an entry's hash select its home slot. Each slot has a tag that holds the home
 * slot and six more hash bits. Probing therefore reads an entry only when it is very likely the
 * right one, and removal (by backward shifting) and scans read no entries at all.
 *
 * <p>The six bits include those that select the half in the next splits. Most splits therefore need
 * not read and hash the keys, which would cost a cache miss for each entry.
 */
final class Segment {
  static final int SLOTS = 512;
  static final int MASK = SLOTS - 1;

  /**
   * A segment splits beyond this many entries. At that load (86%), a miss probes about 26 two-byte
   * tags.
   */
  static final int MAX_ENTRIES = 440;

  /** The heap size of an empty segment: this object, its tags and its slots. */
  static final long BYTES = 64 + (12 + 2L * SLOTS + 4) + (16 + 8L * SLOTS);

  private static final int USED = 0x8000;
  private static final int HOME_BITS = Integer.numberOfTrailingZeros(SLOTS);
  private static final int PREFIX_BITS = 6;
  private static final int PREFIX_MASK = (1 << PREFIX_BITS) - 1;

  /**
   * The number of splits after which the keys are rehashed, because each split uses up one of the
   * hash prefix bits stored in a tag.
   */
  private static final int SPLITS_PER_REHASH = 4;

  final char[] tags = new char[SLOTS];
  final Object[] slots = new Object[SLOTS];

  /** Number of leading hash bits that all entries here share. */
  final int depth;

  /** The shared hash bits, left-aligned. */
  final long prefix;

  /** The position in a hash of the lowest prefix bit that the tags hold. */
  private final int tagShift;

  int count;

  /** Entries with an expiry. */
  int expiring;

  /** The number of entries whose values have {@linkplain PartlyExpiring expiring fields}. */
  int partlyExpiring;

  /**
   * No entry or field here expires before this time. After removals it is only a lower bound, until
   * the next expiry visit.
   */
  long earliestExpiryMs = Long.MAX_VALUE;

  /** The number of the last snapshot that has finished this segment. */
  long snapshotSeen;

  /** A bitmap of the slots that the running snapshot skips: already written, or added later. */
  private long[] taken;

  /** The number of the snapshot to which {@link #taken} applies. */
  private long takenBy;

  Segment(int depth, long prefix, long snapshotSeen) {
    this.depth = depth;
    this.prefix = prefix;
    this.tagShift = Long.SIZE - PREFIX_BITS - (depth - depth % SPLITS_PER_REHASH);
    this.snapshotSeen = snapshotSeen;
  }

  private char tag(long hash) {
    return (char) (USED | (hash >>> tagShift & PREFIX_MASK) << HOME_BITS | hash & MASK);
  }

  /** Returns a hash with the bits that a tag holds, and zeros elsewhere. */
  private long knownHashBits(char tag) {
    return (long) (tag >>> HOME_BITS & PREFIX_MASK) << tagShift | home(tag);
  }

  static int home(char tag) {
    return tag & MASK;
  }

  /** Slot of a key, or -1. */
  int find(long hash, byte[] key, int offset, int length) {
    char tag = tag(hash);
    int slot = (int) hash & MASK;
    for (char found = tags[slot]; found != 0; found = tags[slot]) {
      if (found == tag && Entry.hasKey(slots[slot], key, offset, length)) {
        return slot;
      }
      slot = slot + 1 & MASK;
    }
    return -1;
  }

  /** Returns the slot that holds this entry object, or -1. */
  int indexOf(long hash, Object entry) {
    int slot = (int) hash & MASK;
    while (tags[slot] != 0) {
      if (slots[slot] == entry) {
        return slot;
      }
      slot = slot + 1 & MASK;
    }
    return -1;
  }

  /** Returns the next slot whose tag matches the hash, or -1. Pass -1 to find the first. */
  int alike(long hash, int previous) {
    char tag = tag(hash);
    int slot = previous < 0 ? (int) hash & MASK : previous + 1 & MASK;
    while (tags[slot] != 0) {
      if (tags[slot] == tag) {
        return slot;
      }
      slot = slot + 1 & MASK;
    }
    return -1;
  }

  /** Returns the entry at this index in iteration order. */
  Object ranked(int rank) {
    int slot = 0;
    for (int before = rank; before > 0 || tags[slot] == 0; slot++) {
      before -= tags[slot] == 0 ? 0 : 1;
    }
    return slots[slot];
  }

  boolean isFull() {
    return count >= MAX_ENTRIES;
  }

  /** Whether a snapshot that has not finished this segment can skip the slot. */
  boolean isTaken(int slot, long snapshot) {
    return takenBy == snapshot && taken != null && (taken[slot >> 6] & 1L << slot) != 0;
  }

  /** Marks a slot as done for the snapshot. */
  void taken(int slot, long snapshot) {
    if (taken == null || takenBy != snapshot) {
      taken = new long[SLOTS / Long.SIZE];
      takenBy = snapshot;
    }
    taken[slot >> 6] |= 1L << slot;
  }

  /** Marks all occupied slots before {@code end} as done for the snapshot. */
  void markTakenBefore(int end, long snapshot) {
    for (int slot = 0; slot < end; slot++) {
      if (slots[slot] != null) {
        taken(slot, snapshot);
      }
    }
  }

  /** Marks the whole segment as done for the snapshot. */
  void markAllTaken(long snapshot) {
    snapshotSeen = snapshot;
    taken = null;
  }

  private void moveTaken(int from, int to) {
    boolean was = (taken[from >> 6] & 1L << from) != 0;
    taken[to >> 6] = taken[to >> 6] & ~(1L << to) | (was ? 1L << to : 0);
  }

  /** Adds an entry whose key is not here; there must be room. Returns its slot. */
  int add(long hash, Object entry) {
    countExpiry(entry);
    return insert(tag(hash), entry);
  }

  private int insert(char tag, Object entry) {
    int slot = home(tag);
    while (tags[slot] != 0) {
      slot = slot + 1 & MASK;
    }
    tags[slot] = tag;
    slots[slot] = entry;
    count++;
    return slot;
  }

  private void countExpiry(Object entry) {
    long expiresAtMs = Entry.expiresAtMs(entry);
    if (expiresAtMs >= 0) {
      expiryAdded(expiresAtMs);
    }
    PartlyExpiring value = FieldExpiryPolicy.of(entry);
    if (value != null) {
      partlyExpiring++;
      noteExpiry(value.earliestExpiryMs());
    }
  }

  /** Lowers the bound for the earliest expiry if necessary. */
  void noteExpiry(long atMs) {
    earliestExpiryMs = Math.min(earliestExpiryMs, atMs);
  }

  void expiryAdded(long expiresAtMs) {
    expiring++;
    noteExpiry(expiresAtMs);
  }

  /** Empties a slot and closes the gap by shifting later entries backward. */
  void removeAt(int slot) {
    count--;
    int hole = slot;
    int next = slot + 1 & MASK;
    for (char tag = tags[next]; tag != 0; tag = tags[next]) {
      boolean homeIsAtOrBeforeHole = (next - home(tag) & MASK) >= (next - hole & MASK);
      if (homeIsAtOrBeforeHole) {
        tags[hole] = tag;
        slots[hole] = slots[next];
        if (taken != null) {
          moveTaken(next, hole);
        }
        hole = next;
      }
      next = next + 1 & MASK;
    }
    tags[hole] = 0;
    slots[hole] = null;
    if (taken != null) {
      taken[hole >> 6] &= ~(1L << hole);
    }
  }

  /**
   * Splits this segment in two by the next hash bit.
   *
   * @param snapshot the number of the latest snapshot, whose progress the halves inherit
   */
  Segment[] split(long seed, long snapshot) {
    long next = Long.MIN_VALUE >>> depth;
    Segment low = new Segment(depth + 1, prefix, snapshotSeen);
    Segment high = new Segment(depth + 1, prefix | next, snapshotSeen);
    // A loop of its own lets the cache misses for the entries overlap.
    long[] hashes = new long[SLOTS];
    boolean rehashes = low.tagShift != tagShift;
    for (int i = 0; i < SLOTS; i++) {
      if (tags[i] != 0) {
        hashes[i] = rehashes ? Entry.hash(seed, slots[i]) : knownHashBits(tags[i]);
      }
    }
    boolean hasExpiries = expiring > 0 || partlyExpiring > 0;
    for (int i = 0; i < SLOTS; i++) {
      if (tags[i] != 0) {
        Segment half = (hashes[i] & next) == 0 ? low : high;
        int slot = half.insert(half.tag(hashes[i]), slots[i]);
        if (hasExpiries) {
          half.countExpiry(slots[i]);
        }
        if (isTaken(i, snapshot)) {
          half.taken(slot, snapshot);
        }
      }
    }
    return new Segment[] {low, high};
  }

  /**
   * Merges two buddy segments, whose entries must fit into one.
   *
   * @param snapshot the number of the latest snapshot, whose progress the result inherits
   */
  static Segment merge(Segment low, Segment high, long seed, long snapshot) {
    long seen = Math.min(low.snapshotSeen, high.snapshotSeen);
    Segment merged = new Segment(low.depth - 1, low.prefix, seen);
    merged.addAll(low, seed, snapshot);
    merged.addAll(high, seed, snapshot);
    return merged;
  }

  private void addAll(Segment half, long seed, long snapshot) {
    boolean done = half.snapshotSeen == snapshot && snapshotSeen != snapshot;
    for (int i = 0; i < SLOTS; i++) {
      Object entry = half.slots[i];
      if (entry != null) {
        int slot = add(Entry.hash(seed, entry), entry);
        if (done || half.isTaken(i, snapshot)) {
          taken(slot, snapshot);
        }
      }
    }
  }
}
