package io.vedette.store.type.table;

import io.vedette.store.keyspace.layout.HeapLayout;
import io.vedette.store.keyspace.layout.SplitBytes;
import java.util.function.IntConsumer;

/**
 * Decides where the entries of one {@link MemberTable} are stored: in arrays, in {@link
 * MemberSlabs} or with {@link Attachments}. It also counts their memory.
 */
public final class MemberStorage {
  /** Stands for the address of an entry that is an array. */
  public static final int NO_ADDRESS = -1;

  /**
   * The segment depth from which entries are stored in slabs: about 7,000 entries. In a smaller
   * table, partly empty chunks can cost more than slabs save.
   */
  private static final int MIN_SLAB_DEPTH = 5;

  private final MemberTable table;
  private final boolean allowsSlabs;

  /** Null until the table is large enough. */
  MemberSlabs slabs;

  /** Null unless an entry has an attachment. */
  private Attachments attachments;

  /** The size of the entries that are arrays. */
  private long arrayBytes;

  /** Null unless an index beside the table keeps addresses. */
  private IntConsumer moveListener;

  MemberStorage(MemberTable table, boolean allowsSlabs) {
    this.table = table;
    this.allowsSlabs = allowsSlabs;
  }

  /** Creates the storage of a copy of a table. */
  MemberStorage(MemberTable table, MemberStorage shared) {
    this(table, shared.allowsSlabs);
    slabs = shared.slabs;
    attachments = shared.attachments;
    arrayBytes = shared.arrayBytes;
  }

  /**
   * Sets the listener that gets the new address of each entry that moves into or within a slab. The
   * old address is readable during the call. A copy of the table has no listener.
   */
  public void setMoveListener(IntConsumer listener) {
    moveListener = listener;
  }

  private void reportMove(int address) {
    if (moveListener != null) {
      moveListener.accept(address);
    }
  }

  /** Returns the array that holds an entry; read-only, and valid until the next change. */
  public byte[] chunk(int address) {
    return slabs.chunk(address);
  }

  /** Returns the position of an entry in its chunk. */
  public int offset(int address) {
    return slabs.offset(address);
  }

  public static int length(int address) {
    return MemberSlabs.length(address);
  }

  /** Returns a copy of an entry. */
  public byte[] read(int address) {
    return slabs.read(address);
  }

  /** Returns the score of a slot's entry, or NaN if the slot is negative. */
  double score(MemberSegment segment, int slot) {
    if (slot < 0) {
      return Double.NaN;
    }
    byte[] array = segment.array(slot);
    return array != null
        ? MemberLayout.score(array, 0)
        : MemberLayout.score(chunk(segment.address(slot)), offset(segment.address(slot)));
  }

  long memoryBytes() {
    return arrayBytes
        + (slabs == null ? 0 : slabs.memoryBytes())
        + (attachments == null ? 0 : attachments.memoryBytes());
  }

  long clonedBytes() {
    return slabs == null ? 0 : slabs.clonedBytes();
  }

  SplitBytes attachment(byte[] entry) {
    return attachments == null ? null : attachments.get(entry);
  }

  void attach(byte[] entry, SplitBytes attachment) {
    ownAttachments().add(entry, attachment);
  }

  private Attachments ownAttachments() {
    if (attachments == null) {
      attachments = new Attachments(table.epoch());
    } else if (attachments.epoch != table.epoch()) {
      attachments = attachments.copy(table.epoch());
    }
    return attachments;
  }

  private MemberSlabs ownSlabs() {
    if (slabs == null) {
      slabs = new MemberSlabs(table.epoch());
    } else if (slabs.epoch != table.epoch()) {
      slabs = slabs.copy(table.epoch());
    }
    return slabs;
  }

  boolean belongsInSlab(MemberSegment segment, int entryLength) {
    return allowsSlabs && segment.depth >= MIN_SLAB_DEPTH && ownSlabs().hasRoomFor(entryLength);
  }

  /** Returns the slot's own cell if it has this length, and otherwise a new cell. */
  int addressFor(MemberSegment segment, int slot, int length) {
    boolean fitsInPlace =
        slot >= 0
            && segment.array(slot) == null
            && MemberSlabs.length(segment.address(slot)) == length;
    return fitsInPlace ? segment.address(slot) : slabs.allocate(length);
  }

  /** Puts an array into a slot, or an address if the array is null. */
  void set(MemberSegment segment, int slot, byte[] array, int address) {
    long before = segment.heapBytes();
    if (array != null) {
      segment.setArray(slot, array);
      arrayBytes += HeapLayout.arrayBytes(array.length);
    } else {
      segment.setAddress(slot, address);
    }
    table.onSegmentResized(segment.heapBytes() - before);
  }

  /** Frees an entry that has left its slot: an array, or an address if the array is null. */
  void release(byte[] array, int address) {
    if (array == null) {
      releaseCell(address);
      return;
    }
    arrayBytes -= HeapLayout.arrayBytes(array.length);
    if (attachment(array) != null) {
      ownAttachments().remove(array);
      attachments = attachments.isEmpty() ? null : attachments;
    }
  }

  /** Frees a cell. The slab's last entry moves into it, so that the slab stays dense. */
  private void releaseCell(int address) {
    int last = ownSlabs().last(address);
    if (last != address) {
      long hash = table.hash(last);
      MemberSegment segment = table.own(table.segmentOf(hash));
      slabs.copyLastTo(address);
      int slot = segment.findAddress(hash, last);
      // A write that ran out of memory can leave a cell without a slot.
      if (slot >= 0) {
        segment.setAddress(slot, address);
        reportMove(address);
      }
    }
    slabs.releaseLast(MemberSlabs.length(address));
  }

  /** Moves the entries of a new segment into slabs, if it is the first deep enough for them. */
  void onSplit(MemberSegment segment) {
    if (!allowsSlabs || segment.depth != MIN_SLAB_DEPTH) {
      return;
    }
    for (int slot = 0; slot < segment.capacity(); slot++) {
      byte[] array = segment.array(slot);
      if (array != null && belongsInSlab(segment, array.length) && attachment(array) == null) {
        int address = slabs.allocate(array.length);
        System.arraycopy(array, 0, slabs.ownChunk(address), slabs.offset(address), array.length);
        set(segment, slot, null, address);
        release(array, 0);
        reportMove(address);
      }
    }
    long before = segment.heapBytes();
    segment.dropUnusedArrays();
    table.onSegmentResized(segment.heapBytes() - before);
  }
}
