package io.vedette.store.snapshot;

import io.vedette.protocol.rdb.RdbDialect;
import io.vedette.protocol.rdb.RdbDraftSink;
import io.vedette.protocol.rdb.RdbSink;
import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.SnapshotConsumer;
import io.vedette.store.keyspace.SnapshotCursor;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.value.Value;
import io.vedette.store.reply.ReplyRecords;
import io.vedette.store.transaction.TransactionRecords;
import java.io.ByteArrayOutputStream;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Takes snapshots of a keyspace, one at a time, as RDB or as digests. A walk for digests gives way
 * to any other. Confined to the shard's thread.
 */
public final class KeyspaceSnapshots implements SnapshotSource {
  /** The Redis version whose behaviour we report, and whose RDB we write. */
  private static final String REDIS_VERSION = "7.2.0";

  private final Keyspace keyspace;
  private final BooleanSupplier compress;
  private final LongSupplier wallMs;
  private BooleanSupplier held = () -> false;

  /** The snapshot that has entries left to write; null if there is none. */
  private EntryWalk running;

  private Supplier<Optional<ShardOrigin>> shardOrigin = Optional::empty;

  /**
   * @param compress whether long strings are compressed, {@code rdbcompression}
   * @param wallMs Unix time in milliseconds
   */
  public KeyspaceSnapshots(Keyspace keyspace, BooleanSupplier compress, LongSupplier wallMs) {
    this.keyspace = keyspace;
    this.compress = compress;
    this.wallMs = wallMs;
  }

  /** Prevents new snapshots while the supplier reports that the data is inconsistent. */
  public void holdWhile(BooleanSupplier isInconsistent) {
    held = isInconsistent;
  }

  /** Sets the source of the shard's description in snapshot files. */
  public void setShardOrigin(Supplier<Optional<ShardOrigin>> source) {
    shardOrigin = source;
  }

  @Override
  public Optional<Walk> begin(
      SnapshotIdentity identity, RdbSink sink, SlotSet slots, RdbDialect dialect) {
    RdbWriter out = new RdbWriter(sink, compress.getAsBoolean());
    return begin(identity, out, Use.RESYNC, slots, dialect).map(w -> w);
  }

