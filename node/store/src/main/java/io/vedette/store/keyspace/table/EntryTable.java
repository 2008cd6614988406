package io.vedette.store.keyspace.table;

import io.vedette.store.keyspace.layout.KeyHash;
import io.vedette.store.keyspace.layout.SplitArray;
import io.vedette.store.keyspace.value.PartlyExpiring;
import java.util.function.Consumer;

/**
 * The hash table of one database. It uses extendible hashing on the leading bits of a seeded 64-bit
 * hash.
 *
 * <p>A directory of 2^n references maps the first n bits of a hash to a {@link Segment}. A full
 * segment splits in two, which moves at most {@link Segment#MAX_ENTRIES} entries. Only the
 * directory ever doubles; the table is never rehashed as a whole. Two buddy segments that are
 * nearly empty are merged.
 */
public final class EntryTable {

  /** The combined size at which buddy segments merge; far below the split threshold. */
  static final int MERGE_BELOW = Segment.MAX_ENTRIES / 4;

  /** The target mean of entries per segment, low enough that few segments split. */
  private static final long TARGET_SEGMENT_ENTRIES = 380;

  private static final int MAX_INITIAL_DEPTH = 24;

  /**
   * The base for the sum of expiry times (November 2023). Each time is added relative to it and
   * clamped, so that the sum stays exact.
   */
  private static final long EXPIRY_BASE_MS = 1_700_000_000_000L;

  private static final long EXPIRY_CLAMP_MS = 1L << 40;

  public final long seed;
  public final OffHeapStrings strings = new OffHeapStrings(this);
  public final SlabAllocator slabs = new SlabAllocator(this::onMoved, strings);

  /** Maps hash prefixes to segments. Its length is 2^({@code 64 - shift}), at least 2. */
  private SplitArray<Segment> directory;

  /** Arrays that splits reuse, so that a growing table leaves no garbage between its chunks. */
  private long[] spareSlots;

  private long[] splitHashes;

  private int shift;
  private int segments;
  private long size;
  private long expiring;
  private long expirySum;

  /** The number of entries whose values have expiring fields. */
  private long partlyExpiring;

  private long entryBytes;

  /** Counts the keys in migrating slots; null if no slots are migrating. */
  private SlotCount moving;

  private boolean isReleased;

  /** The snapshot that still reads this table; null if none. */
  private TableSnapshot snapshot;

  private int snapshotDatabase;

  /** The latest snapshot's number, which marks new and already visited segments. */
  private long snapshotNumber;

  public EntryTable(long seed) {
    this(0, seed);
  }

  /** A table of 2^{@code depth} segments. */
  private EntryTable(int depth, long seed) {
    this.seed = seed;
    shift = 64 - Math.max(1, depth);
    segments = 1 << depth;
    directory = new SplitArray<>(1 << 64 - shift);
    for (int i = 0; i < segments; i++) {
      link(new Segment(slabs, depth, depth == 0 ? 0 : (long) i << 64 - depth, 0));
    }
  }

  /** Creates a table that holds this many entries with few or no splits. */
  public static EntryTable withCapacity(long entries, long seed) {
    int depth = 0;
    while (depth < MAX_INITIAL_DEPTH && (TARGET_SEGMENT_ENTRIES << depth) < entries) {
      depth++;
    }
    return new EntryTable(depth, seed);
  }

  public long hash(byte[] key, int offset, int length) {
    return KeyHash.hash(seed, key, offset, length);
  }

  /** See {@code Database.prefetchSlot}. */
  public int prefetchSlot(long hash) {
    return segmentOf(hash).tagAt((int) hash & Segment.MASK);
  }

  /** See {@code Database.touchEntry}. */
  public int prefetchEntry(long hash) {
    Segment segment = segmentOf(hash);
    int slot = segment.nextTagMatch(hash, -1);
    return slot >= 0 ? segment.prefetch(slot) : 0;
  }

  /** The entry of a key, whatever its expiry, or null. */
  public Object get(byte[] key, int offset, int length) {
    long hash = hash(key, offset, length);
    Segment segment = segmentOf(hash);
    int slot = segment.find(hash, key, offset, length);
    return slot < 0 ? null : segment.entry(slot);
  }

