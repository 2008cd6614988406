package io.vedette.node.subsystem.transaction;

import io.vedette.node.engine.admission.CommandPreconditions;
import io.vedette.node.engine.propagation.KeyRestoreEffect;
import io.vedette.node.subsystem.transaction.PeerMessage.Prepare;
import io.vedette.protocol.rdb.DumpPayload;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.store.command.CommandError;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Entry;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.KeyValue;
import io.vedette.store.type.stream.StreamPlaceholder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Reads the values that a participant ships to the coordinator. */
final class ValueShipping {
  private static final int RDB_LIST = 1;
  private static final int RDB_SET = 2;
  private static final int RDB_HASH = 4;
  private static final int RDB_ZSET = 5;

  private static final byte[] ELEMENT = {0};

  private ValueShipping() {}

  /** Returns the requested values. Throws a refusal if they should not or cannot be shipped. */
  static List<KeyValue> read(TransactionContext context, Prepare prepare) {
    if (prepare.ship().isEmpty()) {
      return List.of();
    }
    Keyspace keyspace = context.copy.keyspace();
    List<DatabaseKey> whole =
        prepare.ship().keySet().stream().filter(key -> !prepare.ship().get(key)).toList();
    long estimate = memoryBytes(keyspace, whole);
    if (estimate > prepare.redirectAboveBytes()) {
      throw new CommandError(TransactionErrors.redirect(context.shard()));
    }
    // The estimate exceeds the payload size, so reject only values far above the limit.
    if (estimate > 4 * TransactionErrors.MAX_SHIPPED_BYTES) {
      throw new CommandError(TransactionErrors.TOO_LARGE);
    }
    context.reserveMemory(prepare.id(), Math.min(estimate, TransactionErrors.MAX_SHIPPED_BYTES));
    List<KeyValue> values = new ArrayList<>();
    try {
      prepare
          .ship()
          .forEach(
              (key, isType) ->
                  values.add(
                      isType
                          ? placeholder(key, entry(keyspace, key))
                          : KeyRestoreEffect.read(keyspace, key)));
    } catch (OutOfMemoryError e) {
      throw new CommandError(CommandPreconditions.OOM);
    }
    for (DatabaseKey key : whole) {
      // Record an access, so that LRU and LFU eviction see that the key is in use.
      database(keyspace, key.database()).recordAccess(key.bytes());
    }
    if (payloadBytes(values) > TransactionErrors.MAX_SHIPPED_BYTES) {
      throw new CommandError(TransactionErrors.TOO_LARGE);
    }
    return values;
  }

  static long payloadBytes(Collection<KeyValue> values) {
    long bytes = 0;
    for (KeyValue value : values) {
      bytes += value.key().name().length() + value.payload().length;
    }
    return bytes;
  }

  /**
   * Returns the memory to reserve for the values. A sparse bitmap can expand to a hundred times its
   * compressed payload.
   */
  static long reservationBytes(Collection<KeyValue> values) {
    long expandedBytes = 0;
    for (KeyValue value : values) {
      expandedBytes += DumpPayload.compressedStringLength(value.payload());
    }
    return payloadBytes(values) + MemoryReservation.ofDecoded(expandedBytes);
  }

  /** Returns the memory that the values of the keys take. */
  static long memoryBytes(Keyspace keyspace, Collection<DatabaseKey> keys) {
    long bytes = 0;
    for (DatabaseKey key : keys) {
      Object entry = entry(keyspace, key);
      bytes += entry == null ? 0 : Entry.memoryBytes(entry);
    }
    return bytes;
  }

  private static Object entry(Keyspace keyspace, DatabaseKey key) {
    byte[] name = key.bytes();
    return database(keyspace, key.database()).peek(name, 0, name.length);
  }

  static Database database(Keyspace keyspace, int index) {
    if (index < 0 || index >= keyspace.databases()) {
      throw new CommandError("ERR DB index is out of range");
    }
    return keyspace.database(index);
  }

  /**
   * Returns a minimal value of an entry's type. It stands for a listed key or for the destination
   * of LMOVE or SMOVE, where only existence, type and expiry matter. A stream keeps its groups for
   * XREADGROUP.
   */
  static KeyValue placeholder(DatabaseKey key, Object entry) {
    return entry == null
        ? KeyValue.absent(key)
        : new KeyValue(key, Math.max(0, Entry.expiresAtMs(entry)), dump(entry));
  }

  private static byte[] dump(Object entry) {
    return switch (Entry.type(entry)) {
      case LIST -> DumpPayload.of(RDB_LIST, out -> writeElement(out, 1));
      case SET -> DumpPayload.of(RDB_SET, out -> writeElement(out, 1));
      case HASH -> DumpPayload.of(RDB_HASH, out -> writeElement(out, 2));
      case ZSET ->
          DumpPayload.of(
              RDB_ZSET,
              out -> {
                writeElement(out, 1);
                out.writeLittleEndian(0, Double.BYTES);
              });
      case STREAM -> StreamPlaceholder.dump(entry);
      case STRING, MODULE -> DumpPayload.of(RdbFormat.TYPE_STRING, out -> out.writeInteger(0));
    };
  }

  /** Writes a collection with one element that consists of the given number of strings. */
  private static void writeElement(RdbWriter out, int strings) {
    out.length(1);
    for (int i = 0; i < strings; i++) {
      out.writeString(ELEMENT, 0, ELEMENT.length);
    }
  }
}
