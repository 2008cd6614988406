package io.vedette.store.keyspace;

import io.vedette.protocol.resp.RespLimits;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.transaction.CommitRecords;
import io.vedette.store.transaction.LockTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * All data of one shard copy: the numbered databases, scripts, function libraries and transaction
 * state. It also holds the current time and the policy for expired keys.
 */
public final class Keyspace {
  private final Database[] databases;
  private final RandomGenerator random;
  private final long hashSeed;
  private final AccessClock accessClock;
  private final LazyFree lazyFree = new LazyFree();
  private long maxStringBytes = RespLimits.AUTHENTICATED.maxBulkBytes();
  private final EntryArrayPool arrays = new EntryArrayPool();
  private final KeyspaceStats stats = new KeyspaceStats();
  private final PackedLimits limits = new PackedLimits();
  private final FunctionLibraries libraries = new FunctionLibraries();
  private final ScriptCache scripts = new ScriptCache();
  private final LockTable locks = new LockTable();
  private final CommitRecords commitRecords = new CommitRecords();

  /** Null unless a command runs that must be checked. */
  private KeyGuard guard;

  private ExpiryListener expiryListener;
  private KeyListener keyListener;
  private final List<ChangeListener> changeListeners = new ArrayList<>(2);
  private ChangeListener changeListener;
  private ExpiryPolicy expiryPolicy = ExpiryPolicy.DELETE;
  private long sparesUntilMs;
  private long nowMs;

  /** No database from this number on was ever used. */
  private int usedDatabases;

  /** Null if no keys move between shards. */
  private MigratingKeys moving;

  /** The same as long as they are another shard's. */
  private MigratingKeys hidden;

  private long exchanges;
  private boolean notesAccess = true;
  private boolean activeExpiryEnabled = true;
  private BooleanSupplier hidesExpired = () -> false;
  private SnapshotCursor snapshot;
  private long lastSnapshotNumber;

  /**
   * @param databases how many there are, at least 1
   * @param random source of the hash seed and of random keys
   * @param expiryListener hears of keys deleted under {@link ExpiryPolicy#DELETE}
   */
  public Keyspace(int databases, RandomGenerator random, ExpiryListener expiryListener) {
    if (databases < 1) {
      throw new IllegalArgumentException("at least one database is required, got " + databases);
    }
    this.databases = new Database[databases];
    this.random = random;
    this.accessClock = new AccessClock(random);
    this.hashSeed = random.nextLong();
    this.expiryListener = expiryListener;
  }

  /** How many databases there are; their numbers are 0 to one less. */
  public int databases() {
    return databases.length;
  }

  /** The database of this number; the same object for as long as the key space lives. */
  public Database database(int index) {
    Database database = databases[index];
    if (database == null) {
      database = new Database(this, index, newTable());
      database.watchedKeys().listener(changeListener);
      databases[index] = database;
      usedDatabases = Math.max(usedDatabases, index + 1);
    }
    return database;
  }

  /** The database of this number, or null if nobody has used it yet. */
  Database existing(int index) {
    return databases[index];
  }