  private void onMoved(EntrySlab slab, long from, long to) {
    long hash = PackedEntry.hash(seed, slab.chunk(to), slab.offset(to));
    segmentOf(hash).onMoved(hash, slab, from, to);
  }

  public Segment segmentOf(long hash) {
    return directory.get((int) (hash >>> shift));
  }

  public long size() {
    return size;
  }

  public long expiring() {
    return expiring;
  }

  /** Whether any key or field in this table has an expiry. */
  public boolean hasExpiring() {
    return expiring > 0 || partlyExpiring > 0;
  }

  /** Returns the number of entries whose values have expiring fields. */
  public long partlyExpiring() {
    return partlyExpiring;
  }

  public int segmentCount() {
    return segments;
  }

  /** Sets the counter of migrating keys; null if no slots are migrating. */
  public void moving(SlotCount moving) {
    this.moving = moving;
  }

  /** Returns the counter of migrating keys; null if no slots are migrating. */
  public SlotCount moving() {
    return moving;
  }

  /** Mean time to live of the entries that have an expiry; 0 if there are none. */
  public long averageTtlMs(long nowMs) {
    return expiring == 0 ? 0 : Math.max(0, expirySum / expiring + EXPIRY_BASE_MS - nowMs);
  }

  /** Estimate of the heap that table and entries occupy. */
  public long memoryBytes() {
    return entryBytes + ownBytes();
  }

  /** Like {@link #memoryBytes}, but excludes the entries. */
  public long ownBytes() {
    return segments * Segment.BYTES + 8L * directory.length();
  }

  /** Must be called before the entry in a slot changes, so that a running snapshot can save it. */
  public void beforeChange(Segment segment, int slot) {
    if (segment.snapshotSeen != snapshotNumber) {
      preserve(segment, slot);
    }
  }

  private void preserve(Segment segment, int slot) {
    if (snapshot == null) {
      segment.markAllTaken(snapshotNumber);
    } else if (!segment.isTaken(slot, snapshotNumber)) {
      snapshot.take(snapshotDatabase, segment.entry(slot));
      segment.taken(slot, snapshotNumber);
    }
  }

  /**
   * Passes a segment's remaining entries to the snapshot.
   *
   * @return false if the snapshot stopped before the end of the segment
   */
  public boolean handOver(Segment segment) {
    if (segment.snapshotSeen != snapshotNumber) {
      if (snapshot != null && !snapshot.take(snapshotDatabase, segment, snapshotNumber)) {
        return false;
      }
      segment.markAllTaken(snapshotNumber);
    }
    return true;
  }

  /** Adds an entry whose key is not in the table. */
  public void add(long hash, Object entry) {
    Segment segment = segmentOf(hash);
    while (segment.isFull()) {
      split(segment);
      segment = segmentOf(hash);
    }
    int slot = segment.add(hash, entry);
    if (snapshot != null && segment.snapshotSeen != snapshotNumber) {
      segment.taken(slot, snapshotNumber);
    }
    size++;
    if (moving != null) {
      moving.changed(hash, entry, 1);
    }
    account(entry);
    accountExpiry(Entry.expiresAtMs(entry), 1);
    partlyExpiring += Entry.earliestFieldExpiryMs(entry) < 0 ? 0 : 1;
  }

  /** Puts another entry of the same key into a slot. */
  public void replace(Segment segment, int slot, Object entry) {
    beforeChange(segment, slot);
    Object old = segment.object(slot);
    long oldExpiryMs = segment.expiresAtMs(slot);
    long oldBytes = segment.accountedBytes(slot);
    updateFieldExpiryCounts(segment, slot, Entry.earliestFieldExpiryMs(entry));
    segment.set(slot, entry);
    onExpiryChange(segment, oldExpiryMs, Entry.expiresAtMs(entry));
    entryBytes -= oldBytes;
    account(entry);
    if (old instanceof ObjectEntry before && !before.sharesValue(entry)) {
      // A hash that gains or loses its field expiry times keeps its fields.
      boolean keepsFields =
          entry instanceof ObjectEntry after
              && after.value().type() == before.value().type()
              && after.value() instanceof PartlyExpiring
                  != before.value() instanceof PartlyExpiring;
      reportChange(before, oldBytes, keepsFields ? oldBytes : 0);
      if (keepsFields && snapshot != null) {
        snapshot.onValueConverted(before.value(), ((ObjectEntry) entry).value());
      }
      Entry.end(old);
    }
  }

