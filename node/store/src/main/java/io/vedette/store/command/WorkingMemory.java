package io.vedette.store.command;

import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.store.keyspace.value.Value;

/**
 * Counts the intermediate results of one command, and fails the command before they exceed the free
 * heap of the {@link MemoryLedger}. Use it only before the command changes data.
 */
public final class WorkingMemory {
  /** An array header, its padding and a table slot. */
  private static final int ELEMENT_BYTES = 32;

  /** An element is collected, and then copied into a reply or a value that grows by doubling. */
  private static final int COPIES = 3;

  private final Execution x;
  private long bytes;
  private long nextCheckBytes = MemoryBudgets.SMALL_BYTES;

  public WorkingMemory(Execution x) {
    this.x = x;
  }

  /** Counts an element of this length, which the command is about to keep. */
  public void addElement(int length) {
    add(ELEMENT_BYTES + (long) COPIES * length);
  }

  /** Counts so many of a value's elements, at their average length. */
  public void addElements(Value value, long count) {
    add(count * (ELEMENT_BYTES + COPIES * value.memoryBytes() / Math.max(1, value.elements())));
  }

  /** Counts the serialized form of a value of this size. */
  public void addSerialized(long valueBytes) {
    add(COPIES * valueBytes);
  }

  /** Counts bytes that the command is about to allocate. */
  public void add(long moreBytes) {
    bytes += moreBytes;
    if (bytes <= nextCheckBytes) {
      return;
    }
    nextCheckBytes = bytes + MemoryBudgets.SMALL_BYTES;
    // A replica that refused a write would diverge from its master.
    if (x.session().client().kind() != ClientKind.MASTER
        && !MemoryLedger.ofProcess().hasHeapFor(bytes)) {
      throw new CommandError("OOM not enough memory to execute '" + x.spec().name() + "'");
    }
  }
}
