package io.vedette.node.proxy.upstream.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** A FIFO queue of pending commands, implemented as a growable ring buffer. */
public final class PendingQueue {
  private static final int INITIAL_CAPACITY = 64;

  private PendingCommand[] ring = new PendingCommand[INITIAL_CAPACITY];
  private int head;
  private int size;

  public int size() {
    return size;
  }

  /** The entry at {@code index}, 0 being the oldest. */
  public PendingCommand get(int index) {
    return ring[(head + index) & (ring.length - 1)];
  }

  public void set(int index, PendingCommand pending) {
    ring[(head + index) & (ring.length - 1)] = pending;
  }

  public void addLast(PendingCommand pending) {
    if (size == ring.length) {
      grow();
    }
    ring[(head + size++) & (ring.length - 1)] = pending;
  }

  public void addFirst(PendingCommand pending) {
    if (size == ring.length) {
      grow();
    }
    head = (head - 1) & (ring.length - 1);
    ring[head] = pending;
    size++;
  }

  public PendingCommand removeFirst() {
    PendingCommand first = ring[head];
    ring[head] = null;
    head = (head + 1) & (ring.length - 1);
    size--;
    return first;
  }

  /** Removes the entry at {@code index} by moving the older ones. */
  PendingCommand remove(int index) {
    PendingCommand removed = get(index);
    for (int i = index; i > 0; i--) {
      set(i, get(i - 1));
    }
    removeFirst();
    return removed;
  }

  /** Removes the matching entries from an index on, and returns them in order. */
  public List<PendingCommand> removeIf(int from, Predicate<PendingCommand> matches) {
    List<PendingCommand> removed = new ArrayList<>();
    int kept = from;
    for (int i = from; i < size; i++) {
      PendingCommand pending = get(i);
      set(i, null);
      if (matches.test(pending)) {
        removed.add(pending);
      } else {
        set(kept++, pending);
      }
    }
    size = kept;
    return removed;
  }

  private void grow() {
    PendingCommand[] bigger = new PendingCommand[ring.length * 2];
    for (int i = 0; i < size; i++) {
      bigger[i] = get(i);
    }
    ring = bigger;
    head = 0;
  }
}
