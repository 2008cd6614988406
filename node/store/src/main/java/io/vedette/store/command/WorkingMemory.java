package io.vedette.store.command;

import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.store.keyspace.layout.HeapLayout;
import io.vedette.store.keyspace.value.Value;

/**
 * Counts the intermediate results of one command, and fails the command before they exceed the free
 * heap of the {@link MemoryLedger}. Use it only before the command changes data.
 */
public final class WorkingMemory {
  /** The slot of a list or table, with the spare slots and the copy that its growth needs. */
  private static final int SLOT_BYTES = 16;

  /** The length and the line ends around an element of a reply. */
  private static final int FRAME_BYTES = 8;

  /**
   * Elements may become a stored value, and the collector needs free heap beside the data. They
   * therefore count up to three times, but need no more headroom than the heap divided by this.
   */
  private static final int HEADROOM_DIVISOR = 8;

  private final Execution x;
  private long bytes;
  private long elementBytes;
  private long replyBytes;
  private long nextCheckBytes = MemoryBudgets.SMALL_BYTES;

  public WorkingMemory(Execution x) {
    this.x = x;
  }

  /** Counts an element of this length, which the command is about to keep. */
  public void addElement(int length) {
    elementBytes += length;
    add(SLOT_BYTES + HeapLayout.arrayBytes(length));
  }

  /** Counts so many of a value's elements, at their average size. */
  public void addElements(Value value, long count) {
    long moreBytes = count * Math.ceilDiv(value.memoryBytes(), Math.max(1, value.elements()));
    elementBytes += moreBytes;
    add(moreBytes);
  }

  /** Counts an element or a value of this size, which the command writes to its own buffer. */
  public void addSerialized(long valueBytes) {
    // A buffer that doubles takes up to twice its content, and is then copied into the reply.
    replyBytes += FRAME_BYTES + valueBytes;
    add(2 * (FRAME_BYTES + valueBytes));
  }

  /** Counts bytes that the command is about to allocate. */
  public void add(long moreBytes) {
    bytes += moreBytes;
    if (bytes <= nextCheckBytes) {
      return;
    }
    nextCheckBytes = bytes + MemoryBudgets.SMALL_BYTES;
    long headroomBytes = MemoryLedger.ofProcess().budgets().heap().heapBytes() / HEADROOM_DIVISOR;
    long neededBytes = replyBytes + Math.clamp(3 * elementBytes, bytes, bytes + headroomBytes);
    // A replica that refused a write would diverge from its master.
    if (x.session().client().kind() != ClientKind.MASTER
        && !MemoryLedger.ofProcess().hasHeapFor(neededBytes)) {
      throw new CommandError("OOM not enough memory to execute '" + x.spec().name() + "'");
    }
    x.reply().setWorkingBytes(bytes);
  }
}
