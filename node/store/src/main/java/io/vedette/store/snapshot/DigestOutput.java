package io.vedette.store.snapshot;

import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.table.PackedEntry;
import io.vedette.store.keyspace.value.ContentHash;
import io.vedette.store.keyspace.value.Value;
import io.vedette.store.keyspace.value.ValueType;
import io.vedette.store.type.Types;
import java.nio.charset.StandardCharsets;

/** Reduces each entry of a snapshot to a digest of its key, type, content and expiry time. */
public final class DigestOutput implements EntryOutput {
  /** The database number under which a function library is reported. */
  public static final int LIBRARIES = -1;

  /** Receives the digests. */
  @FunctionalInterface
  public interface Listener {
    /**
     * @param keyHash identifies the database and the key, whose bytes are valid during the call
     */
    void onDigest(int database, byte[] key, int offset, int length, long keyHash, long digest);
  }

  private final ContentHash hash = new ContentHash();
  private final Listener listener;

  DigestOutput(Listener listener) {
    this.listener = listener;
  }

  void writeLibrary(String name, byte[] source) {
    hash.addBytes(source, 0, source.length);
    byte[] key = name.getBytes(StandardCharsets.ISO_8859_1);
    end(LIBRARIES, key, 0, key.length, ValueType.STRING, Entry.NO_EXPIRY);
  }

  @Override
  public void write(int database, Object entry) {
    if (!(entry instanceof byte[] packed && PackedEntry.isString(packed))) {
      addSome(Types.value(entry).freezeFor(hash), Long.MAX_VALUE);
    } else if (PackedEntry.isInteger(packed)) {
      byte[] text = SnapshotEntries.decimal(PackedEntry.integer(packed));
      hash.addBytes(text, 0, text.length);
    } else {
      int offset = PackedEntry.valueOffset(packed);
      hash.addBytes(packed, offset, packed.length - offset);
    }
    end(
        database,
        Entry.keyBytes(entry),
        Entry.keyOffset(entry),
        Entry.keyLength(entry),
        Entry.type(entry),
        Entry.expiresAtMs(entry));
  }

  @Override
  public Pieces freeze(int database, byte[] key, long expiresAtMs, Value value) {
    ContentHash.Source source = value.freezeFor(hash);
    ValueType type = value.type();
    return budgetBytes -> {
      boolean hasMore = addSome(source, budgetBytes);
      if (!hasMore) {
        end(database, key, 0, key.length, type, expiresAtMs);
      }
      return hasMore;
    };
  }

  private boolean addSome(ContentHash.Source source, long budgetBytes) {
    long startBytes = hash.addedBytes();
    boolean hasMore = true;
    while (hasMore && hash.addedBytes() - startBytes < budgetBytes) {
      hasMore = source.addSome();
    }
    return hasMore;
  }

  private void end(
      int database, byte[] key, int offset, int length, ValueType type, long expiresAtMs) {
    long content = hash.finish();
    long keyHash = hash.addBytes(key, offset, length).addNumber(database).finish();
    hash.addNumber(keyHash).addNumber(content).addNumber(type.ordinal()).addNumber(expiresAtMs);
    listener.onDigest(database, key, offset, length, keyHash, hash.finish());
  }
}
