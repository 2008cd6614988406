package io.vedette.store.keyspace;

import io.vedette.protocol.resp.RespLimits;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.keyspace.listener.ExpiryListener;
import io.vedette.store.keyspace.scripts.FunctionLibraries;
import io.vedette.store.keyspace.scripts.ScriptCache;
import io.vedette.store.keyspace.table.AccessClock;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.table.EntryTable;
import io.vedette.store.keyspace.value.PackedLimits;
import io.vedette.store.keyspace.value.ValueViews;
import io.vedette.store.reply.ReplyTable;
import io.vedette.store.transaction.CommitRecords;
import io.vedette.store.transaction.LockTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * All data of one shard copy: the numbered databases, scripts, function libraries and transaction
 * state. It also holds the current time and the policy for expired keys.
 */
public final class Keyspace {
  private final Database[] databases;
  private final RandomGenerator random;
  private final long hashSeed;
  private final KeyspaceMigration migration;
  private final AccessClock accessClock;
  private final LazyFree lazyFree;
  private long maxStringBytes = RespLimits.AUTHENTICATED.maxBulkBytes();
  private final KeyspaceStats stats;
  private final KeyspaceListeners listeners;
  private final PackedLimits limits;
  private final FunctionLibraries libraries = new FunctionLibraries();
  private final ScriptCache scripts = new ScriptCache();
  private final DroppedData dropped = new DroppedData();
  private final LockTable locks = new LockTable();
  private final CommitRecords commitRecords = new CommitRecords();
  private final ReplyTable replies = new ReplyTable();
  private final SubscribedProxies subscribedProxies = new SubscribedProxies();

  /** Null unless the running command's key accesses must be checked. */
  private KeyGuard guard;

  private ExpiryPolicy expiryPolicy = ExpiryPolicy.DELETE;
  private long expirySuspendedUntilMs;
  private long nowMs;
  private KeyPlacement placement = KeyPlacement.DEFAULT;

  /** One more than the highest database number that was ever used. */
  int usedDatabases;

  private Consumer<int[]> replacementListener = _ -> {};
  private boolean recordsAccess = true;
  private boolean activeExpiryEnabled = true;
  private BooleanSupplier hidesExpired = () -> false;
  private SnapshotCursor snapshot;
  private long lastSnapshotNumber;

  /**
   * @param databases the number of databases, at least 1
   * @param random the source of the hash seed and of random keys
   * @param expiryListener notified of keys deleted under {@link ExpiryPolicy#DELETE}
   */
  public Keyspace(int databases, RandomGenerator random, ExpiryListener expiryListener) {
    this(databases, random.nextLong(), random, expiryListener);
  }

  /** Creates a keyspace with a given {@code HashSeed}. */
  public Keyspace(
      int databases, long hashSeed, RandomGenerator random, ExpiryListener expiryListener) {
    this(
        databases,
        hashSeed,
        random,
        expiryListener,
        new LazyFree(),
        new KeyspaceStats(),
        new PackedLimits());
  }

  /** Creates an empty keyspace that shares the settings and statistics of another. */
  Keyspace(Keyspace other, ExpiryListener expiryListener) {
    this(
        other.databases(),
        other.hashSeed,
        other.random,
        expiryListener,
        other.lazyFree,
        other.stats,
        other.limits);
  }

  private Keyspace(
      int databases,
      long hashSeed,
      RandomGenerator random,
      ExpiryListener expiryListener,
      LazyFree lazyFree,
      KeyspaceStats stats,
      PackedLimits limits) {
    this.lazyFree = lazyFree;
    this.stats = stats;
    this.limits = limits;
    if (databases < 1) {
      throw new IllegalArgumentException("at least one database is required, got " + databases);
    }
    this.databases = new Database[databases];
    this.migration = new KeyspaceMigration(this, this.databases);
    this.random = random;
    this.accessClock = new AccessClock(random);
    this.hashSeed = hashSeed;
    this.listeners = new KeyspaceListeners(this.databases, migration, stats, expiryListener);
  }

  /** Returns the number of databases, which are numbered from 0. */
  public int databases() {
    return databases.length;
  }

  /** Returns the database with this number. It is the same object for the life of the keyspace. */
  public Database database(int index) {
    Database database = databases[index];
    if (database == null) {
      database = new Database(this, index, newTable());
      database.watchedKeys().listener(listeners.changeListener);
      databases[index] = database;
      usedDatabases = Math.max(usedDatabases, index + 1);
    }
    return database;
  }

  /** Returns the database with this number, or null if it has never been used. */
  public Database existing(int index) {
    return databases[index];
  }

  /** Returns the databases that have keys, in ascending order. */
  public List<Database> nonEmpty() {
    List<Database> found = new ArrayList<>();
    for (Database database : databases) {
      if (database != null && database.size() > 0) {
        found.add(database);
      }
    }
    return found;
  }