  @Override
  public byte[] withoutKeys(SnapshotIdentity identity, boolean functions) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    RdbWriter out = new RdbWriter(bytes::write, compress.getAsBoolean());
    out.writeHeader();
    out.writeAux("redis-ver", REDIS_VERSION);
    out.writeAux("redis-bits", "64");
    writeOrigin(out, identity);
    if (functions) {
      writeLibraries(out);
    }
    out.finish();
    return bytes.toByteArray();
  }

  private static void writeOrigin(RdbWriter out, SnapshotIdentity identity) {
    out.writeAux("repl-stream-db", Integer.toString(identity.database()));
    out.writeAux("repl-id", identity.replicationId());
    out.writeAux("repl-offset", Long.toString(identity.offsetBytes()));
    new TreeMap<>(identity.fields()).forEach(out::writeAux);
  }

  private void writeLibraries(RdbWriter out) {
    for (String name : keyspace.libraries().names()) {
      out.writeFunction(keyspace.libraries().source(name));
    }
  }

  /**
   * Begins a snapshot that is written as {@code RdbDraft} buffers, which another thread completes.
   *
   * @param aofBase whether it is to be the base of an append-only file
   * @return empty while another snapshot is being taken
   */
  public Optional<FileWalk> beginDrafts(
      SnapshotIdentity identity, RdbDraftSink drafts, boolean aofBase) {
    RdbWriter out = new RdbWriter(drafts, compress.getAsBoolean());
    return begin(identity, out, aofBase ? Use.AOF_BASE : Use.FILE, SlotSet.NONE, RdbDialect.REDIS);
  }

  @Override
  public boolean isTaken() {
    return keyspace.hasSnapshot() && (running == null || running.onPreempted == null)
        || held.getAsBoolean();
  }

  /**
   * Begins a walk that passes on the digest of each function library, and of each key in the slots.
   *
   * @param onPreempted called if another snapshot closes the walk
   * @return empty while another snapshot is being taken
   */
  public Optional<FileWalk> beginDigests(
      SlotSet slots, DigestOutput.Listener listener, Runnable onPreempted) {
    DigestOutput out = new DigestOutput(listener);
    Runnable head =
        () ->
            keyspace
                .libraries()
                .names()
                .forEach(name -> out.writeLibrary(name, keyspace.libraries().source(name)));
    return begin(new EntryWalk(out, slots, onPreempted), head);
  }

  private Optional<FileWalk> begin(
      SnapshotIdentity identity, RdbWriter out, Use use, SlotSet slots, RdbDialect dialect) {
    return begin(
        new EntryWalk(new RdbOutput(keyspace, out, use == Use.RESYNC), slots, null),
        () -> writeHead(identity, out, use, slots, dialect));
  }

  private Optional<FileWalk> begin(EntryWalk walk, Runnable head) {
    if (isTaken()) {
      return Optional.empty();
    }
    if (running != null && running.onPreempted != null) {
      EntryWalk preempted = running;
      preempted.close();
      preempted.onPreempted.run();
    }
    walk.cursor = keyspace.beginSnapshot(walk).orElseThrow();
    try {
      head.run();
    } catch (RuntimeException | Error e) {
      walk.cursor.close();
      throw e;
    }
    running = walk;
    return Optional.of(walk);
  }

  private void writeHead(
      SnapshotIdentity identity, RdbWriter out, Use use, SlotSet slots, RdbDialect dialect) {
    // Use the newer RDB version only if necessary, because older servers reject it.
    if (keyspace.isPartlyExpiring()) {
      out.writeHeaderWithFieldExpiry(dialect);
    } else {
      out.writeHeader();
    }
    out.writeAux("redis-ver", REDIS_VERSION);
    out.writeAux("redis-bits", "64");
    out.writeAux("ctime", Long.toString(wallMs.getAsLong() / 1000));
    out.writeAux("used-mem", Long.toString(keyspace.memoryBytes()));
    writeOrigin(out, identity);
    out.writeAux("aof-base", use == Use.AOF_BASE ? "1" : "0");
    if (use != Use.RESYNC) {
      out.writeAux("vedette-epoch", Long.toString(identity.epoch()));
      shardOrigin.get().ifPresent(origin -> out.writeAux(ShardOrigin.FIELD, origin.format()));
    }
    keyspace.scripts().all().forEach(script -> out.writeScript(script.source()));
    if (slots.isEmpty()) {
      TransactionRecords.snapshot(keyspace.locks(), keyspace.commitRecords())
          .forEach(record -> out.writeAux(TransactionRecords.FIELD, record));
      ReplyRecords.snapshot(keyspace.replies())
          .forEach(record -> out.writeAux(ReplyRecords.FIELD, record));
    }
    writeLibraries(out);
  }

  /**
   * Returns the memory that only the running snapshot needs: the old contents of the values and
   * databases that have changed before it could write them.
   */
  public long retainedBytes() {
    return running == null
        ? 0
        : running.entries.waitingBytes()
            + running.entries.retainedBytes()
            + running.cursor.flushedBytes();
  }

  private enum Use {
    RESYNC,
    FILE,
    AOF_BASE
  }

  /** A snapshot that reports its progress. */
  public interface FileWalk extends SnapshotSource.Walk {
    /** The placeholder for a snapshot that has not begun. */
    FileWalk NONE =
        new FileWalk() {
          @Override
          public boolean walk(int maxEntries, long maxBytes) {
            return false;
          }

          @Override
          public void close() {}

          @Override
          public long entriesDone() {
            return 0;
          }

          @Override
          public long entriesTotal() {
            return 0;
          }

          @Override
          public long waitingBytes() {
            return 0;
          }
        };

    /** Entries of the snapshot that have been written. */
    long entriesDone();

    /** Entries that the snapshot will have at its end. */
    long entriesTotal();

    /** Returns the memory used by entries that are queued behind a large value. */
    long waitingBytes();
  }

  private final class EntryWalk implements FileWalk, SnapshotConsumer {
    private final EntryOutput out;
    private final SnapshotEntries entries;

    /** The slots to include; empty for all. */
    private final SlotSet slots;

    /** Null unless the walk gives way to other snapshots. */
    private final Runnable onPreempted;

    private final KeyPlacement placement = keyspace.placement();

    private SnapshotCursor cursor;

    /** The error that made the snapshot incomplete; null if there is none. */
    private Throwable failure;

    EntryWalk(EntryOutput out, SlotSet slots, Runnable onPreempted) {
      this.out = out;
      this.slots = slots;
      this.onPreempted = onPreempted;
      this.entries = new SnapshotEntries(out);
    }

    /**
     * Running out of memory here fails only the snapshot, not the write that triggered the call.
     */
    @Override
    public void entry(int database, Object entry) {
      if (failure == null && (slots.isEmpty() || slots.contains(Entry.slot(entry, placement)))) {
        try {
          entries.entry(database, entry);
        } catch (RuntimeException | Error e) {
          failure = e;
        }
      }
    }

    @Override
    public void onValueChanged(Value value, long oldBytes, long newBytes) {
      entries.onValueChanged(value, oldBytes, newBytes);
    }

    @Override
    public void onValueConverted(Value before, Value after) {
      entries.onValueConverted(before, after);
    }

    @Override
    public boolean hasWaiting() {
      return entries.hasWaiting();
    }

    @Override
    public boolean walk(int maxEntries, long maxBytes) {
      if (failure == null && entries.hasWaiting()) {
        entries.writeWaiting(maxBytes);
      } else if (failure == null) {
        cursor.walk(maxEntries, maxBytes);
      }
      requireWhole();
      boolean more = !cursor.isClosed() || entries.hasWaiting();
      if (!more) {
        close();
      }
      out.onSliceEnd(!more);
      return more;
    }

    private void requireWhole() {
      switch (failure) {
        case null -> {}
        case Error e -> throw e;
        default -> throw new IllegalStateException(failure);
      }
    }

    @Override
    public long entriesDone() {
      return cursor.entriesDone();
    }

    @Override
    public long entriesTotal() {
      return cursor.entriesTotal();
    }

    @Override
    public long waitingBytes() {
      return entries.waitingBytes();
    }

    @Override
    public void close() {
      cursor.close();
      running = running == this ? null : running;
    }
  }
}
