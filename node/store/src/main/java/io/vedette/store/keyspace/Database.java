package io.vedette.store.keyspace;

import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.Decimal;
import io.vedette.store.keyspace.layout.ArraySource;
import io.vedette.store.keyspace.table.AccessClock;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.table.EntryTable;
import io.vedette.store.keyspace.table.ObjectEntry;
import io.vedette.store.keyspace.table.PackedEntry;
import io.vedette.store.keyspace.table.Segment;
import io.vedette.store.keyspace.table.TableScan;
import io.vedette.store.keyspace.value.PackableValue;
import io.vedette.store.keyspace.value.PartlyExpiring;
import io.vedette.store.keyspace.value.StringValue;
import io.vedette.store.keyspace.value.Value;
import java.util.List;
import java.util.function.Consumer;

/**
 * One numbered database, which maps keys to values with an optional expiry.
 *
 * <p>A key is passed as a range of the caller's array and is copied only when it is stored. Every
 * write notifies the key's watchers. A small entry is returned as a copy, because the table keeps
 * it in an {@code EntrySlab}. An entry from {@link #findForWrite} may be modified in place; the
 * caller must then call {@link #changed} before anything else happens to the key.
 */
public final class Database {
  public static final long NO_EXPIRY = Entry.NO_EXPIRY;

  /** An expiry argument that keeps the key's current expiry. */
  public static final long KEEP_EXPIRY = -2;

  /** An access clock argument that records the write as an access. */
  private static final int ACCESSED = -1;

  /** The options of {@link #lookUp}. */
  private static final int WRITE = 1;

  private static final int RECORD_ACCESS = 2;
  private static final int IN_BUFFER = 4;

  private final Keyspace keyspace;
  private final int index;
  private final WatchIndex watched = new WatchIndex(this);
  final KeyExpiry expiration;
  private EntryTable table;

  Database(Keyspace keyspace, int index, EntryTable table) {
    this.keyspace = keyspace;
    this.index = index;
    this.expiration = new KeyExpiry(keyspace, this);
    this.table = table;
  }

  public int index() {
    return index;
  }

  /** Returns the number of keys, including expired keys that have not been deleted yet. */
  public long size() {
    return table.size();
  }

  /** Returns {@link #size} minus the keys that belong to another shard. */
  public long visibleSize() {
    return table.size() - (keyspace.migration().hidesKeys() ? table.moving().keys() : 0);
  }

  /** Whether {@link #visibleSize} is exact. It is too high until migrating keys are counted. */
  public boolean isVisibleSizeExact() {
    return !keyspace.migration().hidesKeys() || table.moving().isComplete();
  }

  /** Returns the table's current capacity, in keys. */
  public long slots() {
    return (long) table.segmentCount() * Segment.SLOTS;
  }

  /** Sizes an empty table for this many keys, to avoid rehashing as it grows. */
  public void presize(long keys) {
    if (table.size() == 0) {
      table = keyspace.newTable(keys);
    }
  }

  /** Returns the number of keys that have an expiry. */
  public long expiring() {
    return table.expiring();
  }

  /** Returns the mean TTL of the keys that have one; 0 if there are none. */
  public long averageTtlMs() {
    return table.averageTtlMs(keyspace.nowMs());
  }

  public long memoryBytes() {
    return table.memoryBytes();
  }

  /** Returns a key's hash, for {@link #prefetchSlot} and {@link #touchEntry}. */
  public long hash(byte[] key, int offset, int length) {
    return table.hash(key, offset, length);
  }

  /**
   * Prefetches a key's table slot. When this is done for many keys in a row, the memory accesses
   * overlap, and the commands then find the keys in the CPU cache. The return value has no meaning;
   * it keeps the reads from being optimized away.
   */
  public int prefetchSlot(long hash) {
    return table.prefetchSlot(hash);
  }

  /** Prefetches a key's entry. Call it after {@link #prefetchSlot} has been called for all keys. */
  public int touchEntry(long hash) {
    return table.prefetchEntry(hash);
  }

