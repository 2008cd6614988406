package io.vedette.store.type.table;

import io.vedette.store.keyspace.HashSeed;
import io.vedette.store.keyspace.KeyHash;
import io.vedette.store.keyspace.PackedEntry;
import io.vedette.store.keyspace.SplitBytes;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The hash table of a large collection, keyed by member. Like the keyspace, it uses extendible
 * hashing: a full segment splits in two, and the table is never rehashed as a whole.
 *
 * <p>An entry is one byte array, which is stored without copying and is replaced rather than
 * modified. {@link #copy} therefore shares everything by copy-on-write: a segment or directory from
 * an older epoch than the table's is cloned before it changes.
 *
 * <p>Confined to one thread. A copy may be read on that thread at any later time.
 */
public final class MemberTable {
  /** The combined size at which buddy segments merge; far below the split threshold. */
  private static final int MERGE_BELOW = MemberSegment.MAX_SLOTS / 4;

  /** The target mean of entries per segment, low enough that few segments split. */
  private static final long TARGET_SEGMENT_ENTRIES = 380;

  private static final int MAX_INITIAL_DEPTH = 20;
  private static final int OBJECT_BYTES = 96;

  /** The number of random draws that cost more than scanning one segment. */
  private static final int SLOW_DRAWS = 4;

  private final MemberLayout layout;
  private final long seed;

  /** Maps hash prefixes to segments. Its length is 2^({@code 64 - shift}), at least 2. */
  private MemberSegment[] directory;

  private int shift;
  private int epoch;
  private int directoryEpoch;
  private int size;
  private int segments;
  private long entryBytes;
  private long segmentBytes;

  /** Null unless an entry has an attachment. */
  private Attachments attachments;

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
    this.layout = layout;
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
    directory = new MemberSegment[1 << 64 - shift];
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
    entryBytes = shared.entryBytes;
    segmentBytes = shared.segmentBytes;
    attachments = shared.attachments;
  }

  public MemberLayout layout() {
    return layout;
  }

  public int size() {
    return size;
  }

  /** Estimate of the heap that table and entries occupy. */
  public long memoryBytes() {
    long attachedBytes = attachments == null ? 0 : attachments.memoryBytes();
    return OBJECT_BYTES + entryBytes + segmentBytes + 8L * directory.length + attachedBytes;
  }

  long hash(byte[] entry) {
    return KeyHash.hash(seed, entry, layout.memberOffset(entry), layout.memberLength(entry));
  }

  // ---- access

  /** The entry of a member, or null; read-only. */
  public byte[] get(byte[] member, int offset, int length) {
    long hash = KeyHash.hash(seed, member, offset, length);
    MemberSegment segment = segmentOf(hash);
    int slot = segment.find(hash, layout, member, offset, length);
    return slot < 0 ? null : segment.slots[slot];
  }

  /**
   * Like {@link #get}, but remembers the slot for an immediately following {@link #putLocated} or
   * {@link #removeLocated}.
   */
  public byte[] locate(byte[] member, int offset, int length) {
    locatedHash = KeyHash.hash(seed, member, offset, length);
    locatedSegment = segmentOf(locatedHash);
    locatedSlot = locatedSegment.find(locatedHash, layout, member, offset, length);
    return locatedSlot < 0 ? null : locatedSegment.slots[locatedSlot];
  }

  /** Puts an entry of the member that was {@linkplain #locate located} last. */
  public void putLocated(byte[] entry) {
    MemberSegment segment = own(locatedSegment);
    locatedSegment = null;
    entryBytes += PackedEntry.arrayBytes(entry.length);
    if (locatedSlot >= 0) {
      forget(segment.slots[locatedSlot]);
      segment.slots[locatedSlot] = entry;
      return;
    }
    while (segment.isFull()) {
      if (segment.capacity() < MemberSegment.MAX_SLOTS) {
        resize(segment, 2 * segment.capacity());
      } else {
        split(segment);
        segment = segmentOf(locatedHash);
      }
    }
    segment.add(locatedHash, entry);
    size++;
  }

  /**
   * Like {@link #putLocated(byte[])}, with content that is too large for the entry's array.
   *
   * @param attachment stays with the entry until it is replaced or removed; may be null
   */
  public void putLocated(byte[] entry, SplitBytes attachment) {
    putLocated(entry);
    if (attachment != null) {
      ownAttachments().add(entry, attachment);
    }
  }

  /** Returns the attachment of an entry in this table, or null; read-only. */
  public SplitBytes attachment(byte[] entry) {
    return attachments == null ? null : attachments.get(entry);
  }

  /** Stops counting an entry that leaves the table, and removes its attachment. */
  private void forget(byte[] entry) {
    entryBytes -= PackedEntry.arrayBytes(entry.length);
    if (attachment(entry) != null) {
      ownAttachments().remove(entry);
      attachments = attachments.isEmpty() ? null : attachments;
    }
  }

  private Attachments ownAttachments() {
    if (attachments == null) {
      attachments = new Attachments(epoch);
    } else if (attachments.epoch != epoch) {
      attachments = attachments.copy(epoch);
    }
    return attachments;
  }

  /** Removes the entry that the last {@link #locate} found. */
  public void removeLocated() {
    MemberSegment segment = own(locatedSegment);
    locatedSegment = null;
    forget(segment.slots[locatedSlot]);
    segment.removeAt(locatedSlot);
    size--;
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
    long places = (long) directory.length * MemberSegment.MAX_SLOTS;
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
      byte[] entry = segment.slots[random.nextInt(segment.capacity())];
      if (entry != null) {
        return entry;
      }
    }
  }

  /** Returns the entry at this index in iteration order. */
  private byte[] ranked(int rank) {
    MemberSegment segment = directory[0];
    int before = rank;
    while (before >= segment.count) {
      before -= segment.count;
      segment = after(segment);
    }
    return segment.ranked(before);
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
    return new MemberWalk(directory, shift);
  }

  /** Returns a copy-on-write copy in constant time. */
  public MemberTable copy() {
    epoch++;
    return new MemberTable(this);
  }

  // ---- structure

  MemberSegment segmentOf(long hash) {
    return directory[(int) (hash >>> shift)];
  }

  /** The segment after this one in the order of prefixes; null after the last. */
  MemberSegment after(MemberSegment segment) {
    int next = (int) (segment.prefix >>> shift) + span(segment, shift);
    return next < directory.length ? directory[next] : null;
  }

  static int span(MemberSegment segment, int shift) {
    return 1 << 64 - shift - segment.depth;
  }

  /** Returns the segment for writing, cloning it first if a copy shares it. */
  private MemberSegment own(MemberSegment segment) {
    if (segment.epoch == epoch) {
      return segment;
    }
    MemberSegment mine = segment.copy(epoch);
    link(mine);
    return mine;
  }

  private void link(MemberSegment segment) {
    if (directoryEpoch != epoch) {
      directory = directory.clone();
      directoryEpoch = epoch;
    }
    int from = (int) (segment.prefix >>> shift);
    int until = from + span(segment, shift);
    for (int i = from; i < until; i++) {
      directory[i] = segment;
    }
  }

  private void adopt(MemberSegment segment) {
    link(segment);
    segments++;
    segmentBytes += MemberSegment.heapBytes(segment.capacity());
  }

  private void drop(MemberSegment segment) {
    segments--;
    segmentBytes -= MemberSegment.heapBytes(segment.capacity());
  }

  private void resize(MemberSegment segment, int capacity) {
    segmentBytes += MemberSegment.heapBytes(capacity) - MemberSegment.heapBytes(segment.capacity());
    segment.resize(capacity);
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
    MemberSegment[] doubled = new MemberSegment[Math.multiplyExact(directory.length, 2)];
    for (int i = 0; i < directory.length; i++) {
      doubled[2 * i] = directory[i];
      doubled[2 * i + 1] = directory[i];
    }
    directory = doubled;
    directoryEpoch = epoch;
    shift--;
  }

  int segmentCount() {
    return segments;
  }
}