  /** Overwrites a string whose entry is an object in place; returns whether the value fits. */
  public boolean overwriteString(
      Segment segment, int slot, byte[] value, int at, int bytes, long expiryMs) {
    Object entry = segment.object(slot);
    if (entry == null) {
      return false;
    }
    long oldExpiryMs = Entry.expiresAtMs(entry);
    beforeChange(segment, slot);
    if (!Entry.overwriteString(entry, value, at, bytes, expiryMs)) {
      return false;
    }
    writeBack(entry);
    onExpiryChange(segment, oldExpiryMs, expiryMs);
    return true;
  }

  /** Changes the expiry of a slot's entry, which the caller has looked up for writing. */
  public void setExpiry(Segment segment, int slot, Object entry, long expiresAtMs) {
    long oldExpiryMs = Entry.expiresAtMs(entry);
    if (Entry.overwriteExpiry(entry, expiresAtMs)) {
      segment.set(slot, entry);
      onExpiryChange(segment, oldExpiryMs, expiresAtMs);
    } else {
      byte[] resized = PackedEntry.withExpiry((byte[]) entry, expiresAtMs);
      Entry.setAccessClock(resized, Entry.accessClock(entry));
      replace(segment, slot, resized);
    }
  }

  /** Updates the expiry statistics when an entry's expiry changes. */
  private void onExpiryChange(Segment segment, long fromMs, long toMs) {
    if (fromMs == toMs) {
      return;
    }
    if (fromMs >= 0) {
      segment.expiring--;
      accountExpiry(fromMs, -1);
    }
    if (toMs >= 0) {
      segment.expiryAdded(toMs);
      accountExpiry(toMs, 1);
    }
  }

  /** Updates the counts of values with expiring fields before a slot's entry is replaced. */
  private void updateFieldExpiryCounts(Segment segment, int slot, long newEarliestMs) {
    if (segment.hasExpiringFields(slot)) {
      segment.partlyExpiring--;
      partlyExpiring--;
    }
    if (newEarliestMs >= 0) {
      segment.partlyExpiring++;
      partlyExpiring++;
      segment.noteExpiry(newEarliestMs);
    }
  }

  /** Removes an entry. Returns it if it is an object, and null if it was in a slab. */
  public Object remove(Segment segment, int slot) {
    beforeChange(segment, slot);
    if (moving != null) {
      moving.changed(segment.hash(seed, slot), segment.entry(slot), -1);
    }
    Object object = segment.object(slot);
    onExpiryChange(segment, segment.expiresAtMs(slot), Entry.NO_EXPIRY);
    updateFieldExpiryCounts(segment, slot, Entry.NO_EXPIRY);
    entryBytes -= segment.accountedBytes(slot);
    if (object instanceof ObjectEntry removed) {
      reportChange(removed, removed.accountedBytes, 0);
    }
    segment.removeAt(slot);
    size--;
    mergeIfSparse(segment);
    return object;
  }

  private void reportChange(ObjectEntry entry, long oldBytes, long newBytes) {
    if (snapshot != null) {
      snapshot.onValueChanged(entry.value(), oldBytes, newBytes);
    }
  }

  private void account(Object entry) {
    long bytes = Entry.memoryBytes(entry);
    if (entry instanceof ObjectEntry object) {
      reportChange(object, object.accountedBytes, bytes);
      object.accountedBytes = bytes;
      strings.onStored(object);
    }
    entryBytes += bytes;
  }

  /**
   * Completes a change in place. Stores the copy of an entry that is in a slab; for a value object,
   * updates the memory accounting and the earliest field expiry.
   */
  public void writeBack(Object entry) {
    if (entry instanceof ObjectEntry object) {
      entryBytes -= object.accountedBytes;
      account(object);
      if (partlyExpiring > 0 && object.value() instanceof PartlyExpiring value) {
        segmentOf(Entry.hash(seed, object)).noteExpiry(value.earliestExpiryMs());
      }
    } else if (SlabAllocator.accepts(entry) || OffHeapEntry.accepts(entry)) {
      byte[] packed = (byte[]) entry;
      int offset = PackedEntry.keyOffset(packed);
      int length = PackedEntry.keyLength(packed);
      long hash = hash(packed, offset, length);
      Segment segment = segmentOf(hash);
      int slot = segment.find(hash, packed, offset, length);
      if (slot < 0 || segment.packedLength(slot) != packed.length) {
        throw new IllegalStateException("the key was replaced while its entry was being changed");
      }
      segment.set(slot, packed);
    }
  }