  /**
   * Returns a live key's entry for a read, or null. Counts a hit or miss and records the access.
   */
  public Object find(byte[] key, int offset, int length) {
    return counted(lookUp(key, offset, length, RECORD_ACCESS), key, offset, length);
  }

  /** Like {@link #find}, but allocates nothing. The entry is valid only until the next call. */
  public Object findInBuffer(byte[] key, int offset, int length) {
    return counted(lookUp(key, offset, length, RECORD_ACCESS | IN_BUFFER), key, offset, length);
  }

  /** Records an access to a key for LRU and LFU eviction, without counting a hit or miss. */
  public void recordAccess(byte[] key) {
    lookUp(key, 0, key.length, RECORD_ACCESS | IN_BUFFER);
  }

  /** Like {@link #find}, but does not record the access. For commands that inspect the key. */
  public Object findUntouched(byte[] key, int offset, int length) {
    return counted(peek(key, offset, length), key, offset, length);
  }

  private Object counted(Object entry, byte[] key, int offset, int length) {
    if (entry == null) {
      keyspace.listeners().onKeyMissed(index, key, offset, length);
    } else {
      keyspace.stats().hits++;
    }
    return entry;
  }

  /** Like {@link #findUntouched}, but emits no key miss notification. */
  public Object findWithoutMissEvent(byte[] key, int offset, int length) {
    Object entry = peek(key, offset, length);
    keyspace.stats().misses += entry == null ? 1 : 0;
    keyspace.stats().hits += entry == null ? 0 : 1;
    return entry;
  }

  /** Returns whether the key is stored, even if it has expired or is hidden. Has no side effect. */
  public boolean isStored(byte[] key, int offset, int length) {
    long hash = table.hash(key, offset, length);
    return table.segmentOf(hash).find(hash, key, offset, length) >= 0;
  }

  /** Returns a live key's entry, or null. Its only side effect is lazy expiry. */
  public Object peek(byte[] key, int offset, int length) {
    return lookUp(key, offset, length, 0);
  }

  /** Returns a live key's entry, or null. After modifying it in place, call {@link #changed}. */
  public Object findForWrite(byte[] key, int offset, int length) {
    return lookUp(key, offset, length, WRITE | RECORD_ACCESS);
  }

  /**
   * Like {@link #findForWrite}, but allocates nothing. Any call but {@link #changed} or {@link
   * #putBack} invalidates the entry.
   */
  public Object findForWriteInBuffer(byte[] key, int offset, int length) {
    return lookUp(key, offset, length, WRITE | RECORD_ACCESS | IN_BUFFER);
  }

  /** Returns the buffers of {@link #findInBuffer}. Any call but {@link #putBack} can reuse them. */
  public ArraySource buffers() {
    return table.slabs;
  }

  private Object lookUp(byte[] key, int offset, int length, int options) {
    keyspace.beforeAccess(this, key, offset, length, (options & WRITE) != 0);
    keyspace.listeners().accessListener().onRead(key, offset, length);
    long hash = table.hash(key, offset, length);
    Segment segment = table.segmentOf(hash);
    int slot = segment.find(hash, key, offset, length);
    if (slot < 0 || expiration.expireIfNeeded(segment, slot)) {
      return null;
    }
    if ((options & WRITE) != 0) {
      table.beforeChange(segment, slot);
    }
    if ((options & RECORD_ACCESS) != 0
        && (keyspace.accessClock().ignoresReads()
            ? (options & WRITE) != 0
            : keyspace.recordsAccess())) {
      segment.recordAccess(slot, keyspace.accessClock());
    }
    return (options & IN_BUFFER) != 0 ? segment.entryInBuffer(slot) : segment.entry(slot);
  }

  /** Like {@link #changed}, but does not notify watchers. */
  public void changedSilently(Object entry) {
    table.writeBack(entry);
  }

