package io.vedette.store.transaction;

import java.util.List;
import java.util.Map;

/**
 * A coordinator's decision to commit a transaction. It is kept until every participant has durably
 * applied its operations. A transaction without a record is presumed aborted.
 */
public sealed interface CommitRecord {
  String id();

  /** Returns the bytes that the record holds for participants. */
  long payloadBytes();

  /**
   * A record of the current format.
   *
   * @param operations the encoded {@link Operation}s, by the name of the participant
   */
  record Current(String id, Map<String, byte[]> operations) implements CommitRecord {
    @Override
    public long payloadBytes() {
      long bytes = 0;
      for (byte[] each : operations.values()) {
        bytes += each.length;
      }
      return bytes;
    }
  }

  /**
   * A commit record as earlier releases write it (format 3). It holds whole values and names
   * neither the participants nor the database.
   */
  record Legacy(String id, List<KeyValue> values) implements CommitRecord {
    @Override
    public long payloadBytes() {
      return values.stream()
          .mapToLong(each -> each.key().name().length() + each.payload().length)
          .sum();
    }

    /** Returns the operations for all shards; each applies those on its own keys. */
    public List<Operation> operations() {
      return values.stream()
          .map(value -> new Operation(true, Operation.DATABASE_OF_LOCK, value.toCommand()))
          .toList();
    }
  }
}
