package io.vedette.store.snapshot;

import io.vedette.protocol.rdb.CutFields;
import io.vedette.protocol.rdb.RdbDecoder;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbVisitor;
import io.vedette.protocol.rdb.Slice;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.store.command.CommandError;
import io.vedette.store.keyspace.BulkLoad;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.DroppedData;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.scripts.CachedScript;
import io.vedette.store.keyspace.scripts.ScriptCache;
import io.vedette.store.keyspace.value.PackableValue;
import io.vedette.store.keyspace.value.Value;
import io.vedette.store.reply.ReplyRecords;
import io.vedette.store.script.LibraryHeader;
import io.vedette.store.transaction.TransactionRecords;
import io.vedette.store.type.Types;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/**
 * Loads the content of an RDB into a keyspace. Expired keys are loaded too, because their treatment
 * depends on the copy's role. Anything that is read but not kept is reported to {@link
 * DroppedData}.
 */
public final class SnapshotLoader implements RdbVisitor {
  /** The smallest typical size of an RDB entry: type, lengths, and a few bytes of key and value. */
  private static final int SHORTEST_USUAL_ENTRY_BYTES = 8;

  private static final String USED_MEMORY = "used-mem";

  /** Auxiliary fields that describe the file or its writer and hold no data. */
  private static final Set<String> DESCRIPTIVE_FIELDS =
      Set.of(
          "redis-ver",
          "valkey-ver",
          "redis-bits",
          "ctime",
          USED_MEMORY,
          "aof-base",
          "aof-preamble",
          "repl-id",
          "repl-offset",
          "slot-info",
          "vedette-epoch",
          ShardOrigin.FIELD);

  private final Keyspace keyspace;
  private Database database;
  private BulkLoad entries;
  private int streamDatabase;
  private long writerMemoryBytes;

  /** The size that the selected database would have if the RDB contained no duplicate keys. */
  private long expectedKeys;

  /** An upper bound on the entries, derived from the RDB's size; 0 if that is unknown. */
  private long plausibleEntries;

  /** The keyspace's limits determine which values are packed. */
  public SnapshotLoader(Keyspace keyspace) {
    this.keyspace = keyspace;
    this.database = keyspace.database(0);
    this.entries = new BulkLoad(keyspace, 0);
    this.expectedKeys = database.size();
  }

  /**
   * Sets the RDB's size. Its size hints are then used, up to a plausible bound, to presize the
   * tables.
   */
  public void setRdbSize(long rdbBytes) {
    plausibleEntries = rdbBytes / SHORTEST_USUAL_ENTRY_BYTES;
  }

  @Override
  public void aux(String name, String value) {
    if (name.equals("repl-stream-db") && value.matches("\\d{1,9}")) {
      streamDatabase = Integer.parseInt(value);
    } else if (name.equals(USED_MEMORY) && value.matches("\\d{1,18}")) {
      writerMemoryBytes = Long.parseLong(value);
    } else if (name.equals(RdbFormat.SCRIPT)) {
      addScript(value.getBytes(StandardCharsets.ISO_8859_1));
    } else if (name.equals(ReplyRecords.FIELD)) {
      ReplyRecords.apply(
          ByteBuffer.wrap(value.getBytes(StandardCharsets.ISO_8859_1)), keyspace.replies());
    } else if (name.equals(TransactionRecords.FIELD)) {
      TransactionRecords.apply(
          value.getBytes(StandardCharsets.ISO_8859_1), keyspace.locks(), keyspace.commitRecords());
    } else if (!DESCRIPTIVE_FIELDS.contains(name) && !name.startsWith(CutFields.TIME)) {
      keyspace.dropped().record("an unknown auxiliary RDB field", quote(name));
    }
  }

  private static String quote(String name) {
    return DroppedData.quote(name.getBytes(StandardCharsets.UTF_8));
  }

  private void addScript(byte[] source) {
    ScriptCache scripts = keyspace.scripts();
    if (scripts.findSource(source, 0, source.length) != null) {
      return;
    }
    CachedScript evicted = scripts.nextToEvict();
    scripts.add(source, false);
    if (evicted != null) {
      keyspace.dropped().record("a script that exceeds the script cache", evicted.sha());
    }
  }

  /** Stores the library's source; the shard copy compiles it when it has adopted the data. */
  @Override
  public void function(Slice code) throws RdbException {
    byte[] source = code.toByteArray();
    try {
      String name = LibraryHeader.of(source).name();
      if (keyspace.libraries().source(name) != null) {
        keyspace.dropped().record("the earlier of two libraries with the same name", quote(name));
      }
      keyspace.libraries().put(name, source);
    } catch (CommandError e) {
      throw new RdbException("A function library cannot be loaded: " + e.getMessage());
    }
  }

  @Override
  public void selectDatabase(int index) throws RdbException {
    if (index >= keyspace.databases()) {
      throw RdbException.ofConfiguration(
          "The RDB contains database "
              + index
              + ", but 'databases' is only "
              + keyspace.databases());
    }
    endDatabase();
    entries = new BulkLoad(keyspace, index);
    database = keyspace.database(index);
    expectedKeys = database.size();
  }

  private void endDatabase() {
    entries.flush();
    long duplicates = expectedKeys - database.size();
    if (duplicates > 0) {
      keyspace
          .dropped()
          .record(
              "the earlier values of duplicate keys",
              duplicates + " in database " + database.index());
    }
  }

  @Override
  public void sizes(long entries, long expiringEntries) {
    database.presize(Math.min(entries, plausibleEntries));
  }

  @Override
  public void string(Slice key, Slice value, long expireAtMs) {
    expectedKeys++;
    entries.putString(
        key.bytes(),
        key.offset(),
        key.length(),
        value.bytes(),
        value.offset(),
        value.length(),
        expiry(expireAtMs));
  }

  @Override
  public void skipped(Slice key, String what) {
    keyspace.dropped().recordKey(what, database.index(), key.toByteArray());
  }

  @Override
  public void end() {
    endDatabase();
    keyspace.dropped().flush();
  }

  @Override
  public RdbDecoder decoder(int type) {
    return Types.decoder(type, keyspace.limits());
  }

  @Override
  public void value(Slice key, Object value, long expireAtMs) {
    if (((Value) value).isVoid()) {
      skipped(key, "an empty collection");
      return;
    }
    expectedKeys++;
    if (value instanceof PackableValue packable && packable.isPacked()) {
      entries.putPacked(key.bytes(), key.offset(), key.length(), packable, expiry(expireAtMs));
      return;
    }
    entries.flush();
    database.putValue(key.bytes(), key.offset(), key.length(), (Value) value, expiry(expireAtMs));
  }

  private static long expiry(long expireAtMs) {
    return expireAtMs == RdbFormat.NO_EXPIRY ? Database.NO_EXPIRY : expireAtMs;
  }

  /** Returns the memory that the RDB's writer used; 0 if the RDB has not reported it. */
  public long writerMemoryBytes() {
    return writerMemoryBytes;
  }

  /** The database that the stream after this snapshot has selected. */
  public int streamDatabase() {
    return streamDatabase;
  }
}