  /** The databases that have keys, in order of their numbers. */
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
    return counting(new EntryTable(hashSeed));
  }

  EntryTable newTable(long expectedEntries) {
    return counting(EntryTable.withCapacity(expectedEntries, hashSeed));
  }

  // ---- keys that move between shards

  private EntryTable counting(EntryTable table) {
    table.moving(moving == null ? null : new SlotCount(moving, table.size() == 0));
    return table;
  }

  /** Says which keys move between shards from now on; null: none do, which costs nothing. */
  public void moving(MigratingKeys now) {
    boolean areCounted =
        now == null ? moving == null : moving != null && moving.slots().equals(now.slots());
    moving = now;
    hidden = now != null && now.areHidden() ? now : null;
    if (!areCounted) {
      recount();
    }
  }

  private void recount() {
    for (Database database : databases) {
      if (database != null) {
        counting(database.table());
      }
    }
  }

  /**
   * Goes on counting the keys that move, for some time and at most a segment more.
   *
   * @param nanoTime a monotonic clock
   * @return whether all are counted
   */
  public boolean countMoving(LongSupplier nanoTime, long budgetNs) {
    long deadline = nanoTime.getAsLong() + budgetNs;
    for (int i = 0; i < usedDatabases; i++) {
      EntryTable table = databases[i] == null ? null : databases[i].table();
      while (table != null && table.moving() != null && !table.moving().isComplete()) {
        if (nanoTime.getAsLong() - deadline >= 0) {
          return false;
        }
        table.moving().step(table);
      }
    }
    return true;
  }

  /** How many keys move between shards, as far as they are counted. */
  public long movingKeys() {
    long keys = 0;
    for (int i = 0; i < usedDatabases; i++) {
      SlotCount count = databases[i] == null ? null : databases[i].table().moving();
      keys += count == null ? 0 : count.keys();
    }
    return keys;
  }

  /** Whether any keys are here that are another shard's, or may be. */
  boolean hidesKeys() {
    return hidden != null;
  }

  /** Whether a key is another shard's, so that nobody may see it here. */
  public boolean hides(byte[] key, int offset, int length) {
    return hidden != null
        && hidden.has(key, offset, length)
        && (guard == null || !guard.isShipped(key, offset, length));
  }

  /** The same of an entry. */
  public boolean hides(Object entry) {
    return hidden != null
        && hides(Entry.keyBytes(entry), Entry.keyOffset(entry), Entry.keyLength(entry));
  }

  /** Whether expiry and eviction must leave an entry alone: it is another shard's, or locked. */
  boolean isPinned(Object entry) {
    return hides(entry) || isLocked(entry);
  }

  boolean isLocked(Object entry) {
    return !locks.isEmpty()
        && locks.isLocked(
            Entry.keyBytes(entry), Entry.keyOffset(entry), Entry.keyLength(entry), true);
  }

  /** Whether it makes no difference to anybody if an entry is deleted. */
  boolean isOfNoUse(Object entry) {
    return hides(entry) && hidden.fate() == MigratingKeys.Fate.LEFT;
  }

  /**
   * The keys of these slots are another shard's from now on. Who watches some must take them for
   * changed, and who keeps copies will not hear of changes any more.
   */
  public void leave(SlotSet slots) {
    for (Database database : databases) {
      if (database != null) {
        database.watchedKeys().touch(slots);
      }
    }
    if (changeListener != null) {
      changeListener.onExchange();
    }
  }

  /** How often whole databases got another content. */
  public long exchanges() {
    return exchanges;
  }

  // ---- time

  /** Sets the time by which keys expire: Unix milliseconds; constant during one command. */
  public void advanceTo(long nowMs) {
    this.nowMs = nowMs;
    accessClock.advanceTo(nowMs);
  }

  public long nowMs() {
    return nowMs;
  }

  /** Says whether lookups count as uses of their keys, which is so unless said otherwise. */
  public void notesAccess(boolean now) {
    notesAccess = now;
  }

  /** Whether keys whose time has come are deleted though nobody asks for them. */
  boolean activeExpiryEnabled() {
    return activeExpiryEnabled;
  }

  public void activeExpiryEnabled(boolean now) {
    activeExpiryEnabled = now;
  }

  void noteAccess(Object entry) {
    if (notesAccess) {
      Entry.setAccessClock(entry, accessClock.used(Entry.accessClock(entry)));
    }
  }

  EntryArrayPool arrays() {
    return arrays;
  }

  /** Most bytes of a string that a client may build: {@code proto-max-bulk-len}. */
  public long maxStringBytes() {
    return maxStringBytes;
  }

  public void maxStringBytes(long now) {
    maxStringBytes = now;
  }

  /** What the configuration says of deletions. */
  public LazyFree lazyFree() {
    return lazyFree;
  }

  /** What entries remember of their use. */
  public AccessClock accessClock() {
    return accessClock;
  }

  /** Source of every random choice. */
  public RandomGenerator random() {
    return random;
  }

  /** Up to where collections stay packed. */
  public PackedLimits limits() {
    return limits;
  }

  /** The libraries of functions, which belong to the data. */
  public FunctionLibraries libraries() {
    return libraries;
  }

  /** The keys that cross-shard transactions hold. */
  public LockTable locks() {
    return locks;
  }

  /** The commit records of transactions that this shard coordinates. */
  public CommitRecords commitRecords() {
    return commitRecords;
  }

  /** Sets the guard that sees every access to a key; null for none. */
  public void guard(KeyGuard now) {
    guard = now;
  }

  void beforeAccess(Database database, byte[] key, int offset, int length, boolean isWrite) {
    if (guard != null) {
      guard.beforeAccess(database, key, offset, length, isWrite);
    }
  }

  void beforeReplacingDatabase() {
    if (guard != null) {
      guard.beforeReplacingDatabase();
    }
  }

  /**
   * The scripts that EVALSHA finds: kept with the data, so that who takes these over knows them.
   */
  public ScriptCache scripts() {
    return scripts;
  }

  public KeyspaceStats stats() {
    return stats;
  }

  /** What becomes of keys whose time has come at this moment. */
  public ExpiryPolicy expiryPolicy() {
    boolean hides = expiryPolicy == ExpiryPolicy.DELETE && hidesExpired.getAsBoolean();
    return hides ? ExpiryPolicy.HIDE : spares() ? ExpiryPolicy.SPARE : expiryPolicy;
  }

  private boolean spares() {
    return nowMs < sparesUntilMs && expiryPolicy == ExpiryPolicy.DELETE;
  }

  /** Before this Unix time a master takes no key or field for expired. */
  public void suspendExpiryUntil(long unixMs) {
    sparesUntilMs = unixMs;
  }

  /** Whether keys are gone when their time has come. */
  boolean expires() {
    return expiryPolicy != ExpiryPolicy.KEEP && !spares();
  }

  /** Asked when the policy would delete keys: whether they are only to be hidden at this moment. */
  public void hidesExpired(BooleanSupplier now) {
    hidesExpired = now;
  }

  /** Sets it; answers the one that was set before, whatever has overruled that for a moment. */
  public ExpiryPolicy expiryPolicy(ExpiryPolicy policy) {
    ExpiryPolicy before = expiryPolicy;
    expiryPolicy = policy;
    return before;
  }

  public void expiryListener(ExpiryListener listener) {
    expiryListener = listener;
  }

  /** Has a listener hear of new and of missed keys; null: nobody, which costs nothing. */
  public void keyListener(KeyListener listener) {
    keyListener = listener;
  }

  /** Has one more listener hear of every change; without any, changes cost nothing more. */
  public void addChangeListener(ChangeListener listener) {
    changeListeners.add(listener);
    installChangeListeners();
  }

  /** It hears of no change any more. */
  public void removeChangeListener(ChangeListener listener) {
    changeListeners.remove(listener);
    installChangeListeners();
  }

  private void installChangeListeners() {
    changeListener = ChangeListeners.of(changeListeners);
    for (Database database : databases) {
      if (database != null) {
        database.watchedKeys().listener(changeListener);
      }
    }
  }

  /** Whole databases have another content now. */
  void onDatabasesReplaced() {
    exchanges++;
    if (changeListener != null) {
      changeListener.onExchange();
    }
  }

  void onKeyCreated(int database, Object entry) {
    if (keyListener != null && !hides(entry)) {
      byte[] bytes = Entry.keyBytes(entry);
      keyListener.onNew(database, bytes, Entry.keyOffset(entry), Entry.keyLength(entry));
    }
  }

  void onKeyMissed(int database, byte[] key, int offset, int length) {
    stats.misses++;
    if (keyListener != null) {
      keyListener.onMiss(database, key, offset, length);
    }
  }

  void onKeyExpired(int database, byte[] key) {
    stats.expiredKeys++;
    expiryListener.onExpired(database, key);
  }

  void onFieldsExpired(int database, byte[] key, List<byte[]> parts, boolean all) {
    expiryListener.onPartsExpired(database, key, parts, all);
  }

  /** Whether parts of any value expire while their keys stay. */
  public boolean isPartlyExpiring() {
    for (int i = 0; i < usedDatabases; i++) {
      if (databases[i] != null && databases[i].table().partlyExpiring() > 0) {
        return true;
      }
    }
    return false;
  }

  /** Number of keys in all databases. */
  public long size() {
    long size = 0;
    for (Database database : databases) {
      size += database == null ? 0 : database.size();
    }
    return size;
  }

  /** The part of a database's memory that finds its entries. */
  public long tableBytes(int index) {
    Database database = databases[index];
    return database == null ? 0 : database.table().ownBytes();
  }

  /** Estimate of the heap that all data occupies; cheap enough to be asked at every command. */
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
      beforeReplacingDatabase();
      database(first).swapWith(database(second));
      onDatabasesReplaced();
    }
  }

  /** Removes all keys of all databases; the work does not depend on their number. */
  public void clear() {
    beforeReplacingDatabase();
    for (Database database : databases) {
      if (database != null && database.size() > 0) {
        database.empty();
      }
    }
    onDatabasesReplaced();
  }

  /**
   * Replaces all data by those of another key space, which is of no use afterwards. Watchers of any
   * key that existed before or exists now are touched.
   */
  public void adopt(Keyspace other) {
    libraries.replaceBy(other.libraries);
    scripts.replaceBy(other.scripts);
    locks.replaceBy(other.locks);
    commitRecords.replaceBy(other.commitRecords);
    for (int i = 0; i < databases.length; i++) {
      Database theirs = i < other.databases.length ? other.databases[i] : null;
      if (theirs != null && theirs.size() > 0) {
        database(i).swapWith(theirs);
        theirs.table().release();
      } else if (databases[i] != null && databases[i].size() > 0) {
        databases[i].empty();
      }
    }
    if (moving != null) {
      recount();
    }
    onDatabasesReplaced();
  }

  /** Removes all keys, functions and scripts. */
  public void reset() {
    adopt(new Keyspace(1, random, expiryListener));
  }

  /**
   * Begins a snapshot of all databases as they are now.
   *
   * @return empty if another snapshot is still open: it must end or be closed first
   */
  public Optional<SnapshotCursor> beginSnapshot(SnapshotConsumer consumer) {
    if (snapshot != null) {
      return Optional.empty();
    }
    snapshot = new SnapshotCursor(this, nonEmpty(), ++lastSnapshotNumber, consumer);
    return Optional.of(snapshot);
  }

  /** Whether a snapshot is open. */
  public boolean hasSnapshot() {
    return snapshot != null;
  }

  void onSnapshotClosed(SnapshotCursor closed) {
    if (snapshot == closed) {
      snapshot = null;
    }
  }

  /** 20 bytes that equal data yields in any order of insertion: Redis's DEBUG DIGEST. */
  public byte[] digest(ValueViews views) {
    return KeyspaceDigest.of(this, views);
  }
}
