package io.vedette.runtime.memory;

import java.util.Comparator;

/**
 * The memory of one kind that one connection holds in the {@link MemoryLedger}. All sizes are
 * totals, not changes. Only the connection's thread calls the public methods.
 */
public final class Reservation {
  /** The interval between calls of {@link #tick}. */
  public static final long TICK_MS = 250;

  /**
   * Ticks are counted instead of time, so that a busy event loop does not look like a stalled
   * client.
   */
  static final int MAX_STALLED_TICKS = 12;

  static final Comparator<Reservation> BY_SIZE = Comparator.comparingLong(Reservation::totalBytes);

  private static final int NOT_AT_LIMIT = -1;

  /** Room for a command's copies on the heap is checked again after it has grown by this size. */
  private static final long HEAP_CHECK_BYTES = 1 << 20;

  /** The connection. It is called on any thread under the ledger's lock, and must not call back. */
  public interface Holder {
    /** Returns the same object for all reservations of one connection. */
    Object client();

    /** Called when a request that had to wait has been granted. */
    void onGranted();

    /** Called once when the connection must close, and then release its memory. */
    void onRevoked(MemoryKind kind, long bytes);
  }

  private final MemoryLedger ledger;
  private final MemoryKind kind;
  private final ReservationPool pool;
  final Holder holder;
  volatile long bytes;

  /** The size at the end of the argument that is arriving; 0 for other memory. */
  long announcedBytes;

  /** See {@link #setGroup}. */
  Object group;

  private long broadcastBytes;
  long largestGrowthBytes;
  int stalledTicks;
  private long checkedBytes;
  private long checkedHeapBytes;
  private int limitTicks = NOT_AT_LIMIT;
  boolean isProtected;
  private volatile boolean isRevoked;

  Reservation(MemoryLedger ledger, MemoryKind kind, ReservationPool pool, Holder holder) {
    this.ledger = ledger;
    this.kind = kind;
    this.pool = pool;
    this.holder = holder;
  }

  public MemoryKind kind() {
    return kind;
  }

  public long bytes() {
    return bytes;
  }

  /** Prevents revocation. Call it before the first request. */
  public void protect() {
    isProtected = true;
  }

  /**
   * Names what the memory waits for, such as a shard; null for nothing. The reservations of a group
   * share half of the budget.
   */
  public void setGroup(Object newGroup) {
    if (newGroup != group) {
      synchronized (ledger) {
        pool.setGroup(this, newGroup);
      }
    }
  }

  /** Requests memory. A request that is repeated while it waits keeps its turn. */
  public MemoryGrant reserve(long wantedBytes) {
    synchronized (ledger) {
      announcedBytes = 0;
      return pool.reserve(this, wantedBytes);
    }
  }

  /**
   * Like {@link #reserve}, but refuses an arriving command that could not run.
   *
   * @param missingBytes the announced bytes that have not arrived, for which nothing is reserved
   * @param heapBytes the size of the command without the values that stay off-heap
   * @param pagedBytes the part of that size which has arrived in off-heap pages
   * @param nextArrayBytes the larger array that the input is about to move to; 0 for none
   */
  public MemoryGrant reserveCommand(
      long arrivedBytes, long missingBytes, long heapBytes, long pagedBytes, long nextArrayBytes) {
    if (!ledger.hasHeapFor(MemoryBudgets.COPIES_PER_COMMAND * heapBytes)) {
      return MemoryGrant.HEAP_FULL;
    }
    long wantedBytes;
    synchronized (ledger) {
      announcedBytes = arrivedBytes + missingBytes;
      if (pool.reserve(this, arrivedBytes) == MemoryGrant.WAIT) {
        return MemoryGrant.WAIT;
      }
      // Only in its turn have the large commands before this one freed their memory.
      wantedBytes = pool.isExempt(holder) ? announcedBytes : arrivedBytes;
    }
    return checkLimit(wantedBytes, heapBytes, pagedBytes, nextArrayBytes);
  }