  /** Must be called after every in-place change of an entry. */
  public void changed(Object entry) {
    table.writeBack(entry);
    if (!watched.hasNoListeners()) {
      watched.touch(Entry.keyBytes(entry), Entry.keyOffset(entry), Entry.keyLength(entry), false);
    }
  }

  /**
   * Stores a hash from {@link #findForWrite} after the caller has removed some expired fields. A
   * replica reports nothing, because its master sends the same deletion.
   */
  public void putBackExpired(byte[] key, PartlyExpiring value, List<byte[]> fields) {
    boolean isReported = FieldExpiryPolicy.deletes(keyspace, table.get(key, 0, key.length));
    putBack(key, 0, key.length, value);
    if (isReported) {
      keyspace.listeners().onFieldsExpired(index, key, fields, false);
    }
  }

  /** Removes an entry on the server's own initiative, as in an eviction, and returns its key. */
  public byte[] drop(Segment segment, int slot) {
    byte[] key = segment.copyKey(slot);
    Object object = table.remove(segment, slot);
    touch(key, 0, key.length, true);
    Entry.end(object);
    return key;
  }

  /**
   * Sets a string. An integer in canonical form is stored as a number.
   *
   * @param expiresAtMs Unix milliseconds, {@link #NO_EXPIRY} or {@link #KEEP_EXPIRY}
   */
  public void putString(
      byte[] key, int offset, int length, byte[] value, int at, int bytes, long expiresAtMs) {
    if (bytes > PackedEntry.MAX_VALUE_BYTES) {
      PagedBytes copy = PagedBytes.copyOf(value, at, bytes);
      putValue(key, offset, length, new StringValue(copy), expiresAtMs);
      return;
    }
    if (Decimal.isLong(value, at, bytes)) {
      putInteger(key, offset, length, Decimal.parse(value, at, bytes), expiresAtMs);
      return;
    }
    keyspace.beforeAccess(this, key, offset, length, true);
    long hash = table.hash(key, offset, length);
    Segment segment = table.segmentOf(hash);
    int slot = expiration.expireIfDue(segment, segment.find(hash, key, offset, length));
    long expiry = expiration.absolute(expiresAtMs, segment, slot);
    if (slot >= 0 && table.overwriteString(segment, slot, value, at, bytes, expiry)) {
      segment.recordAccess(slot, keyspace.accessClock());
    } else {
      Object entry = table.strings.newEntry(key, offset, length, value, at, bytes, expiry);
      put(hash, segment, slot, entry, ACCESSED);
    }
    touch(key, offset, length, false);
  }

  /** Sets a string to the decimal form of a number; expiry as for {@link #putString}. */
  public void putInteger(byte[] key, int offset, int length, long value, long expiresAtMs) {
    keyspace.beforeAccess(this, key, offset, length, true);
    long hash = table.hash(key, offset, length);
    Segment segment = table.segmentOf(hash);
    int slot = expiration.expireIfDue(segment, segment.find(hash, key, offset, length));
    long expiry = expiration.absolute(expiresAtMs, segment, slot);
    byte[] entry = PackedEntry.ofInteger(table.slabs, key, offset, length, value, expiry);
    put(hash, segment, slot, entry, ACCESSED);
    touch(key, offset, length, false);
  }

  /** Sets a key to a value object; expiry as for {@link #putString}. */
  public void putValue(byte[] key, int offset, int length, Value value, long expiresAtMs) {
    putSilently(key, offset, length, value, expiresAtMs);
    touch(key, offset, length, false);
  }

  /**
   * Like {@link #putValue}, but does not notify watchers. For use when the content is unchanged.
   * Returns the entry.
   */
  public Object putSilently(byte[] key, int offset, int length, Value value, long expiresAtMs) {
    return putSilently(key, offset, length, value, expiresAtMs, ACCESSED);
  }