  EntryTable newTable() {
    return migration.counting(new EntryTable(hashSeed));
  }

  EntryTable newTable(long expectedEntries) {
    return migration.counting(EntryTable.withCapacity(expectedEntries, hashSeed));
  }

  public KeyspaceMigration migration() {
    return migration;
  }

  /**
   * Whether expiry and eviction must skip an entry, because it is locked or another shard owns it.
   */
  public boolean isPinned(Object entry) {
    return migration.hides(entry) || isLocked(entry);
  }

  public boolean isLocked(Object entry) {
    return !locks.isEmpty()
        && locks.isLocked(
            Entry.keyBytes(entry), Entry.keyOffset(entry), Entry.keyLength(entry), true);
  }

  /** Returns the mapping of keys to slots in the copy's current topology. */
  public KeyPlacement placement() {
    return placement;
  }

  public void setPlacement(KeyPlacement placement) {
    this.placement = placement;
  }

  /**
   * Records that these slots now belong to another shard. Their watched keys count as modified.
   * Client-side caches are invalidated, because this shard no longer reports changes to them.
   */
  public void leave(SlotSet slots) {
    for (Database database : databases) {
      if (database != null) {
        database.watchedKeys().touch(placement, slots);
      }
    }
    if (listeners.changeListener != null) {
      listeners.changeListener.onExchange();
    }
  }

  /** Sets the time used for expiry, in Unix milliseconds. It is constant during a command. */
  public void advanceTo(long nowMs) {
    this.nowMs = nowMs;
    accessClock.advanceTo(nowMs);
  }

  public long nowMs() {
    return nowMs;
  }

  /** Sets whether lookups update a key's LRU or LFU data. The default is true. */
  public void recordsAccess(boolean recordsAccess) {
    this.recordsAccess = recordsAccess;
  }

  /** Whether expired keys are deleted in the background, without being accessed. */
  boolean activeExpiryEnabled() {
    return activeExpiryEnabled;
  }

  public void activeExpiryEnabled(boolean activeExpiryEnabled) {
    this.activeExpiryEnabled = activeExpiryEnabled;
  }

  boolean recordsAccess() {
    return recordsAccess;
  }

  /** Returns the maximum length of a string that a client may build: {@code proto-max-bulk-len}. */
  public long maxStringBytes() {
    return maxStringBytes;
  }

  public void maxStringBytes(long maxStringBytes) {
    this.maxStringBytes = maxStringBytes;
  }

  public LazyFree lazyFree() {
    return lazyFree;
  }

  /** Returns the clock for the entries' LRU or LFU data. */
  public AccessClock accessClock() {
    return accessClock;
  }

  /** Returns the source of all random choices. */
  public RandomGenerator random() {
    return random;
  }

  /** Returns the size limits up to which collections use a packed encoding. */
  public PackedLimits limits() {
    return limits;
  }

  /** Returns the function libraries, which are stored with the data. */
  public FunctionLibraries libraries() {
    return libraries;
  }

  /** Returns the reporter for incoming data that this keyspace does not keep. */
  public DroppedData dropped() {
    return dropped;
  }

  /** Returns the locks that cross-shard transactions hold. */
  public LockTable locks() {
    return locks;
  }

  /** The commit records of transactions that this shard coordinates. */
  public CommitRecords commitRecords() {
    return commitRecords;
  }

  /** Returns the replies that proxies may ask for after a failover. */
  public ReplyTable replies() {
    return replies;
  }

  public SubscribedProxies subscribedProxies() {
    return subscribedProxies;
  }

  /** Sets the guard that sees every access to a key; null for none. */
  public void guard(KeyGuard guard) {
    this.guard = guard;
  }

  void beforeAccess(Database database, byte[] key, int offset, int length, boolean isWrite) {
    if (guard != null) {
      guard.beforeAccess(database, key, offset, length, isWrite);
    }
  }

  /**
   * Sets the listener that gets the indexes of the databases that a command is about to flush or
   * swap. It may change keys.
   */
  public void setReplacementListener(Consumer<int[]> listener) {
    replacementListener = listener;
  }

  void beforeReplacing(int... indexes) {
    KeyGuard ofCommand = guard;
    if (ofCommand != null) {
      ofCommand.beforeReplacingDatabase();
    }
    guard = null;
    replacementListener.accept(indexes);
    guard = ofCommand;
  }

  /**
   * Returns the script cache for EVALSHA. It is kept with the data, so that a copy that receives
   * the data also gets the scripts.
   */
  public ScriptCache scripts() {
    return scripts;
  }

  public KeyspaceListeners listeners() {
    return listeners;
  }

  public KeyspaceStats stats() {
    return stats;
  }

