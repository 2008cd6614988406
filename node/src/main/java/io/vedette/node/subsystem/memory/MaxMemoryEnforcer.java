package io.vedette.node.subsystem.memory;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.SnapshotMemory;
import io.vedette.node.engine.admission.EvictionHook;
import io.vedette.node.engine.client.ClientStateMemory;
import io.vedette.node.engine.client.Clients;
import io.vedette.node.engine.propagation.PartialWriteError;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.engine.runtime.BackgroundScheduler;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.machine.HeapGovernor;
import io.vedette.node.stats.StatsSink;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.memory.MemoryKind;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.Session;
import io.vedette.store.event.EventClass;
import io.vedette.store.event.KeyspaceEvents;
import io.vedette.store.keyspace.ActiveExpiry;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.eviction.Eviction;
import io.vedette.store.keyspace.eviction.EvictionPolicy;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a shard copy within its share of {@code maxmemory}. It reclaims expired data first. Then it
 * evicts keys before each command, for as long as the eviction tenacity allows, and continues
 * between later commands. Confined to the shard's thread.
 */
public final class MaxMemoryEnforcer implements EvictionHook, SnapshotMemory {
  private static final Logger LOG = LoggerFactory.getLogger("Server");
  private static final long LOG_INTERVAL_MS = 60_000;
  private static final byte[] DELETE = "DEL".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] UNLINK = "UNLINK".getBytes(StandardCharsets.US_ASCII);

  /**
   * With more clients than this, their memory is not measured on every tick, unless {@code
   * maxmemory-clients} is set.
   */
  private static final int CLIENTS_PER_TICK = 500;

  private static final long MICROS_NS = 1000;

  /**
   * The tracking table may use the copy's memory share divided by this value, but at least {@code
   * MIN_TRACKING_BYTES}.
   */
  private static final int TRACKING_SHARE_DIVISOR = 8;

  private static final long MIN_TRACKING_BYTES = 1024 * 1024;

  /**
   * Up to this tenacity, each step adds 50 microseconds to the eviction time limit. Above it, each
   * step adds 15 percent.
   */
  private static final int LINEAR_TENACITY = 10;

  private static final int ENDLESS_TENACITY = 100;

  /** The time limit of eviction before a command while the heap is nearly full. */
  private static final long URGENT_BUDGET_NS = 20_000 * MICROS_NS;

  /** The further time limit before a command that needs memory. */
  private static final long WRITE_BUDGET_NS = 500_000 * MICROS_NS;

  /** The pause after a search for expired data that found little. */
  private static final long RECLAIM_PAUSE_NS = 10 * BackgroundScheduler.SLICE_NS;

  private final MemorySettings settings;
  private final MemoryShare share;
  private final CopyMemoryAccount account;
  private final MemoryBackpressure backpressure;
  private final ClientStateMemory clientState;
  private final Keyspace keyspace;
  private final WriteStream stream;
  private final KeyspaceEvents events;
  private final Clients clients;
  private final ShardClock clock;
  private final BackgroundScheduler.Job job;
  private final ActiveExpiry expiry;
  private final Eviction eviction;

  /** The buffer for the command that propagates an eviction to replicas and the AOF. */
  private final ReplyBuffer deletion = new ReplyBuffer();

  private long limitBytes = Long.MAX_VALUE;

  /** The data size from which a cache must evict for the sake of the heap. */
  private long heapThresholdBytes = Long.MAX_VALUE;

  /** The clients' buffers that the ledger does not limit, and that therefore cause eviction. */
  private long clientBytes;

  private long reservedClientBytes;
  private long nextLogMs = Long.MIN_VALUE;
  private int ticksUnmeasured;

  private long snapshotBytes;

  private long peakBytes;
  private boolean full;
  private boolean hasNothingToEvict;

  /**
   * Whether the last update found the process out of memory, so that writes are refused. A new
   * measurement takes effect only at an update, which can start eviction or hold writes instead.
   */
  private boolean refusesWrites;

  /** Whether eviction is deferred because the memory over the limit holds keys being imported. */
  private boolean isDeferred;

  private long reclaimAtNs;
  private long overSinceMs;
  private long totalOverMs;

  MaxMemoryEnforcer(
      MemorySettings settings, MemoryShare share, ShardCopyContext copy, WriteStream stream) {
    this.settings = settings;
    this.share = share;
    this.account = new CopyMemoryAccount(share, copy, stream);
    this.backpressure = new MemoryBackpressure(share, copy, stream, this::updateShare);
    this.clientState = copy.clientState();
    this.keyspace = copy.keyspace();
    this.stream = stream;
    this.events = copy.events();
    this.clients = copy.clients();
    this.clock = copy.clock();
    this.job = copy.background().newJob(BackgroundScheduler.Kind.EVICTION, this::proceed);
    this.expiry = copy.activeExpiry();
    this.reclaimAtNs = clock.monotonicNs();
    this.eviction = new Eviction(keyspace, this::evicted);
  }

  public Eviction eviction() {
    return eviction;
  }

  /**
   * Connects the snapshots that this copy writes.
   *
   * @param bytes the memory that only the running snapshot needs
   * @param abortTransfer aborts the snapshot if a replica receives it
   */
  public void connectSnapshots(LongSupplier bytes, Runnable abortTransfer) {
    account.setSnapshotBytes(bytes);
    backpressure.setTransferAbort(abortTransfer);
  }

  public void settingsChanged() {
    updateShare();
    proceed();
  }

  @Override
  public void evictIfNeeded() {
    if (countedBytes() > limitBytes) {
      evict();
    } else if (full || overSinceMs != 0) {
      onBelowLimit();
    }
  }

  /** A read does not repeat a search that found nothing to evict; the next tick does. */
  @Override
  public void evictBeforeRead() {
    if (!hasNothingToEvict && !isDeferred) {
      evictIfNeeded();
    }
  }

  /**
   * Restores the free heap that large commands and cross-shard transactions need, within a time
   * limit. The overflow has no such limit, because one value can displace a million small keys.
   */
  @Override
  public void evictBeforeWrite() {
    if (isNearHeapLimit() && mayEvictForWrite()) {
      eviction.run(account::dataBytes, heapThresholdBytes, clock::monotonicNs, WRITE_BUDGET_NS);
      updateShare();
    } else if (refusesWrites && evicts()) {
      // Another copy may have evicted the overflow.
      updateShare();
    }
    while (refusesWrites && hasEvictableOverflow() && mayEvictForWrite()) {
      long targetBytes = Math.max(heapThresholdBytes, account.dataBytes() - share.overflowBytes());
      Eviction.Outcome outcome =
          eviction.run(account::dataBytes, targetBytes, clock::monotonicNs, Long.MAX_VALUE);
      updateShare();
      if (outcome != Eviction.Outcome.ROOM) {
        return;
      }
    }
  }

  private boolean mayEvictForWrite() {
    return !hasNothingToEvict && !stream.isReplica() && keyspace.expiryPolicy().mayDelete();
  }

  private boolean hasEvictableOverflow() {
    return share.overflowBytes() > 0 && isNearHeapLimit() && !hasNothingToEvict && !isDeferred;
  }

  /** Running out of heap in the middle of a write would stop the process. */
  @Override
  public void ensureHeapFor(int commandBytes) {
    if (account.addCommand(commandBytes)) {
      share.process().awaitRoom();
      updateShare();
    }
    if (!share.ledger().hasHeapFor((long) MemoryBudgets.COPIES_PER_COMMAND * commandBytes)) {
      full = true;
      logRefusal("a command needs three times its size in free heap");
    }
  }

  @Override
  public Room reserve(long bytes) {
    return reserveReplacement(bytes, 0);
  }

  @Override
  public Room reserveReplacement(long bytes, long expectedBytes) {
    account.update();
    account.setIncoming(expectedBytes);
    updateShare();

    Room room =
        share.reserve(snapshotBytes, bytes, account.dataBytes() + stream.log().memoryBytes());
    snapshotBytes = bytes;
    return room;
  }

  @Override
  public boolean tryReserve(long bytes) {
    updateShare();
    return share.tryReserve(bytes);
  }

  @Override
  public void release(long bytes) {
    share.release(bytes);
  }

  /** Counts the memory again, and returns whether the process has none left for snapshots. */
  public boolean checkShortage() {
    updateShare();
    return share.freeBytes() < 0;
  }

  /** Returns whether writes must wait until memory has been freed. */
  public boolean holdsWrites() {
    return backpressure.isHolding();
  }

  /** Returns whether the process is full, and the state of its clients is a large part of that. */
  public boolean isFullOfClientState() {
    return (isFull() || share.process().verdict().isNearLimit())
        && share.isExhausted()
        && share.hasLargeClientState();
  }

  /** Counts the memory again if the last message has written much, and keeps to the limit. */
  void afterMessage() {
    if (account.isOutdated()) {
      share.process().awaitRoom();
      updateShare();
    } else {
      share.process().awaitRoomIfDue();
    }
  }

  /** Returns the memory that the data, logs and snapshots of the whole process leave free. */
  public long freeBytes() {
    return share.freeBytes();
  }

  /** Returns whether commands that need memory must be refused. */
  public boolean isFull() {
    return full || refusesWrites && share.isExhausted() || backpressure.hasTimedOut();
  }

  boolean isWithinLimit() {
    return !isFull() && overSinceMs == 0;
  }

  /** Does periodic work. Call it about ten times a second. */
  public void tick() {
    if (++ticksUnmeasured * CLIENTS_PER_TICK >= clients.count() || settings.maxClientBytes > 0) {
      ticksUnmeasured = 0;
      measureClients();
    }
    updateShare();
    peakBytes = Math.max(peakBytes, usedBytes());
    evictIfNeeded();
  }

  /** Reports this copy's memory to the process, and recomputes its limit. */
  private void updateShare() {
    account.update();

    // A replica that waited for other copies could be the one that their masters wait for.
    long lagBytes =
        stream.isReplica()
            ? account.reported(MemoryKind.LAG)
            : share.ledger().bytes(MemoryKind.LAG);
    backpressure.update(account.reported(MemoryKind.SNAPSHOT), lagBytes);
    limitBytes = share.of(settings.maxBytes);
    clientState.setMaxCacheBytes(Math.max(MIN_TRACKING_BYTES, limitBytes / TRACKING_SHARE_DIVISOR));
    heapThresholdBytes = Long.MAX_VALUE;
    if (evicts()) {
      // Count only the backlog, so that a lagging replica does not cause evictions.
      heapThresholdBytes = share.evictionThresholdBytes(stream.log().keepsBacklog());
      limitBytes = Math.min(limitBytes, withOverhead(heapThresholdBytes));
    }
    boolean evictsToFit =
        evicts() && !hasNothingToEvict && lagBytes <= MemoryShare.REPLICA_LAG_BYTES;
    boolean isOverCapacity = evictsToFit ? share.overflowBytes() > 0 : share.isOverCapacity();
    // Garbage often brings a process near its limit, so a master first waits. A replica does not.
    HeapGovernor.Verdict verdict = share.process().verdict();
    boolean isAtLimit =
        stream.isReplica() ? verdict.isNearLimit() : verdict.writes() == HeapGovernor.Writes.FAIL;
    // The write that triggers backpressure still runs, so that a short lag causes no error.
    refusesWrites =
        (isOverCapacity || isAtLimit) && (!backpressure.isHolding() || share.hasLargeClientState());
    if (backpressure.hasTimedOut()) {
      logRefusal("writes that wait for a replica or the disk fill the heap");
    } else if (refusesWrites && !stream.isReplica() && !hasEvictableOverflow()) {
      logRefusal(isAtLimit ? "the process is near its memory limit" : "the heap is full");
    }
  }

  private void logRefusal(String cause) {
    if (clock.monotonicMs() >= nextLogMs) {
      nextLogMs = clock.monotonicMs() + LOG_INTERVAL_MS;
      LOG.warn("Refusing writes with -OOM, because {}. Bytes in use: {}", cause, share.ledger());
    }
  }

  private void evict() {
    boolean replica = stream.isReplica();
    if (replica && settings.replicaIgnores || !replica && !keyspace.expiryPolicy().mayDelete()) {
      // Eviction is left to the master, or the replication log accepts no writes now.
      onBelowLimit();
      return;
    }
    if (overSinceMs == 0) {
      overSinceMs = clock.monotonicMs();
    }
    if (reclaimExpired() && !isNearHeapLimit()) {
      job.request();
      return;
    }
    if (isNearHeapLimit()) {
      eviction.run(account::dataBytes, heapThresholdBytes, clock::monotonicNs, URGENT_BUDGET_NS);
    }
    Eviction.Outcome outcome =
        eviction.run(this::countedBytes, limitBytes, clock::monotonicNs, budgetNs());
    isDeferred = outcome == Eviction.Outcome.DEFERRED;
    hasNothingToEvict = outcome == Eviction.Outcome.FULL;
    // A copy that is below its share counts as full only if the whole process is.
    full = hasNothingToEvict && countedBytes() > share.of(settings.maxBytes);
    if (full) {
      logRefusal("maxmemory is reached, and maxmemory-policy allows no eviction");
    }
    if (outcome == Eviction.Outcome.ROOM) {
      onBelowLimit();
    } else if (outcome == Eviction.Outcome.UNDERWAY) {
      job.request();
    }
  }

  /** Whether eviction has fallen so far behind the writes that they must wait for it. */
  private boolean isNearHeapLimit() {
    return account.dataBytes() > heapThresholdBytes;
  }

  /**
   * Deletes expired data for one time slice. Returns whether the copy is still over its limit and
   * has more expired data to delete.
   */
  private boolean reclaimExpired() {
    long nowNs = clock.monotonicNs();
    if (nowNs - reclaimAtNs < 0 && !expiry.isBehind()) {
      return false;
    }
    reclaimAtNs = nowNs + RECLAIM_PAUSE_NS;
    expiry.run(clock::monotonicNs, BackgroundScheduler.SLICE_NS);
    return expiry.isBehind() && countedBytes() > limitBytes;
  }

  private void proceed() {
    keyspace.advanceTo(clock.wallMs());
    evictIfNeeded();
  }

  private void onBelowLimit() {
    full = false;
    hasNothingToEvict = false;
    isDeferred = false;
    totalOverMs += overLimitMs();
    overSinceMs = 0;
  }

  private long countedBytes() {
    return withOverhead(account.dataBytes()) + clientBytes;
  }

  /** Adds an eighth for the garbage collector's tables. */
  static long withOverhead(long dataBytes) {
    return dataBytes + (dataBytes >> 3);
  }

  private long budgetNs() {
    int tenacity = settings.tenacity;
    if (tenacity >= ENDLESS_TENACITY) {
      return Long.MAX_VALUE;
    }
    return tenacity <= LINEAR_TENACITY
        ? 50 * MICROS_NS * tenacity
        : (long) (500 * MICROS_NS * Math.pow(1.15, tenacity - LINEAR_TENACITY));
  }

  private void evicted(int database, byte[] bytes, int offset, int length) {
    try {
      deletion.clear();
      deletion.array(2);
      deletion.bulk(settings.unlinks ? UNLINK : DELETE);
      deletion.bulk(bytes, offset, length);
      stream.append(database, deletion.bytes(), 0, deletion.size());
    } catch (RuntimeException | VirtualMachineError e) {
      throw PartialWriteError.of("the deletion of an evicted key", e);
    }
    events.emit(EventClass.EVICTED, "evicted", database, bytes, offset, length);
  }

  /** Counts the clients' buffers, and evicts the largest clients if they exceed their limit. */
  private void measureClients() {
    long bytes = 0;
    long smallBytes = 0;
    for (Session session : clients.sessions()) {
      long ownBytes = countsTowardLimit(session) ? session.memoryBytes() : 0;
      bytes += ownBytes;
      smallBytes += Math.min(ownBytes, MemoryBudgets.SMALL_BYTES);
    }
    if (settings.maxClientBytes > 0 && bytes > settings.maxClientBytes) {
      bytes =
          clients.closeLargest(
              MaxMemoryEnforcer::isEvictable, Session::memoryBytes, bytes, settings.maxClientBytes);
    }
    clientBytes = Math.min(bytes, smallBytes);
    reservedClientBytes = bytes - clientBytes;
  }

  /**
   * Whether a client's buffers count toward the limit. Replica buffers do not, because each
   * eviction would grow them and cause more evictions.
   */
  private static boolean countsTowardLimit(Session session) {
    return session.kind() == ClientKind.NORMAL || session.kind() == ClientKind.PUBSUB;
  }

  private static boolean isEvictable(Session session) {
    return countsTowardLimit(session) && session.isEvictable();
  }

  /** Returns the memory of the data, and of the state and buffers of clients. */
  public long usedBytes() {
    account.update();
    return countedBytes() + reservedClientBytes;
  }

  /** Reports the fields of INFO memory that compare the count with the process's real memory. */
  void reportAccounting(StatsSink out) {
    out.count("mem_client_state", account.reported(MemoryKind.CLIENT_STATE))
        .count("mem_snapshot", account.reported(MemoryKind.SNAPSHOT))
        .count("mem_uncounted", share.process().uncountedBytes())
        .count("mem_capacity", share.maxLiveBytes())
        .metricOnly("memory_limit", share.effectiveLimitBytes(settings.maxBytes))
        .count("mem_not_counted_for_evict", reservedClientBytes)
        .count("mem_throttled_ms", backpressure.heldMs());
    for (MemoryKind kind : MemoryKind.values()) {
      out.count("mem_ledger_" + kind.label(), share.ledger().bytes(kind));
    }
  }

  /** Returns the highest observed memory use. */
  long peakBytes() {
    peakBytes = Math.max(peakBytes, usedBytes());
    return peakBytes;
  }

  /** {@code maxmemory}, for all copies of the process together; 0: none. */
  public long limitBytes() {
    return settings.maxBytes;
  }

  /** Returns how much this copy can store before it evicts keys or rejects writes. */
  long shareBytes() {
    return limitBytes;
  }

  /** Returns the data's size as a percentage of this copy's share, which a replica can exceed. */
  public long dataPercent() {
    return 100 * withOverhead(account.dataBytes()) / Math.max(1, limitBytes);
  }

  /** Whether the policy evicts keys instead of refusing writes. */
  public boolean evicts() {
    return eviction.policy() != EvictionPolicy.NOEVICTION;
  }

  /** {@code maxmemory-policy}. */
  String policy() {
    EvictionPolicy policy = eviction.policy();
    return policy.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Connections closed to save memory. */
  public long evictedClients() {
    return clients.evicted();
  }

  /** Returns how long the limit has currently been exceeded; 0 if it is not. */
  long overLimitMs() {
    return overSinceMs == 0 ? 0 : clock.monotonicMs() - overSinceMs;
  }

  /** Returns the total time spent over the limit. */
  long totalOverLimitMs() {
    return totalOverMs + overLimitMs();
  }
}