  private Object putSilently(
      byte[] key, int offset, int length, Value value, long expiresAtMs, int clock) {
    keyspace.beforeAccess(this, key, offset, length, true);
    long hash = table.hash(key, offset, length);
    Segment segment = table.segmentOf(hash);
    int slot = expiration.expireIfDue(segment, segment.find(hash, key, offset, length));
    Object entry =
        Entry.of(key, offset, length, value, expiration.absolute(expiresAtMs, segment, slot));
    put(hash, segment, slot, entry, clock);
    return entry;
  }

  /**
   * Stores a modified value that is new or came from {@link #findForWrite}. The key keeps its
   * expiry and the access time that was recorded by the lookup.
   */
  public void putBack(byte[] key, int offset, int length, Value modified) {
    Value value = modified instanceof PartlyExpiring partly ? partly.settled() : modified;
    long hash = table.hash(key, offset, length);
    Segment segment = table.segmentOf(hash);
    int slot = segment.find(hash, key, offset, length);
    Object old = slot < 0 ? null : segment.object(slot);
    int clock = slot < 0 ? keyspace.accessClock().fresh() : segment.accessClock(slot);
    if (value instanceof PackableValue packable && packable.isPacked() && packable.from() > 0) {
      byte[] entry = packable.bytes();
      PackedEntry.setForm(entry, packable.form());
      if (entry != old) {
        put(hash, segment, slot, entry, clock);
      } else if (value instanceof PartlyExpiring partly) {
        segment.noteExpiry(partly.earliestExpiryMs());
      }
      touch(key, offset, length, false);
    } else if (old instanceof ObjectEntry object && object.value() == value) {
      changed(object);
    } else {
      putSilently(key, offset, length, value, KEEP_EXPIRY, clock);
      touch(key, offset, length, false);
    }
  }

  /**
   * Like {@link #putBack} for a value that is not packed, but does not notify watchers or blocked
   * clients.
   */
  public void putBackSilently(byte[] key, int offset, int length) {
    changedSilently(table.get(key, offset, length));
    keyspace.listeners().accessListener().onSilentChange(key, offset, length);
  }

  /** Sets a key to a copy of another entry's value. */
  public void putCopyOf(Object source, byte[] key, int offset, int length, long expiresAtMs) {
    Object copy = source instanceof ObjectEntry entry ? entry.copy() : source;
    putMoved(copy, key, offset, length, expiresAtMs);
  }

  /** Sets a key to the value of a removed entry. A large value is moved, not copied. */
  public void putMoved(Object removed, byte[] key, int offset, int length, long expiresAtMs) {
    if (removed instanceof ObjectEntry entry) {
      if (entry.value() instanceof StringValue string && string.fitsSlab()) {
        putString(key, offset, length, string.bytes(), 0, string.length(), expiresAtMs);
      } else {
        putValue(key, offset, length, entry.value(), expiresAtMs);
      }
      return;
    }
    keyspace.beforeAccess(this, key, offset, length, true);
    byte[] entry = PackedEntry.withKey((byte[]) removed, key, offset, length, expiresAtMs);
    long hash = table.hash(key, offset, length);
    Segment segment = table.segmentOf(hash);
    put(hash, segment, segment.find(hash, key, offset, length), entry, ACCESSED);
    touch(key, offset, length, false);
  }

  private void put(long hash, Segment segment, int slot, Object entry, int clock) {
    AccessClock current = keyspace.accessClock();
    if (slot < 0) {
      Entry.setAccessClock(entry, clock == ACCESSED ? current.fresh() : clock);
      table.add(hash, entry);
      keyspace.listeners().onKeyCreated(index, entry);
    } else {
      Entry.setAccessClock(
          entry, clock == ACCESSED ? current.used(segment.accessClock(slot)) : clock);
      table.replace(segment, slot, entry);
    }
  }

  /** Removes a live key; returns whether it existed. */
  public boolean delete(byte[] key, int offset, int length) {
    Object entry = remove(key, offset, length, IN_BUFFER);
    Entry.end(entry);
    return entry != null;
  }

