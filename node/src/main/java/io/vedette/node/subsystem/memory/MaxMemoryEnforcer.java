package io.vedette.node.subsystem.memory;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.SnapshotMemory;
import io.vedette.node.engine.admission.EvictionHook;
import io.vedette.node.engine.client.Clients;
import io.vedette.node.engine.propagation.PartialWriteError;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.engine.runtime.BackgroundScheduler;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.log.ReplicationLog;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.Session;
import io.vedette.store.event.EventClass;
import io.vedette.store.event.KeyspaceEvents;
import io.vedette.store.keyspace.ActiveExpiry;
import io.vedette.store.keyspace.Eviction;
import io.vedette.store.keyspace.EvictionPolicy;
import io.vedette.store.keyspace.Keyspace;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * Keeps a shard copy within its share of {@code maxmemory}. It reclaims expired data first. Then it
 * evicts keys before each command, for as long as the eviction tenacity allows, and continues
 * between later commands. Confined to the shard's thread.
 */
public final class MaxMemoryEnforcer implements EvictionHook, SnapshotMemory {
  private static final byte[] DELETE = "DEL".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] UNLINK = "UNLINK".getBytes(StandardCharsets.US_ASCII);

  /**
   * With more clients than this, their memory is not measured on every tick, unless {@code
   * maxmemory-clients} is set.
   */
  private static final int CLIENTS_PER_TICK = 500;

  private static final long MICROS_NS = 1000;

  private static final int LONG_COMMAND_BYTES = 64 * 1024;

  /** The process's memory is measured after writes of this total size. */
  private static final int CHECK_EVERY_BYTES = 1024 * 1024;

  /**
   * Up to this tenacity, each step adds 50 microseconds to the eviction time limit. Above it, each
   * step adds 15 percent.
   */
  private static final int LINEAR_TENACITY = 10;

  private static final int ENDLESS_TENACITY = 100;

  /** The pause after a search for expired data that found little. */
  private static final long RECLAIM_PAUSE_NS = 10 * BackgroundScheduler.SLICE_NS;

  private final MemorySettings settings;
  private final MemoryShare share;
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

  /** Holds the trial allocation of {@link #ensureHeapFor}. */
  private byte[] probe;

  private long limitBytes = Long.MAX_VALUE;
  private long clientBytes;
  private int ticksUnmeasured;

  private long reportedDataBytes;
  private long reportedLogBytes;
  private long snapshotBytes;

  private long peakBytes;
  private boolean full;

  /** Whether eviction is deferred because the memory over the limit holds keys being imported. */
  private boolean isDeferred;

  private long uncheckedBytes;
  private long reclaimAtNs;
  private long overSinceMs;
  private long totalOverMs;

  MaxMemoryEnforcer(
      MemorySettings settings, MemoryShare share, ShardCopyContext copy, WriteStream stream) {
    this.settings = settings;
    this.share = share;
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

  /** Applies changed settings. */
  public void settingsChanged() {
    updateShare();
    proceed();
  }

  @Override
  public void evictIfNeeded() {
    if (countedBytes() > limitBytes) {
      evict();
    } else if (full || overSinceMs != 0) {
      relieved();
    }
  }

  /** A read does not repeat a search that found nothing to evict; the next tick does. */
  @Override
  public void evictBeforeRead() {
    if (!full && !isDeferred) {
      evictIfNeeded();
    }
  }

  /**
   * A long command gets a trial allocation, because running out of heap in the middle of a write
   * would stop the process.
   */
  @Override
  public void ensureHeapFor(int commandBytes) {
    uncheckedBytes += commandBytes;
    if (uncheckedBytes + Math.abs(dataBytes() - reportedDataBytes) >= CHECK_EVERY_BYTES) {
      uncheckedBytes = 0;
      updateShare();
      share.processLimit().checkHeap();
    }
    if (commandBytes < LONG_COMMAND_BYTES) {
      return;
    }
    try {
      probe = new byte[(int) Math.min(2L * commandBytes, Integer.MAX_VALUE - 8)];
      probe = null;
    } catch (OutOfMemoryError e) {
      full = true;
    }
  }

  @Override
  public Room reserve(long bytes) {
    updateShare();
    Room room = share.reserve(snapshotBytes, bytes, reportedDataBytes + reportedLogBytes);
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

  /** Returns the memory that the data and logs of the whole process leave free. */
  public long freeBytes() {
    return share.freeBytes();
  }

  /** Returns whether commands that need memory must be refused. */
  public boolean isFull() {
    return full || share.isExhausted();
  }

  boolean isWithinLimit() {
    return !isFull() && overSinceMs == 0;
  }

  /** Does periodic work. Call it about ten times a second. */
  public void tick() {
    if (++ticksUnmeasured * CLIENTS_PER_TICK >= clients.count() || settings.maxClientBytes > 0) {
      ticksUnmeasured = 0;
      clientBytes = measureClients();
    }
    updateShare();
    peakBytes = Math.max(peakBytes, usedBytes());
    share.processLimit().tick();
    evictIfNeeded();
  }

  /** Reports this copy's memory to the process, and recomputes its limit. */
  private void updateShare() {
    ReplicationLog log = stream.log();
    long dataBytes = dataBytes();
    long logBytes = log.memoryBytes();
    share.changed(dataBytes - reportedDataBytes, logBytes - reportedLogBytes);
    reportedDataBytes = dataBytes;
    reportedLogBytes = logBytes;
    limitBytes = share.of(settings.maxBytes);
    if (evicts()) {
      // Count only the backlog, so that a lagging replica does not cause evictions.
      long backlogBytes = log.keepsBacklog() ? Math.min(logBytes, log.backlogBytes()) : 0;
      limitBytes = Math.min(limitBytes, withOverhead(share.evictionThresholdBytes(backlogBytes)));
    }
  }

  private void evict() {
    boolean replica = stream.isReplica();
    if (replica && settings.replicaIgnores || !replica && !keyspace.expiryPolicy().mayDelete()) {
      // Eviction is left to the master, or the replication log accepts no writes now.
      relieved();
      return;
    }
    if (overSinceMs == 0) {
      overSinceMs = clock.monotonicMs();
    }
    if (reclaimExpired()) {
      job.request();
      return;
    }
    isDeferred = false;
    switch (eviction.run(this::countedBytes, limitBytes, clock::monotonicNs, budgetNs())) {
      case ROOM -> relieved();
      case FULL -> full = true;
      case DEFERRED -> {
        full = false;
        isDeferred = true;
      }
      case UNDERWAY -> {
        full = false;
        job.request();
      }
    }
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

  private void relieved() {
    full = false;
    isDeferred = false;
    totalOverMs += overLimitMs();
    overSinceMs = 0;
  }

  private long countedBytes() {
    return withOverhead(dataBytes()) + clientBytes;
  }

  /** Adds an eighth for the garbage collector's tables. */
  private static long withOverhead(long dataBytes) {
    return dataBytes + (dataBytes >> 3);
  }

  private long dataBytes() {
    return keyspace.memoryBytes()
        + keyspace.locks().memoryBytes()
        + keyspace.commitRecords().memoryBytes();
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

  /** Evicts the largest clients if over the limit; returns the size of client buffers. */
  private long measureClients() {
    long bytes = 0;
    for (Session session : clients.sessions()) {
      bytes += isOrdinary(session) ? session.memoryBytes() : 0;
    }
    return settings.maxClientBytes > 0 && bytes > settings.maxClientBytes
        ? clients.closeLargest(
            MaxMemoryEnforcer::isEvictable, Session::memoryBytes, bytes, settings.maxClientBytes)
        : bytes;
  }

  /**
   * Whether a client's buffers count toward the limit. Replica buffers do not, because each
   * eviction would grow them and cause more evictions.
   */
  private static boolean isOrdinary(Session session) {
    return session.kind() == ClientKind.NORMAL || session.kind() == ClientKind.PUBSUB;
  }

  private static boolean isEvictable(Session session) {
    return isOrdinary(session) && session.isEvictable();
  }

  /** Bytes that count towards the limit: keys, values, their tables, scripts, clients' buffers. */
  public long usedBytes() {
    return countedBytes() + keyspace.scripts().sourceBytes();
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
