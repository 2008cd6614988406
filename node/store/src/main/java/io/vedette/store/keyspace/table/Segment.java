package io.vedette.store.keyspace.table;

import io.vedette.store.keyspace.value.PartlyExpiring;
import java.util.Arrays;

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
public final class Segment extends EntrySlots {
  public static final int SLOTS = 512;
  public static final int MASK = SLOTS - 1;

  /**
   * A segment splits beyond this many entries. At that load (86%), a miss probes about 26 slots.
   */
  public static final int MAX_ENTRIES = 440;

  /** The accounted size of a segment: its slots, and a margin for the references to objects. */
  public static final long BYTES = 96 + 10L * SLOTS;

  private static final int USED = 0x8000;
  private static final int HOME_BITS = Integer.numberOfTrailingZeros(SLOTS);
  private static final int PREFIX_BITS = 6;
  private static final int PREFIX_MASK = (1 << PREFIX_BITS) - 1;

  /**
   * The number of splits after which the keys are rehashed, because each split uses up one of the
   * hash prefix bits stored in a tag.
   */
  private static final int SPLITS_PER_REHASH = 4;

  /** Number of leading hash bits that all entries here share. */
  final int depth;

  /** The shared hash bits, left-aligned. */
  public final long prefix;

  /** The position in a hash of the lowest prefix bit that the tags hold. */
  private final int tagShift;

  public int count;

  /** Entries with an expiry. */
  public int expiring;

  /** The number of entries whose values have {@linkplain PartlyExpiring expiring fields}. */
  public int partlyExpiring;

  /**
   * No entry or field here expires before this time. After removals it is only a lower bound, until
   * the next expiry visit.
   */
  public long earliestExpiryMs = Long.MAX_VALUE;

  /** The number of the last snapshot that has finished this segment. */
  long snapshotSeen;

  /** A bitmap of the slots that the running snapshot skips: already written, or added later. */
  private long[] taken;

  /** The number of the snapshot to which {@link #taken} applies. */
  private long takenBy;

  Segment(SlabAllocator slabs, int depth, long prefix, long snapshotSeen) {
    this(new long[SLOTS], slabs, depth, prefix, snapshotSeen);
  }