  /** Removes a live key and returns its entry, which the caller then owns, or null. */
  public Object remove(byte[] key, int offset, int length) {
    return Entry.detach(remove(key, offset, length, 0));
  }

  private Object remove(byte[] key, int offset, int length, int options) {
    keyspace.beforeAccess(this, key, offset, length, true);
    keyspace.listeners().accessListener().onRead(key, offset, length);
    long hash = table.hash(key, offset, length);
    Segment segment = table.segmentOf(hash);
    int slot = segment.find(hash, key, offset, length);
    if (slot < 0 || expiration.expireIfNeeded(segment, slot)) {
      return null;
    }
    Object entry = options == IN_BUFFER ? segment.entryInBuffer(slot) : segment.entry(slot);
    table.remove(segment, slot);
    touch(key, offset, length, true);
    return entry;
  }

  /**
   * Sets a live key's expiry, or removes it with {@link #NO_EXPIRY}; returns whether the key
   * exists.
   */
  public boolean setExpiry(byte[] key, int offset, int length, long expiresAtMs) {
    Object entry = findForWrite(key, offset, length);
    if (entry == null) {
      return false;
    }
    long hash = table.hash(key, offset, length);
    Segment segment = table.segmentOf(hash);
    table.setExpiry(segment, segment.find(hash, key, offset, length), entry, expiresAtMs);
    touch(key, offset, length, false);
    return true;
  }

  /** Returns the entry of a live key, chosen about uniformly at random; null if there is none. */
  public Object randomEntry() {
    keyspace.listeners().accessListener().onReadAll();
    return RandomEntry.pick(this, keyspace);
  }

  /**
   * Visits some entries after the cursor, with the guarantee of Redis's SCAN: an entry that exists
   * from the start to the end of a full scan is visited at least once.
   *
   * @param cursor 0 to begin, otherwise the result of the previous call
   * @param count the approximate number of entries to visit
   * @param visitor as for {@link #forEach}
   * @return the next cursor, or 0 at the end; never negative and at most 44 bits long
   */
  public long scan(long cursor, long count, Consumer<Object> visitor) {
    keyspace.listeners().accessListener().onReadAll();
    return TableScan.scan(table, cursor, count, visitor);
  }

  /**
   * Visits every entry, expired ones included. The visitor must neither keep an entry nor change
   * the database.
   */
  public void forEach(Consumer<Object> visitor) {
    keyspace.listeners().accessListener().onReadAll();
    table.forEach(visitor);
  }

  /** Whether the entry is past its expiry time and the current policy treats it as missing. */
  public boolean isExpired(Object entry) {
    return expiration.isPast(Entry.expiresAtMs(entry));
  }

  /** Whether any key or hash field has an expiry. */
  public boolean hasExpiries() {
    return table.hasExpiring();
  }

  /** Whether the key, or one of its hash fields, is past its expiry time but not deleted yet. */
  public boolean hasExpiredData(byte[] key, int offset, int length) {
    return expiration.hasExpiredData(table.get(key, offset, length));
  }

  /** Removes all keys by dropping the table at once. */
  public void clear() {
    keyspace.beforeReplacing(index);
    empty();
    keyspace.listeners().onDatabasesReplaced();
  }

  /** Like {@link #clear}, but the caller must notify the change listeners. */
  void empty() {
    watched.touchAll(table, null);
    table.release();
    table = keyspace.newTable();
  }

  /** Exchanges the contents of two databases. */
  void swapWith(Database other) {
    EntryTable mine = table;
    watched.touchAll(mine, other.table);
    other.watched.touchAll(other.table, mine);
    table = other.table;
    other.table = mine;
  }

  void touch(byte[] key, int offset, int length, boolean deleted) {
    if (!watched.hasNoListeners()) {
      watched.touch(key, offset, length, deleted);
    }
  }

  public WatchIndex watchedKeys() {
    return watched;
  }

  public EntryTable table() {
    return table;
  }
}
