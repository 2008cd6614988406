package io.vedette.runtime.memory;

import io.vedette.runtime.process.MemberContext;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Counts the memory of a process by kind, and decides who may have more. Shard copies {@link #add}
 * what they store. Connections hold {@link Reservation}s for their buffers. Thread-safe.
 */
public final class MemoryLedger {
  private static final MemoryLedger PROCESS = new MemoryLedger(MemoryBudgets.ofThisProcess());

  /** What a socket can deliver after it is paused: the largest size of the io_uring buffer ring. */
  private static final long MAX_LATE_INPUT_BYTES = 4L << 20;

  private volatile MemoryBudgets budgets;
  private final AtomicLongArray counts = new AtomicLongArray(MemoryKind.values().length);
  private final Map<MemoryKind, ReservationPool> pools = new EnumMap<>(MemoryKind.class);
  private final AtomicLong broadcastBytes = new AtomicLong();
  final OutputLimit outputLimit;
  private volatile LongPredicate fitsLimit = _ -> true;
  private volatile LongSupplier heapRoomBytes = () -> 0;

  /**
   * The growth from which commands are refused without waiting, until such a command fits again.
   */
  private volatile long timedOutBytes = Long.MAX_VALUE;

  private volatile long storedAtTimeoutBytes;

  public MemoryLedger(MemoryBudgets budgets) {
    setBudgets(budgets);
    outputLimit =
        new OutputLimit(
            this, pools.get(MemoryKind.REPLIES), pools.get(MemoryKind.MESSAGES), broadcastBytes);
  }

  /** Changes the budgets. A client that waits for memory gets more of it at its next tick. */
  public synchronized void setBudgets(MemoryBudgets next) {
    budgets = next;
    setBudget(MemoryKind.INPUT, next.inputBytes());
    setBudget(MemoryKind.PROXY_INPUT, next.inputBytes());
    setBudget(MemoryKind.REPLIES, next.replyBytes());
    setBudget(MemoryKind.MESSAGES, next.replyBytes());
    setBudget(MemoryKind.READ_AHEAD, next.readAheadBytes());
  }

  private void setBudget(MemoryKind kind, long bytes) {
    pools.computeIfAbsent(kind, _ -> new ReservationPool()).setBudget(bytes);
  }

  /** Returns the ledger for a member's own buffers, which a crash of an embedded one abandons. */
  public static MemoryLedger ofMember() {
    MemberContext member = MemberContext.current();
    return member.isEmbedded()
        ? member.service(MemoryLedger.class, () -> new MemoryLedger(PROCESS.budgets()))
        : PROCESS;
  }

  /** Returns the ledger that knows the JVM's heap and memory limit. */
  public static MemoryLedger ofProcess() {
    return PROCESS;
  }

  public MemoryBudgets budgets() {
    return budgets;
  }

  /** Sets the test of whether the process can grow by so many bytes within its memory limit. */
  public void setLimit(LongPredicate fits) {
    fitsLimit = fits;
  }

  /** Sets the measurement of how much more memory the heap may take from the system. */
  public void setHeapRoom(LongSupplier bytes) {
    heapRoomBytes = bytes;
  }

  /**
   * Returns by how much the process can grow until an arriving command has run. It holds its input
   * beside the first copy, and frees the input's pages before it makes the others. Free memory
   * within the heap does not help, because ZGC rather grows the heap than joins fragments.
   *
   * @param moreBytes the input that is still to come
   * @param heapBytes the size of each copy on the heap
   * @param pagedBytes the input that has arrived in off-heap pages
   * @param nextArrayBytes the larger array that the input is about to move to; 0 for none
   */
  long commandGrowthBytes(long moreBytes, long heapBytes, long pagedBytes, long nextArrayBytes) {
    long roomBytes = heapRoomBytes.getAsLong();
    long onHeapBytes = Math.max(0, heapBytes - moreBytes - pagedBytes);
    long copyBytes = MemoryBudgets.COPIES_PER_COMMAND * heapBytes - onHeapBytes + nextArrayBytes;
    return Math.max(
        moreBytes + Math.min(roomBytes, heapBytes), Math.min(roomBytes, copyBytes) - pagedBytes);
  }

  public long bytes(MemoryKind kind) {
    ReservationPool pool = pools.get(kind);
    return pool == null
        ? counts.get(kind.ordinal())
        : pool.bytes() + (kind == MemoryKind.MESSAGES ? broadcastBytes.get() : 0);
  }

  /** Records a change in the messages that several subscribers share. */
  public void addBroadcast(long bytes) {
    broadcastBytes.addAndGet(bytes);
  }

  /** Returns the part of the budget for replies that each client with unsent replies can expect. */
  public long replyShareBytes() {
    return budgets.replyBytes() / Math.max(4, pools.get(MemoryKind.REPLIES).size());
  }

  /** Records a change in a kind that has no reservations, and returns its new total. */
  public long add(MemoryKind kind, long bytes) {
    return counts.addAndGet(kind.ordinal(), bytes);
  }

  /** Returns the memory that the shard copies hold. */
  public long storedBytes() {
    long bytes = 0;
    for (int i = 0; i < counts.length(); i++) {
      // A transaction has reserved its memory in order to run commands.
      bytes += i == MemoryKind.TRANSACTIONS.ordinal() ? 0 : counts.get(i);
    }
    return bytes;
  }

  /** Whether the running command may allocate so many bytes on the heap. */
  public boolean hasHeapFor(long bytes) {
    return bytes <= MemoryBudgets.SMALL_BYTES || bytes <= commandBytes();
  }

  /** Returns the heap that the running command may allocate. */
  public long commandBytes() {
    return budgets.commandBytes(storedBytes());
  }

  /**
   * Whether the copy of a reply that a socket needs outside the heap fits the memory limit. Only a
   * reply that exceeds the budget for output needs a measurement.
   */
  public boolean checkReply(long bytes) {
    return bytes <= MemoryBudgets.SMALL_BYTES
        || bytes <= budgets.outputBytes()
        || checkLimit(bytes);
  }

  /** Whether a reply can be held back, which copies it twice on the heap and once outside. */
  public boolean checkHeldReply(long bytes) {
    return hasHeapFor(2 * bytes) && (bytes <= budgets.outsideBytes() / 2 || checkLimit(3 * bytes));
  }

  /**
   * Returns the heap that a script may hold. A script is measured late, so it gets less than a
   * command.
   */
  public long scriptBytes() {
    return Math.min(budgets.heap().heapBytes(), 3 * commandBytes()) / 4;
  }

  /** Whether a client waits for input memory. Needs no lock. */
  public boolean lacksInputMemory() {
    return pools.get(MemoryKind.INPUT).hasWaiters()
        || pools.get(MemoryKind.PROXY_INPUT).hasWaiters();
  }

  /** Whether the process can grow by so many bytes within its memory limit. */
  public boolean checkLimit(long bytes) {
    boolean fits = fitsLimit.test(bytes);
    if (fits && bytes >= timedOutBytes) {
      timedOutBytes = Long.MAX_VALUE;
    }
    return fits;
  }

  /**
   * Whether growth by so many bytes may wait. Commands wait in turn, so their timeouts would add
   * up. After a deletion, waiting may succeed again.
   */
  boolean mayWaitAtLimit(long bytes) {
    return bytes < timedOutBytes || storedBytes() < storedAtTimeoutBytes - timedOutBytes / 2;
  }

  void onLimitTimedOut(long bytes) {
    storedAtTimeoutBytes = storedBytes();
    timedOutBytes = bytes / 2;
  }

  /** Estimates the input that has arrived. */
  public synchronized long arrivedInputBytes() {
    return bytes(MemoryKind.INPUT) + pools.get(MemoryKind.INPUT).waitingBytes(MAX_LATE_INPUT_BYTES);
  }

  /** Whether the unsent replies exceed their budget. */
  public boolean lacksReplyMemory() {
    return bytes(MemoryKind.REPLIES) > budgets.replyBytes();
  }

  /** Creates an empty reservation for input, replies or messages. */
  public Reservation newReservation(MemoryKind kind, Reservation.Holder holder) {
    return new Reservation(this, kind, pools.get(kind), holder);
  }

  /**
   * Whether a client waits for no budget, because it may exceed the one for reading ahead. The
   * clients that wait for that right cannot read, so they do not free their other memory. Needs the
   * lock.
   */
  boolean hasPriority(Reservation.Holder holder) {
    return pools.get(MemoryKind.READ_AHEAD).isExempt(holder);
  }

  @Override
  public String toString() {
    return Arrays.stream(MemoryKind.values())
        .map(kind -> kind.label() + "=" + bytes(kind))
        .collect(Collectors.joining(", "));
  }
}