  private Segment(long[] words, SlabAllocator slabs, int depth, long prefix, long snapshotSeen) {
    super(words, slabs);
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
  public int find(long hash, byte[] key, int offset, int length) {
    char tag = tag(hash);
    int slot = (int) hash & MASK;
    for (char found = tagAt(slot); found != 0; found = tagAt(slot)) {
      if (found == tag && hasKey(slot, key, offset, length)) {
        return slot;
      }
      slot = slot + 1 & MASK;
    }
    return -1;
  }

  /** Updates the slot of the entry with this hash after the entry has moved within its slab. */
  void onMoved(long hash, EntrySlab slab, long from, long to) {
    for (int slot = nextTagMatch(hash, -1); slot >= 0; slot = nextTagMatch(hash, slot)) {
      long address = address(slot);
      if (isInSlab(address) && slabs.slab(address) == slab && SlabAllocator.cell(address) == from) {
        setAddress(slot, SlabAllocator.address(to, SlabAllocator.length(address)));
        return;
      }
    }
    throw new IllegalStateException("no slot refers to the moved cell " + from);
  }

  /** Returns the next slot whose tag matches the hash, or -1. Pass -1 to find the first. */
  public int nextTagMatch(long hash, int previous) {
    char tag = tag(hash);
    int slot = previous < 0 ? (int) hash & MASK : previous + 1 & MASK;
    while (isUsed(slot)) {
      if (tagAt(slot) == tag) {
        return slot;
      }
      slot = slot + 1 & MASK;
    }
    return -1;
  }

  /** Returns the entry at this index in iteration order. */
  public Object ranked(int rank) {
    int slot = 0;
    for (int before = rank; before > 0 || !isUsed(slot); slot++) {
      before -= isUsed(slot) ? 1 : 0;
    }
    return entry(slot);
  }

  boolean isFull() {
    return count >= MAX_ENTRIES;
  }

  /** Whether a snapshot that has not finished this segment can skip the slot. */
  public boolean isTaken(int slot, long snapshot) {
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
  public void markTakenBefore(int end, long snapshot) {
    for (int slot = 0; slot < end; slot++) {
      if (isUsed(slot)) {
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
    int slot = insert(tag(hash), store(entry));
    countExpiry(Entry.expiresAtMs(entry), Entry.earliestFieldExpiryMs(entry));
    return slot;
  }

  private int insert(char tag, long address) {
    int slot = home(tag);
    while (isUsed(slot)) {
      slot = slot + 1 & MASK;
    }
    words[slot] = address << TAG_BITS | tag;
    count++;
    return slot;
  }

  private void countExpiry(long expiresAtMs, long fieldExpiryMs) {
    if (expiresAtMs >= 0) {
      expiryAdded(expiresAtMs);
    }
    if (fieldExpiryMs >= 0) {
      partlyExpiring++;
      noteExpiry(fieldExpiryMs);
    }
  }

  /** Whether the entry of a used slot is a hash with expiring fields. */
  public boolean hasExpiringFields(int slot) {
    return partlyExpiring > 0 && earliestFieldExpiryMs(slot) >= 0;
  }

  /** Lowers the bound for the earliest expiry if necessary. */
  public void noteExpiry(long atMs) {
    earliestExpiryMs = Math.min(earliestExpiryMs, atMs);
  }

  void expiryAdded(long expiresAtMs) {
    expiring++;
    noteExpiry(expiresAtMs);
  }

  /** Empties a slot and closes the gap by shifting later entries backward. */
  void removeAt(int slot) {
    long address = address(slot);
    count--;
    int hole = slot;
    int next = slot + 1 & MASK;
    for (char tag = tagAt(next); tag != 0; tag = tagAt(next)) {
      boolean homeIsAtOrBeforeHole = (next - home(tag) & MASK) >= (next - hole & MASK);
      if (homeIsAtOrBeforeHole) {
        words[hole] = words[next];
        if (taken != null) {
          moveTaken(next, hole);
        }
        hole = next;
      }
      next = next + 1 & MASK;
    }
    words[hole] = 0;
    if (taken != null) {
      taken[hole >> 6] &= ~(1L << hole);
    }
    release(address);
  }

  /**
   * Splits this segment in two by the next hash bit. This segment is unchanged.
   *
   * @param snapshot the number of the latest snapshot, whose progress the halves inherit
   * @param spare an unused array that becomes the slots of the low half
   * @param hashes a scratch array with an element for each slot
   */
  Segment[] split(long seed, long snapshot, long[] spare, long[] hashes) {
    long next = Long.MIN_VALUE >>> depth;
    Arrays.fill(spare, 0);
    Segment low = new Segment(spare, slabs, depth + 1, prefix, snapshotSeen);
    Segment high = new Segment(slabs, depth + 1, prefix | next, snapshotSeen);
    // Compute the hashes in a separate loop, so that the cache misses for the entries overlap.
    boolean rehashes = low.tagShift != tagShift;
    for (int i = 0; i < SLOTS; i++) {
      if (isUsed(i)) {
        hashes[i] = rehashes ? hash(seed, i) : knownHashBits(tagAt(i));
      }
    }
    for (int i = 0; i < SLOTS; i++) {
      if (isUsed(i)) {
        Segment half = (hashes[i] & next) == 0 ? low : high;
        int slot = half.moveFrom(this, i, hashes[i]);
        if (isTaken(i, snapshot)) {
          half.taken(slot, snapshot);
        }
      }
    }
    return new Segment[] {low, high};
  }

  /** Adds the entry of another segment's slot, without copying it. Returns its new slot. */
  private int moveFrom(Segment source, int from, long hash) {
    int slot = insert(tag(hash), adopt(source, source.address(from)));
    if (source.expiring > 0 || source.partlyExpiring > 0) {
      countExpiry(expiresAtMs(slot), earliestFieldExpiryMs(slot));
    }
    return slot;
  }

  /**
   * Merges two buddy segments, whose entries must fit into one.
   *
   * @param snapshot the number of the latest snapshot, whose progress the result inherits
   */
  static Segment merge(Segment low, Segment high, long seed, long snapshot) {
    long seen = Math.min(low.snapshotSeen, high.snapshotSeen);
    Segment merged = new Segment(low.slabs, low.depth - 1, low.prefix, seen);
    merged.addAll(low, seed, snapshot);
    merged.addAll(high, seed, snapshot);
    return merged;
  }

  private void addAll(Segment half, long seed, long snapshot) {
    boolean done = half.snapshotSeen == snapshot && snapshotSeen != snapshot;
    for (int i = 0; i < SLOTS; i++) {
      if (half.isUsed(i)) {
        int slot = moveFrom(half, i, half.hash(seed, i));
        if (done || half.isTaken(i, snapshot)) {
          taken(slot, snapshot);
        }
      }
    }
  }
}
