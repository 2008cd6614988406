package io.vedette.store.type.table;

import io.vedette.store.keyspace.layout.HashSeed;
import io.vedette.store.keyspace.layout.KeyHash;
import io.vedette.store.keyspace.layout.SplitArray;
import io.vedette.store.keyspace.layout.SplitBytes;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The hash table of a large collection, keyed by member. Like the keyspace, it uses extendible
 * hashing: a full segment splits in two, and the table is never rehashed as a whole.
 *
 * <p>An entry is one byte array, which is stored without copying and is replaced rather than
 * modified. Only a large table {@linkplain #withSlabs with slabs} copies its short entries.
 *
 * <p>{@link #copy} shares everything by copy-on-write: a segment, slab or directory from an older
 * epoch than the table's is cloned before it changes.
 *
 * <p>Confined to one thread. A copy may be read on that thread at any later time.
 */
public final class MemberTable {
  /** The combined size at which buddy segments merge; far below the split threshold. */
  private static final int MERGE_BELOW = MemberSegment.MAX_SLOTS / 4;

  /** The target mean of entries per segment, low enough that few segments split. */
  private static final long TARGET_SEGMENT_ENTRIES = 380;

  private static final int MAX_INITIAL_DEPTH = 20;
  private static final int OBJECT_BYTES = 144 + SplitArray.OBJECT_BYTES;

  /** The number of random draws that cost more than scanning one segment. */
  private static final int SLOW_DRAWS = 4;

  private final MemberLayout layout;
  private final long seed;
  public final MemberStorage storage;

  /** Maps hash prefixes to segments. Its length is 2^({@code 64 - shift}), at least 2. */
  private SplitArray<MemberSegment> directory;

  private int shift;
  private int epoch;
  private int directoryEpoch;
  private int size;
  private int segments;

  private long segmentBytes;

  /** What {@link #locate} found, for {@link #putLocated} and {@link #removeLocated}. */
  private long locatedHash;

  private MemberSegment locatedSegment;
  private int locatedSlot;

  public MemberTable(MemberLayout layout) {
    this(layout, 0);
  }

  /**
   * @param expected the number of entries for which the table is presized
   */
  public MemberTable(MemberLayout layout, long expected) {
    this(layout, expected, false);
  }

  /**
   * Creates a table that may copy entries into and out of {@link MemberSlabs}. The caller must not
   * rely on the identity of an entry's array, unless the entry has an attachment.
   */
  public static MemberTable withSlabs(MemberLayout layout, long expected) {
    return new MemberTable(layout, expected, true);
  }

  private MemberTable(MemberLayout layout, long expected, boolean allowsSlabs) {
    this.layout = layout;
    this.storage = new MemberStorage(this, allowsSlabs);
    this.seed = HashSeed.current();
    int depth = 0;
    while (depth < MAX_INITIAL_DEPTH && (TARGET_SEGMENT_ENTRIES << depth) < expected) {
      depth++;
    }
    int capacity = MemberSegment.MIN_SLOTS;
    while (capacity < MemberSegment.MAX_SLOTS && capacity - capacity / 8 <= expected) {
      capacity *= 2;
    }
    shift = 64 - Math.max(1, depth);
    directory = new SplitArray<>(1 << 64 - shift);
    for (int i = 0; i < 1 << depth; i++) {
      adopt(new MemberSegment(depth, depth == 0 ? 0 : (long) i << 64 - depth, epoch, capacity));
    }
  }

  private MemberTable(MemberTable shared) {
    layout = shared.layout;
    seed = shared.seed;
    directory = shared.directory;
    shift = shared.shift;
    epoch = shared.epoch;
    directoryEpoch = shared.directoryEpoch;
    size = shared.size;
    segments = shared.segments;
    segmentBytes = shared.segmentBytes;
    storage = new MemberStorage(this, shared.storage);
  }

  MemberLayout layout() {
    return layout;
  }

  public int size() {
    return size;
  }

  /** Estimate of the heap that table and entries occupy. */
  public long memoryBytes() {
    return OBJECT_BYTES + storage.memoryBytes() + segmentBytes + 8L * directory.length();
  }

  /** Returns a running total of the bytes in slabs that writes have cloned. */
  public long clonedBytes() {
    return storage.clonedBytes();
  }

  long hash(byte[] entry) {
    return KeyHash.hash(seed, entry, layout.memberOffset(entry), layout.memberLength(entry));
  }

  long hash(int address) {
    byte[] chunk = storage.slabs.chunk(address);
    int from = storage.slabs.offset(address);
    int length = layout.memberLength(chunk, from, MemberSlabs.length(address));
    return KeyHash.hash(seed, chunk, layout.memberOffset(chunk, from), length);
  }

  void onSegmentResized(long addedBytes) {
    segmentBytes += addedBytes;
  }

  int epoch() {
    return epoch;
  }

  byte[] entry(MemberSegment segment, int slot) {
    return segment.entry(slot, storage.slabs);
  }

  // ---- access

  /** The entry of a member, or null; read-only. */
  public byte[] get(byte[] member, int offset, int length) {
    long hash = KeyHash.hash(seed, member, offset, length);
    MemberSegment segment = segmentOf(hash);
    int slot = segment.find(hash, layout, storage.slabs, member, offset, length);
    return slot < 0 ? null : entry(segment, slot);
  }

  public boolean contains(byte[] member, int offset, int length) {
    long hash = KeyHash.hash(seed, member, offset, length);
    return segmentOf(hash).find(hash, layout, storage.slabs, member, offset, length) >= 0;
  }

  /**
   * Like {@link #contains}, but remembers the slot for an immediately following {@link #putLocated}
   * or {@link #removeLocated}.
   */
  public boolean tryLocate(byte[] member, int offset, int length) {
    locatedHash = KeyHash.hash(seed, member, offset, length);
    locatedSegment = segmentOf(locatedHash);
    locatedSlot = locatedSegment.find(locatedHash, layout, storage.slabs, member, offset, length);
    return locatedSlot >= 0;
  }

  /** Like {@link #tryLocate}, but returns the entry, or null; read-only. */
  public byte[] locate(byte[] member, int offset, int length) {
    return tryLocate(member, offset, length) ? entry(locatedSegment, locatedSlot) : null;
  }

  /** Returns the score of a sorted set's member, or NaN. */
  public double score(byte[] member, int offset, int length) {
    long hash = KeyHash.hash(seed, member, offset, length);
    MemberSegment segment = segmentOf(hash);
    int slot = segment.find(hash, layout, storage.slabs, member, offset, length);
    return storage.score(segment, slot);
  }

  /** Like {@link #tryLocate}, but returns the {@link #score}. */
  public double locateScore(byte[] member, int offset, int length) {
    tryLocate(member, offset, length);
    return storage.score(locatedSegment, locatedSlot);
  }

  /**
   * Puts the located member and its score into a slab, and returns the address. If the result is
   * {@link MemberStorage#NO_ADDRESS}, the caller must put an array instead.
   */
  public int tryPutLocatedInSlab(double score, byte[] member, int offset, int length) {
    makeRoomForLocated();
    int entryLength = layout.entryLength(length, 0);
    if (!storage.belongsInSlab(locatedSegment, entryLength)) {
      return MemberStorage.NO_ADDRESS;
    }
    int address = storage.addressFor(locatedSegment, locatedSlot, entryLength);
    byte[] chunk = storage.slabs.ownChunk(address);
    MemberLayout.writeScored(chunk, storage.offset(address), score, member, offset, length);
    storeLocated(null, address);
    return address;
  }

  /** Puts an entry of the member that was {@linkplain #locate located} last. */
  public void putLocated(byte[] entry) {
    putLocated(entry, null);
  }

  /**
   * Like {@link #putLocated(byte[])}, with content that is too large for the entry's array.
   *
   * @param attachment stays with the entry until it is replaced or removed; may be null
   */
  public void putLocated(byte[] entry, SplitBytes attachment) {
    makeRoomForLocated();
    if (attachment == null && storage.belongsInSlab(locatedSegment, entry.length)) {
      int address = storage.addressFor(locatedSegment, locatedSlot, entry.length);
      System.arraycopy(
          entry, 0, storage.slabs.ownChunk(address), storage.slabs.offset(address), entry.length);
      storeLocated(null, address);
      return;
    }
    storeLocated(entry, 0);
    if (attachment != null) {
      storage.attach(entry, attachment);
    }
  }

  /**
   * Like {@link #putLocated(byte[])}, but copies the member and its value. An entry that goes into
   * a slab needs no temporary array.
   */
  public void putLocated(
      byte[] member, int offset, int length, byte[] value, int valueOffset, int valueLength) {
    makeRoomForLocated();
    int entryLength = layout.entryLength(length, valueLength);
    boolean isInSlab = storage.belongsInSlab(locatedSegment, entryLength);
    int address = isInSlab ? storage.addressFor(locatedSegment, locatedSlot, entryLength) : 0;
    byte[] into = isInSlab ? storage.slabs.ownChunk(address) : new byte[entryLength];
    int at =
        layout.writeMember(
            into, isInSlab ? storage.slabs.offset(address) : 0, member, offset, length);
    System.arraycopy(value, valueOffset, into, at, valueLength);
    storeLocated(isInSlab ? null : into, address);
  }

  /** Makes the located segment writable, with a free slot if the member is new. */
  private void makeRoomForLocated() {
    while (locatedSlot < 0 && locatedSegment.isFull()) {
      if (locatedSegment.capacity() < MemberSegment.MAX_SLOTS) {
        resize(locatedSegment, 2 * locatedSegment.capacity());
      } else {
        split(locatedSegment);
      }
      locatedSegment = segmentOf(locatedHash);
    }
    locatedSegment = own(locatedSegment);
  }

  /** Puts an array into the located member's slot, or an address if the array is null. */
  private void storeLocated(byte[] array, int address) {
    MemberSegment segment = locatedSegment;
    locatedSegment = null;
    char tag = MemberSegment.tag(locatedHash);
    if (locatedSlot < 0) {
      int slot = segment.freeSlot(tag);
      storage.set(segment, slot, array, address);
      segment.occupy(slot, tag);
      size++;
      return;
    }
    byte[] oldArray = segment.array(locatedSlot);
    int oldAddress = oldArray == null ? segment.address(locatedSlot) : 0;
    if (array != null || oldArray != null || address != oldAddress) {
      storage.set(segment, locatedSlot, array, address);
      storage.release(oldArray, oldAddress);
    }
  }

  /** Returns the attachment of an entry in this table, or null; read-only. */
  public SplitBytes attachment(byte[] entry) {
    return storage.attachment(entry);
  }

  /** Removes the entry that the last {@link #locate} found. */
  public void removeLocated() {
    MemberSegment segment = own(locatedSegment);
    locatedSegment = null;
    byte[] array = segment.array(locatedSlot);
    int address = array == null ? segment.address(locatedSlot) : 0;
    segment.removeAt(locatedSlot);
    size--;
    storage.release(array, address);
    if (segment.depth > 0) {
      mergeIfSparse(segment);
    } else if (segment.count <= segment.capacity() / 8
        && segment.capacity() > MemberSegment.MIN_SLOTS) {
      resize(segment, segment.capacity() / 2);
    }
  }

  /** Adds or replaces a member's entry; returns the previous entry, or null. */
  public byte[] put(byte[] entry) {
    byte[] old = locate(entry, layout.memberOffset(entry), layout.memberLength(entry));
    putLocated(entry);
    return old;
  }

  /** Removes and returns a member's entry; null if there is none. */
  public byte[] remove(byte[] member, int offset, int length) {
    byte[] old = locate(member, offset, length);
    if (old != null) {
      removeLocated();
    }
    return old;
  }

  /** Returns a uniformly random entry. The table must not be empty. */
  public byte[] random(RandomGenerator random) {
    // Pick by index if the table is sparse. It keeps its directory when it shrinks, so nearly all
    // random draws would hit empty slots.
    long places = (long) directory.length() * MemberSegment.MAX_SLOTS;
    if (places > (long) size * (SLOW_DRAWS + segments)) {
      return ranked(random.nextInt(size));
    }
    while (true) {
      MemberSegment segment = segmentOf(random.nextLong());
      // A segment is drawn in proportion to its share of the hash space.
      int weightBits = 64 - shift - segment.depth;
      if (weightBits > 0 && random.nextLong() >>> 1 >>> 63 - weightBits != 0) {
        continue;
      }
      int slot = random.nextInt(segment.capacity());
      if (segment.isUsed(slot)) {
        return entry(segment, slot);
      }
    }
  }

  /** Returns the entry at this index in iteration order. */
  private byte[] ranked(int rank) {
    MemberSegment segment = directory.get(0);
    int before = rank;
    while (before >= segment.count) {
      before -= segment.count;
      segment = after(segment);
    }
    return entry(segment, segment.slotOfRank(before));
  }

  /**
   * Visits some entries after the cursor; guarantees as Redis's SCAN: whatever is in the table from
   * the start to the end of a full scan is visited at least once.
   *
   * @param cursor 0 to begin, else what the last call returned
   * @param count about how many entries to visit
   * @param visitor must not change the table
   * @return the next cursor, 0 at the end; never negative
   */
  public long scan(long cursor, long count, Consumer<byte[]> visitor) {
    return MemberScan.scan(this, cursor, count, visitor);
  }

  /** Visits every entry; the visitor must not change the table. */
  public void forEach(Consumer<byte[]> visitor) {
    MemberWalk walk = walk();
    for (byte[] entry = walk.next(); entry != null; entry = walk.next()) {
      visitor.accept(entry);
    }
  }

  /** Returns an iterator that is invalid once the table changes. */
  public MemberWalk walk() {
    return new MemberWalk(directory, shift, storage.slabs);
  }

  /** Returns a copy-on-write copy in constant time. */
  public MemberTable copy() {
    epoch++;
    return new MemberTable(this);
  }

  // ---- structure

  MemberSegment segmentOf(long hash) {
    return directory.get((int) (hash >>> shift));
  }

  /** The segment after this one in the order of prefixes; null after the last. */
  MemberSegment after(MemberSegment segment) {
    int next = (int) (segment.prefix >>> shift) + span(segment, shift);
    return next < directory.length() ? directory.get(next) : null;
  }

  static int span(MemberSegment segment, int shift) {
    return 1 << 64 - shift - segment.depth;
  }

  /** Returns the segment for writing, cloning it first if a copy shares it. */
  MemberSegment own(MemberSegment segment) {
    if (segment.epoch == epoch) {
      return segment;
    }
    MemberSegment mine = segment.copy(epoch);
    link(mine);
    return mine;
  }

  private void link(MemberSegment segment) {
    if (directoryEpoch != epoch) {
      directory = directory.copyOnWrite();
      directoryEpoch = epoch;
    }
    int from = (int) (segment.prefix >>> shift);
    int until = from + span(segment, shift);
    for (int i = from; i < until; i++) {
      directory.set(i, segment);
    }
  }

  private void adopt(MemberSegment segment) {
    link(segment);
    segments++;
    segmentBytes += segment.heapBytes();
  }

  private void drop(MemberSegment segment) {
    segments--;
    segmentBytes -= segment.heapBytes();
  }

  private void resize(MemberSegment segment, int capacity) {
    MemberSegment resized = new MemberSegment(segment.depth, segment.prefix, epoch, capacity);
    resized.addAll(segment);
    adopt(resized);
    drop(segment);
  }

  private void split(MemberSegment segment) {
    if (segment.depth == 64 - shift) {
      doubleDirectory();
    }
    int depth = segment.depth + 1;
    long highPrefix = segment.prefix | Long.MIN_VALUE >>> segment.depth;
    int slots = MemberSegment.MAX_SLOTS;
    MemberSegment low = new MemberSegment(depth, segment.prefix, epoch, slots);
    MemberSegment high = new MemberSegment(depth, highPrefix, epoch, slots);
    segment.splitInto(low, high, this);
    drop(segment);
    adopt(low);
    adopt(high);
    storage.onSplit(low);
    storage.onSplit(high);
  }

  private void mergeIfSparse(MemberSegment segment) {
    if (segment.count > MERGE_BELOW) {
      return;
    }
    long buddyBit = Long.MIN_VALUE >>> segment.depth - 1;
    MemberSegment buddy = segmentOf(segment.prefix ^ buddyBit);
    if (buddy.depth != segment.depth || buddy.count + segment.count > MERGE_BELOW) {
      return;
    }
    long prefix = segment.prefix & ~buddyBit;
    MemberSegment merged =
        new MemberSegment(segment.depth - 1, prefix, epoch, MemberSegment.MAX_SLOTS);
    merged.addAll(segment);
    merged.addAll(buddy);
    drop(segment);
    drop(buddy);
    adopt(merged);
  }

  private void doubleDirectory() {
    SplitArray<MemberSegment> doubled = new SplitArray<>(Math.multiplyExact(directory.length(), 2));
    for (int i = 0; i < directory.length(); i++) {
      doubled.set(2 * i, directory.get(i));
      doubled.set(2 * i + 1, directory.get(i));
    }
    directory = doubled;
    directoryEpoch = epoch;
    shift--;
  }

  int segmentCount() {
    return segments;
  }
}
