package io.vedette.node.engine.reply;

import io.vedette.node.engine.client.ClientInputQueue;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.store.command.OrderedSocket;
import io.vedette.store.command.Session;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Queues the replies that wait for one confirmation policy, in write order. With {@link
 * ConfirmPolicy#NO}, they wait only for the local disk. The size is bounded by {@link
 * OrderedSocket#MAX_HELD_BYTES} for each client.
 */
final class HeldReplyQueue {
  /** The placeholder offset of an entry whose write is not in the log yet. */
  static final long OPEN = Long.MAX_VALUE;

  /** A held reply or push message. */
  static final class Held {
    final ClientInputQueue client;
    final OrderedSocket.Part reply;
    final boolean untilStored;
    final boolean isPush;

    /** The Unix time, for {@link ReplyDelays}. */
    final long heldAtMs;

    /** The value of {@link HeldReplies#totalWrites} before this entry. */
    final long earlierWrites;

    /** Whether this entry has already been counted as timed out. */
    boolean isLate;

    private long sinceMs;
    private long offset;

    Held(
        ClientInputQueue client,
        OrderedSocket.Part reply,
        long offset,
        boolean untilStored,
        long sinceMs,
        long heldAtMs,
        long earlierWrites) {
      this.earlierWrites = earlierWrites;
      this.heldAtMs = heldAtMs;
      this.client = client;
      this.reply = reply;
      this.offset = offset;
      this.untilStored = untilStored;
      this.sinceMs = sinceMs;
      this.isPush = offset == OPEN;
    }

    boolean awaitsDisk(long storedOffset) {
      return untilStored && offset > storedOffset;
    }
  }

  final ConfirmPolicy policy;
  private final ArrayDeque<Held> waiting = new ArrayDeque<>(0);

  /** Entries that have timed out and still wait. They precede all of {@link #waiting}. */
  private final ArrayDeque<Held> overdue = new ArrayDeque<>(0);

  private long confirmedOffset;

  /** The highest offset for which a held reply awaits confirmation. */
  private long wantedOffset = Durability.NOTHING;

  /** The number of entries whose offset is {@link #OPEN}. They are at the end of the queue. */
  private int open;

  HeldReplyQueue(ConfirmPolicy policy) {
    this.policy = policy;
    this.confirmedOffset = policy == ConfirmPolicy.NO ? Long.MAX_VALUE : Durability.NOTHING;
  }

  void confirmed(long offset) {
    confirmedOffset = offset;
  }

  boolean isConfirmed(long offset) {
    return offset <= confirmedOffset;
  }

  /** Whether any held reply awaits confirmation. */
  boolean isAwaited() {
    return wantedOffset > confirmedOffset;
  }

  void add(Held held) {
    waiting.add(held);
    if (held.offset == OPEN) {
      open++;
    } else {
      wantedOffset = Math.max(wantedOffset, held.offset);
    }
  }

  /**
   * Assigns the offset to all open entries, whose writes are now in the log; returns whether there
   * were any.
   */
  boolean settle(long writtenOffset) {
    if (open == 0) {
      return false;
    }
    Iterator<Held> latest = waiting.descendingIterator();
    while (open > 0) {
      Held held = latest.next();
      if (held.offset == OPEN) {
        held.offset = writtenOffset;
        open--;
      }
    }
    wantedOffset = Math.max(wantedOffset, writtenOffset);
    return true;
  }

  /** Returns whether the oldest entry can be released. */
  boolean hasReleasable(long storedOffset) {
    Held next = peek();
    return next != null
        && (!next.untilStored || next.offset <= storedOffset)
        && isConfirmed(next.offset);
  }

  /** Returns whether the oldest entry that is not overdue was held at or before this time. */
  boolean hasWaitedSince(long ms) {
    Held next = waiting.peek();
    return next != null && next.sinceMs <= ms;
  }

  /** Returns the oldest entry, or null. */
  Held peek() {
    return overdue.isEmpty() ? waiting.peek() : overdue.peek();
  }

  /** Removes the oldest entry. */
  Held poll() {
    return overdue.isEmpty() ? pollLate() : overdue.poll();
  }

  /** Returns the time at which the first of the selected entries was held. */
  OptionalLong heldSinceMs(Predicate<Held> which) {
    return Stream.concat(overdue.stream(), waiting.stream())
        .filter(which)
        .mapToLong(held -> held.sinceMs)
        .findFirst();
  }

  boolean hasOverdue() {
    return !overdue.isEmpty();
  }

  /** Keeps holding an entry from {@link #pollLate}. */
  void addOverdue(Held held) {
    overdue.add(held);
  }

  /** Removes the overdue replies, but no push messages, that have waited since this time. */
  List<Held> takeOverdueReplies(long sinceMs) {
    Predicate<Held> isTaken = held -> !held.isPush && held.sinceMs <= sinceMs;
    List<Held> taken = overdue.stream().filter(isTaken).toList();
    overdue.removeIf(isTaken);
    return taken;
  }

  private void mergeOverdue() {
    while (!overdue.isEmpty()) {
      waiting.addFirst(overdue.pollLast());
    }
  }

  /** Removes the oldest entry that is not overdue. */
  Held pollLate() {
    Held first = waiting.poll();
    if (first.offset == OPEN) {
      open--;
    }
    return first;
  }

  List<Held> takeAll() {
    mergeOverdue();
    List<Held> all = List.copyOf(waiting);
    waiting.clear();
    open = 0;
    wantedOffset = Durability.NOTHING;
    return all;
  }

  /** Removes and returns the entries that wait for the local disk to pass this offset. */
  List<Held> takeUnstored(long storedOffset) {
    mergeOverdue();
    Predicate<Held> isTaken = held -> held.awaitsDisk(storedOffset);
    List<Held> taken = waiting.stream().filter(isTaken).toList();
    waiting.removeIf(isTaken);
    return taken;
  }

  /** Removes and returns the unconfirmed replies, but no push messages, beyond this offset. */
  List<Held> takeRepliesBeyond(long offset) {
    Predicate<Held> isTaken =
        held -> !held.isPush && held.offset > offset && !isConfirmed(held.offset);
    List<Held> taken = Stream.concat(overdue.stream(), waiting.stream()).filter(isTaken).toList();
    overdue.removeIf(isTaken);
    waiting.removeIf(isTaken);
    return taken;
  }

  /** Moves the selected clients' replies to another queue and restarts their timeouts. */
  void move(HeldReplyQueue to, Predicate<Session> sessionFilter, long nowMs) {
    mergeOverdue();
    to.mergeOverdue();
    List<Held> moved =
        waiting.stream().filter(held -> sessionFilter.test(held.client.session())).toList();
    waiting.removeIf(held -> sessionFilter.test(held.client.session()));
    for (Held held : moved.reversed()) {
      held.sinceMs = nowMs;
      if (held.offset != OPEN) {
        to.waiting.addFirst(held);
        to.wantedOffset = Math.max(to.wantedOffset, held.offset);
      }
    }
    for (Held held : moved) {
      if (held.offset == OPEN) {
        open--;
        to.add(held);
      }
    }
    if (waiting.isEmpty()) {
      wantedOffset = Durability.NOTHING;
    }
  }

  int size() {
    return overdue.size() + waiting.size();
  }
}