  /** Returns the policy that currently applies to expired keys. */
  public ExpiryPolicy expiryPolicy() {
    boolean hides = expiryPolicy == ExpiryPolicy.DELETE && hidesExpired.getAsBoolean();
    return hides ? ExpiryPolicy.HIDE : spares() ? ExpiryPolicy.SPARE : expiryPolicy;
  }

  private boolean spares() {
    return nowMs < expirySuspendedUntilMs && expiryPolicy == ExpiryPolicy.DELETE;
  }

  /** Suspends the expiry of keys and fields on a master until this Unix time. */
  public void suspendExpiryUntil(long unixMs) {
    expirySuspendedUntilMs = unixMs;
  }

  long expirySuspendedUntilMs() {
    return expirySuspendedUntilMs;
  }

  /** Whether keys past their expiry time are currently treated as missing. */
  public boolean expires() {
    return expiryPolicy != ExpiryPolicy.KEEP && !spares();
  }

  /**
   * Sets the condition under which expired keys are only hidden although the policy is to delete
   * them.
   */
  public void hidesExpired(BooleanSupplier hidesExpired) {
    this.hidesExpired = hidesExpired;
  }

  /** Sets the policy and returns the one that was set before, ignoring temporary overrides. */
  public ExpiryPolicy expiryPolicy(ExpiryPolicy policy) {
    ExpiryPolicy before = expiryPolicy;
    expiryPolicy = policy;
    return before;
  }

  /** Whether any value has fields with an expiry of their own. */
  public boolean isPartlyExpiring() {
    for (int i = 0; i < usedDatabases; i++) {
      if (databases[i] != null && databases[i].table().partlyExpiring() > 0) {
        return true;
      }
    }
    return false;
  }

  /** Returns the number of keys in all databases. */
  public long size() {
    long size = 0;
    for (Database database : databases) {
      size += database == null ? 0 : database.size();
    }
    return size;
  }

  /** Returns the memory used by a database's hash table, excluding its entries. */
  public long tableBytes(int index) {
    Database database = databases[index];
    return database == null ? 0 : database.table().ownBytes();
  }

  /** Estimates the heap used by all data. Cheap enough to call for every command. */
  public long memoryBytes() {
    long bytes = 0;
    for (int i = 0; i < usedDatabases; i++) {
      bytes += databases[i] == null ? 0 : databases[i].memoryBytes();
    }
    return bytes;
  }

  /** Exchanges the contents of two databases. */
  public void swap(int first, int second) {
    if (first != second) {
      beforeReplacing(first, second);
      database(first).swapWith(database(second));
      listeners.onDatabasesReplaced();
    }
  }

  /** Removes all keys of all databases, in a time that does not depend on the number of keys. */
  public void clear() {
    beforeReplacing(IntStream.range(0, databases.length).toArray());
    for (Database database : databases) {
      if (database != null && database.size() > 0) {
        database.empty();
      }
    }
    listeners.onDatabasesReplaced();
  }

  /**
   * Replaces all data with that of another keyspace, which must not be used afterwards. Every
   * watched key that existed before or exists now counts as modified.
   */
  public void adopt(Keyspace other) {
    libraries.replaceBy(other.libraries);
    scripts.replaceBy(other.scripts);
    locks.replaceBy(other.locks);
    commitRecords.replaceBy(other.commitRecords);
    replies.replaceBy(other.replies);
    for (int i = 0; i < databases.length; i++) {
      Database theirs = i < other.databases.length ? other.databases[i] : null;
      if (theirs != null && theirs.size() > 0) {
        database(i).swapWith(theirs);
        theirs.table().release();
      } else if (databases[i] != null && databases[i].size() > 0) {
        databases[i].empty();
      }
    }
    migration.recount();
    listeners.onDatabasesReplaced();
  }

  /** Removes all keys, functions and scripts. */
  public void reset() {
    adopt(new Keyspace(1, random, (_, _) -> {}));
  }

  /**
   * Begins a point-in-time snapshot of all databases.
   *
   * @return empty if another snapshot is still open; it must finish or be closed first
   */
  public Optional<SnapshotCursor> beginSnapshot(SnapshotConsumer consumer) {
    if (snapshot != null) {
      return Optional.empty();
    }
    snapshot = new SnapshotCursor(this, nonEmpty(), ++lastSnapshotNumber, consumer);
    return Optional.of(snapshot);
  }

  public boolean hasSnapshot() {
    return snapshot != null;
  }

  void onSnapshotClosed(SnapshotCursor closed) {
    if (snapshot == closed) {
      snapshot = null;
    }
  }

  /** Returns the 20-byte digest of DEBUG DIGEST, which does not depend on insertion order. */
  public byte[] digest(ValueViews views) {
    return KeyspaceDigest.of(this, views);
  }
}