  /** Checks that the input, and the copies that its execution makes, fit the memory limit. */
  private MemoryGrant checkLimit(
      long wantedBytes, long heapBytes, long pagedBytes, long nextArrayBytes) {
    long moreBytes = Math.max(0, wantedBytes - checkedBytes);
    // A command that will need a turn of its own is checked then.
    boolean checksHeap =
        heapBytes - checkedHeapBytes >= HEAP_CHECK_BYTES
            && (wantedBytes == announcedBytes || heapBytes <= ledger.budgets().inputBytes() / 2);
    long growthBytes =
        checksHeap
            ? ledger.commandGrowthBytes(moreBytes, heapBytes, pagedBytes, nextArrayBytes)
            : moreBytes;
    if (growthBytes == 0 || ledger.checkLimit(growthBytes)) {
      checkedBytes = wantedBytes;
      checkedHeapBytes = checksHeap ? heapBytes : checkedHeapBytes;
      limitTicks = NOT_AT_LIMIT;
      return MemoryGrant.GRANTED;
    }
    // The holder asks again at each tick.
    limitTicks = Math.max(0, limitTicks);
    if (limitTicks * TICK_MS >= MemoryBudgets.MAX_LIMIT_WAIT_MS) {
      ledger.onLimitTimedOut(growthBytes);
      return MemoryGrant.LIMIT_REACHED;
    }
    return ledger.mayWaitAtLimit(growthBytes) ? MemoryGrant.WAIT : MemoryGrant.LIMIT_REACHED;
  }

  /**
   * Takes memory only if it is within the budget.
   *
   * @param isOptional whether the client makes progress without it; half of the budget then stays
   *     free
   */
  public boolean tryReserve(long wantedBytes, boolean isOptional) {
    synchronized (ledger) {
      announcedBytes = 0;
      boolean fits = pool.fits(this, wantedBytes, isOptional ? Long.MAX_VALUE : 0);
      if (fits) {
        pool.resize(this, wantedBytes);
      }
      return fits;
    }
  }

  /** Records input that is already in use. */
  public void charge(long usedBytes) {
    synchronized (ledger) {
      pool.resize(this, usedBytes);
    }
  }

  /**
   * Records unsent output. That can revoke this or another reservation.
   *
   * @param sharedBytes further output, which is {@linkplain MemoryLedger#addBroadcast counted once}
   */
  public void chargeOutput(long ownBytes, long sharedBytes) {
    synchronized (ledger) {
      boolean grows = ownBytes + sharedBytes > totalBytes();
      broadcastBytes = sharedBytes;
      pool.resize(this, ownBytes);
      if (grows) {
        ledger.outputLimit.onGrown(this);
      }
    }
  }

  /** Returns all memory, and withdraws a waiting request. */
  public void release() {
    checkedBytes = 0;
    checkedHeapBytes = 0;
    limitTicks = NOT_AT_LIMIT;
    synchronized (ledger) {
      pool.cancelWait(this);
      pool.resize(this, 0);
    }
  }

  /**
   * Must be called every {@link #TICK_MS} while memory is held.
   *
   * @param isIdle whether only the client can free the memory, and has done nothing since the last
   *     call
   */
  public void tick(boolean isIdle) {
    limitTicks += limitTicks == NOT_AT_LIMIT ? 0 : 1;
    synchronized (ledger) {
      stalledTicks = isIdle && bytes > 0 ? stalledTicks + 1 : 0;
      ledger.outputLimit.onTick(this);
      pool.retry(this);
      if (isStalled()) {
        pool.revokeStalled();
      }
    }
  }

  public boolean isRevoked() {
    return isRevoked;
  }

  long totalBytes() {
    return bytes + broadcastBytes;
  }

  boolean hasPriority() {
    return ledger.hasPriority(holder);
  }

  boolean isStalled() {
    return stalledTicks >= MAX_STALLED_TICKS;
  }

  boolean isRevocable() {
    return !isRevoked && !isProtected;
  }

  void revoke() {
    if (isRevocable()) {
      isRevoked = true;
      holder.onRevoked(kind, totalBytes());
    }
  }
}