  private void accountExpiry(long expiresAtMs, int sign) {
    if (expiresAtMs >= 0) {
      expiring += sign;
      expirySum += sign * Math.min(expiresAtMs - EXPIRY_BASE_MS, EXPIRY_CLAMP_MS);
    }
  }

  private void split(Segment segment) {
    if (segment.depth == 64 - shift) {
      doubleDirectory();
    }
    if (splitHashes == null) {
      spareSlots = new long[Segment.SLOTS];
      splitHashes = new long[Segment.SLOTS];
    }
    Segment[] halves = segment.split(seed, snapshotNumber, spareSlots, splitHashes);
    spareSlots = segment.words;
    link(halves[0]);
    link(halves[1]);
    segments++;
  }

  private void mergeIfSparse(Segment segment) {
    if (segment.depth == 0 || segment.count > MERGE_BELOW) {
      return;
    }
    long buddyBit = Long.MIN_VALUE >>> segment.depth - 1;
    Segment buddy = segmentOf(segment.prefix ^ buddyBit);
    if (buddy.depth != segment.depth || buddy.count + segment.count > MERGE_BELOW) {
      return;
    }
    boolean isLow = (segment.prefix & buddyBit) == 0;
    Segment low = isLow ? segment : buddy;
    Segment high = isLow ? buddy : segment;
    link(Segment.merge(low, high, seed, snapshotNumber));
    segments--;
  }

  private void doubleDirectory() {
    SplitArray<Segment> doubled = new SplitArray<>(Math.multiplyExact(directory.length(), 2));
    for (int i = 0; i < directory.length(); i++) {
      doubled.set(2 * i, directory.get(i));
      doubled.set(2 * i + 1, directory.get(i));
    }
    directory = doubled;
    shift--;
  }

  private void link(Segment segment) {
    int from = (int) (segment.prefix >>> shift);
    int until = from + span(segment);
    for (int i = from; i < until; i++) {
      directory.set(i, segment);
    }
  }

  private int span(Segment segment) {
    return 1 << 64 - shift - segment.depth;
  }

  /** The segment after this one in the order of prefixes; null after the last. */
  public Segment after(Segment segment) {
    int next = (int) (segment.prefix >>> shift) + span(segment);
    return next < directory.length() ? directory.get(next) : null;
  }

  public Segment first() {
    return directory.get(0);
  }

  /** Visits every entry in the order of prefixes; see {@code Database.forEach}. */
  public void forEach(Consumer<Object> visitor) {
    for (Segment segment = first(); segment != null; segment = after(segment)) {
      for (int slot = 0; slot < Segment.SLOTS; slot++) {
        if (segment.isUsed(slot)) {
          visitor.accept(segment.entryInBuffer(slot));
        }
      }
    }
  }

  /** Returns the number of slots if every directory entry had its own segment. */
  public long places() {
    return (long) directory.length() * Segment.SLOTS;
  }

  /** Returns log2 of the number of directory entries that point to the segment. */
  public int weightBits(Segment segment) {
    return 64 - shift - segment.depth;
  }

  /** Frees the off-heap values of a discarded table, once no snapshot reads it. */
  public void release() {
    isReleased = true;
    if (snapshot != null) {
      snapshot.onFlushed(this);
    } else {
      strings.release();
    }
  }

  public boolean isReleased() {
    return isReleased;
  }

  /** Begins a point-in-time snapshot of this table. */
  public void freeze(TableSnapshot cursor, int database, long number) {
    snapshot = cursor;
    snapshotDatabase = database;
    snapshotNumber = number;
  }

  /** Ends the snapshot, so that writes no longer pass entries to it. */
  public void thaw() {
    snapshot = null;
    if (isReleased) {
      release();
    }
  }
}
