package io.vedette.store.transaction;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/** The commit records that a shard keeps as coordinator. Confined to the shard's thread. */
public final class CommitRecords {
  /** Estimated heap for a record without its payload. */
  private static final int RECORD_BYTES = 256;

  private final Map<String, CommitRecord> byId = new LinkedHashMap<>();
  private long memoryBytes;

  /** Returns the record of a transaction, or null. */
  public CommitRecord get(String id) {
    return byId.get(id);
  }

  /** Returns all records, oldest first. */
  public Collection<CommitRecord> all() {
    return byId.values();
  }

  public long memoryBytes() {
    return memoryBytes;
  }

  public void put(CommitRecord record) {
    remove(record.id());
    byId.put(record.id(), record);
    memoryBytes += RECORD_BYTES + record.payloadBytes();
  }

  public void remove(String id) {
    CommitRecord record = byId.remove(id);
    if (record != null) {
      memoryBytes -= RECORD_BYTES + record.payloadBytes();
    }
  }

  /** Replaces the content with that of another table. */
  public void replaceBy(CommitRecords other) {
    byId.clear();
    memoryBytes = 0;
    other.all().forEach(this::put);
  }
}
