package io.vedette.store.transaction;

import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.RespArrayBuilder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Encodes changes to locks and commit records for the replication stream and for snapshots. A
 * record is a RESP array. In the stream it is the argument of {@code REPLCONF capa}, and in a
 * snapshot an auxiliary field; Redis ignores both.
 *
 * <pre>
 * lent      id coordinator database key...    prepare; no key locks the whole shard
 * ended     id                                the lock is released
 * committed id (participant operations)...    commit record
 * forgotten id                                the commit record is dropped
 * decided   id time (key expiry payload)...   commit record of format 3
 * </pre>
 */
public final class TransactionRecords {
  /** The name of the auxiliary fields of a snapshot that hold records. */
  public static final String FIELD = "vedette-loan";

  private static final byte[] STREAM_PREFIX = RespArrayBuilder.bytes(FIELD + ":");
  private static final String PREPARE = "lent";
  private static final String UNLOCK = "ended";
  private static final String COMMIT = "committed";
  private static final String FORGET = "forgotten";
  private static final String LEGACY_COMMIT = "decided";

  /**
   * The time written into a legacy (format 3) commit record. Earlier releases drop such a record a
   * day after its time, so this value keeps it indefinitely.
   */
  private static final long LEGACY_NEVER_MS = Long.MAX_VALUE;

  private TransactionRecords() {}

  public static byte[] prepare(Lock lock) {
    RespArrayBuilder words =
        new RespArrayBuilder().add(PREPARE).add(lock.id()).add(lock.coordinator());
    words.add(lock.database());
    lock.scope().keys().forEach(words::add);
    return words.toBytes();
  }

  public static byte[] unlock(String id) {
    return new RespArrayBuilder().add(UNLOCK).add(id).toBytes();
  }

  public static byte[] commit(CommitRecord record) {
    RespArrayBuilder words = new RespArrayBuilder();
    switch (record) {
      case CommitRecord.Current current -> {
        words.add(COMMIT).add(record.id());
        current.operations().forEach((shard, operations) -> words.add(shard).add(operations));
      }
      case CommitRecord.Legacy legacy -> {
        words.add(LEGACY_COMMIT).add(record.id()).add(LEGACY_NEVER_MS);
        legacy.values().forEach(value -> value.addTo(words));
      }
    }
    return words.toBytes();
  }

  public static byte[] forget(String id) {
    return new RespArrayBuilder().add(FORGET).add(id).toBytes();
  }

  /** Returns the records that rebuild both tables, for a snapshot. */
  public static List<byte[]> snapshot(LockTable locks, CommitRecords commits) {
    return Stream.concat(
            locks.all().stream().filter(Lock::isPrepared).map(TransactionRecords::prepare),
            commits.all().stream().map(TransactionRecords::commit))
        .toList();
  }

  /** Returns the command that carries a record in the replication stream. */
  public static byte[] toCommand(byte[] record) {
    byte[] argument = Arrays.copyOf(STREAM_PREFIX, STREAM_PREFIX.length + record.length);
    System.arraycopy(record, 0, argument, STREAM_PREFIX.length, record.length);
    return new RespArrayBuilder().add("REPLCONF").add("capa").add(argument).toBytes();
  }

  /** Whether an argument of {@code REPLCONF capa} is a record. */
  public static boolean isRecord(byte[] argument) {
    int length = STREAM_PREFIX.length;
    return argument.length > length && Arrays.equals(STREAM_PREFIX, 0, length, argument, 0, length);
  }

  /** Applies a {@code REPLCONF} of three arguments if it carries a record. */
  public static void apply(
      CommandBatch batch, int command, LockTable locks, CommitRecords commits) {
    int from = batch.offset(command, 2);
    int record = from + STREAM_PREFIX.length;
    int end = from + batch.length(command, 2);
    if (end > record
        && Arrays.equals(STREAM_PREFIX, 0, STREAM_PREFIX.length, batch.bytes(), from, record)) {
      apply(Arrays.copyOfRange(batch.bytes(), record, end), locks, commits);
    }
  }

  public static void apply(byte[] record, LockTable locks, CommitRecords commits) {
    RespArrayBuilder.Reader words = RespArrayBuilder.Reader.of(record);
    String type = words.text();
    String id = words.text();
    switch (type) {
      case PREPARE -> locks.put(readLock(id, words));
      case UNLOCK -> locks.remove(id);
      case COMMIT -> {
        Map<String, byte[]> operations = new LinkedHashMap<>();
        while (words.hasNextElement()) {
          operations.put(words.text(), words.word());
        }
        commits.put(new CommitRecord.Current(id, operations));
      }
      case LEGACY_COMMIT -> {
        words.number();
        List<KeyValue> values = new ArrayList<>();
        while (words.hasNextElement()) {
          values.add(KeyValue.read(Operation.DATABASE_OF_LOCK, words));
        }
        commits.put(new CommitRecord.Legacy(id, values));
      }
      case FORGET -> commits.remove(id);
      default -> {
        // Ignore the abort records of earlier releases: a transaction without a commit record is
        // presumed aborted.
      }
    }
  }

  private static Lock readLock(String id, RespArrayBuilder.Reader words) {
    String coordinator = words.text();
    int database = words.integer();
    Set<String> keys = new LinkedHashSet<>();
    while (words.hasNextElement()) {
      keys.add(words.text());
    }
    return new Lock(id, coordinator, database, new LockScope(keys, true), true);
  }
}
