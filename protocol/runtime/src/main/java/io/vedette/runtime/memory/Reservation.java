package io.vedette.runtime.memory;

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

  private static final int NOT_AT_LIMIT = -1;

  /** The connection. It is called on any thread under the ledger's lock, and must not call back. */
  public interface Holder {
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
  long largestGrowthBytes;
  int stalledTicks;
  private long checkedBytes;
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

  /** Requests memory. A request that is repeated while it waits keeps its turn. */
  public MemoryGrant reserve(long wantedBytes) {
    synchronized (ledger) {
      return pool.reserve(this, wantedBytes);
    }
  }

  /**
   * Like {@link #reserve}, but refuses an arriving command that could not run.
   *
   * @param heapBytes the size of the command without the values that stay off-heap
   */
  public MemoryGrant reserveCommand(long wantedBytes, long heapBytes) {
    if (!ledger.hasHeapFor(MemoryBudgets.COPIES_PER_COMMAND * heapBytes)) {
      return MemoryGrant.HEAP_FULL;
    }
    if (reserve(wantedBytes) == MemoryGrant.WAIT) {
      return MemoryGrant.WAIT;
    }
    // Only now have the commands before this one freed their memory.
    long moreBytes = wantedBytes - checkedBytes;
    if (moreBytes <= 0 || ledger.checkLimit(moreBytes)) {
      checkedBytes = wantedBytes;
      limitTicks = NOT_AT_LIMIT;
      return MemoryGrant.GRANTED;
    }
    // The JVM returns unused heap after a second or two. The holder asks again at each tick.
    limitTicks = Math.max(0, limitTicks);
    if (limitTicks >= MAX_STALLED_TICKS) {
      ledger.onLimitTimedOut(moreBytes);
    }
    return ledger.mayWaitAtLimit(moreBytes) ? MemoryGrant.WAIT : MemoryGrant.LIMIT_REACHED;
  }

  /** Takes memory only if it is within the budget. */
  public boolean tryReserve(long wantedBytes) {
    synchronized (ledger) {
      boolean fits = pool.fits(this, wantedBytes);
      if (fits) {
        pool.resize(this, wantedBytes);
      }
      return fits;
    }
  }

  /** Records memory that is already in use. That can revoke this or another reservation. */
  public void charge(long usedBytes) {
    synchronized (ledger) {
      boolean grows = usedBytes > bytes;
      pool.resize(this, usedBytes);
      if (grows && (kind == MemoryKind.REPLIES || kind == MemoryKind.MESSAGES)) {
        ledger.onOutputGrown(this);
      }
    }
  }

  /** Returns all memory, and withdraws a waiting request. */
  public void release() {
    checkedBytes = 0;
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
      if (isStalled()) {
        pool.revokeStalled();
      }
    }
  }

  public boolean isRevoked() {
    return isRevoked;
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
      holder.onRevoked(kind, bytes);
    }
  }
}
