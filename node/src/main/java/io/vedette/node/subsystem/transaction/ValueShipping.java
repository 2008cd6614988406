package io.vedette.node.subsystem.transaction;

import io.vedette.node.engine.CommandPreconditions;
import io.vedette.node.engine.KeyRestoreEffect;
import io.vedette.node.subsystem.transaction.PeerMessage.Prepare;
import io.vedette.protocol.rdb.DumpPayload;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.store.command.CommandError;
import io.vedette.store.keyspace.Entry;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.KeyValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Reads the values that a participant ships to the coordinator. */
final class ValueShipping {
  private static final int RDB_LIST = 1;
  private static final int RDB_SET = 2;
  private static final byte[] ELEMENT = {0};

  private ValueShipping() {}

  /** Returns the requested values; throws the refusal if they should not or cannot travel. */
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
    // A value takes more memory than its payload, so only the payload can show a narrow excess.
    if (estimate > 4 * TransactionErrors.MAX_SHIPPED_BYTES) {
      throw new CommandError(TransactionErrors.TOO_LARGE);
    }
    List<KeyValue> values = new ArrayList<>();
    try {
      prepare
          .ship()
          .forEach(
              (key, isType) ->
                  values.add(
                      isType ? placeholder(keyspace, key) : KeyRestoreEffect.read(keyspace, key)));
    } catch (OutOfMemoryError e) {
      throw new CommandError(CommandPreconditions.OOM);
    }
    if (payloadBytes(values) > TransactionErrors.MAX_SHIPPED_BYTES) {
      throw new CommandError(TransactionErrors.TOO_LARGE);
    }
    return values;
  }

  static long payloadBytes(Collection<KeyValue> values) {
    long bytes = 0;
    for (KeyValue value : values) {
      bytes += value.payload().length;
    }
    return bytes;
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
    if (key.database() < 0 || key.database() >= keyspace.databases()) {
      throw new CommandError("ERR DB index is out of range");
    }
    byte[] name = key.bytes();
    return keyspace.database(key.database()).peek(name, 0, name.length);
  }

  /**
   * Returns a value of one element that stands for the destination of LMOVE or SMOVE. These
   * commands only need to know whether it exists and whether it is a list, a set, or neither.
   */
  private static KeyValue placeholder(Keyspace keyspace, DatabaseKey key) {
    Object entry = entry(keyspace, key);
    if (entry == null) {
      return KeyValue.absent(key);
    }
    int type =
        switch (Entry.type(entry)) {
          case LIST -> RDB_LIST;
          case SET -> RDB_SET;
          default -> RdbFormat.TYPE_STRING;
        };
    byte[] payload =
        DumpPayload.of(
            type,
            out -> {
              if (type != RdbFormat.TYPE_STRING) {
                out.length(1);
              }
              out.writeString(ELEMENT, 0, ELEMENT.length);
            });
    return new KeyValue(key, 0, payload);
  }
}
