package io.vedette.node.subsystem.debug;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.KeyspaceDigest;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.table.PackedEntry;
import io.vedette.store.keyspace.value.StringValue;
import io.vedette.store.keyspace.value.ValueType;
import io.vedette.store.keyspace.value.ValueViews;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.function.ToLongFunction;

/** The DEBUG subcommands that inspect or modify keys. */
record DebugKeys(ValueViews views, ToLongFunction<Object> dumped) {
  static final int MAX_VALUE_BYTES = 512 * 1024 * 1024;

  /** Type, version and checksum, which DUMP writes around a value. */
  private static final int DUMP_FRAME_BYTES = 11;

  void describe(Execution x) {
    Object entry = x.db().peek(x.bytes(), x.offset(2), x.length(2));
    if (entry == null) {
      throw CommandError.NO_SUCH_KEY;
    }
    String length =
        x.argumentCount() > 3
            ? ""
            : " serializedlength:" + (dumped.applyAsLong(entry) - DUMP_FRAME_BYTES);
    long idleSeconds = x.keyspace().accessClock().idleSeconds(entry);
    x.reply()
        .simple(
            String.format(
                Locale.ROOT,
                "Value at:0x%x refcount:1 encoding:%s%s lru:%d lru_seconds_idle:%d",
                Arrays.hashCode(Entry.copyKey(entry)),
                Entry.encoding(entry),
                length,
                x.nowMs() / 1000 - idleSeconds & 0xffffff,
                idleSeconds));
  }

  void digests(Execution x) {
    x.reply().array(x.argumentCount() - 2);
    for (int i = 2; i < x.argumentCount(); i++) {
      Object entry = x.db().peek(x.bytes(), x.offset(i), x.length(i));
      x.reply().simple(HexFormat.of().formatHex(KeyspaceDigest.ofValue(entry, views)));
    }
  }

  /** Reports a database's hash table statistics in the format that tools expect. */
  static void tables(Execution x) {
    long index = x.integer(2);
    if (index < 0 || index >= x.keyspace().databases()) {
      throw new CommandError("ERR Out of range database");
    }
    Database db = x.keyspace().database((int) index);
    x.reply()
        .verbatim(
            String.format(
                Locale.ROOT,
                "[Dictionary HT]\n table size: %d\n number of elements: %d\n"
                    + "[Expires HT]\n number of elements: %d\n",
                db.slots(),
                db.size(),
                db.expiring()));
  }

  /** Reports the lengths and memory use of a key and its string value. */
  void lengths(Execution x) {
    Object entry = x.db().peek(x.bytes(), x.offset(2), x.length(2));
    if (entry == null) {
      throw CommandError.NO_SUCH_KEY;
    }
    if (Entry.type(entry) != ValueType.STRING || Entry.encoding(entry).equals("int")) {
      throw new CommandError("ERR Not an sds encoded string.");
    }
    long value =
        entry instanceof byte[] packed
            ? packed.length - PackedEntry.valueOffset(packed)
            : ((StringValue) views.of(entry)).length();
    x.reply()
        .simple(
            String.format(
                Locale.ROOT,
                "key_sds_len:%d, key_sds_avail:0, key_zmalloc: %1$d,"
                    + " val_sds_len:%d, val_sds_avail:0, val_zmalloc: %d",
                x.length(2),
                value,
                Entry.memoryBytes(entry)));
  }

  /**
   * Creates test keys, keeping existing ones. As in Redis, they are not replicated, written to the
   * AOF or counted as changes.
   */
  static void populate(Execution x) {
    long count = positive(x, 2);
    String prefix = x.argumentCount() > 3 ? x.text(3) : "key";
    int size = x.argumentCount() > 4 ? (int) Math.min(positive(x, 4), MAX_VALUE_BYTES) : 0;
    Database db = x.db();
    for (long i = 0; i < count; i++) {
      byte[] key = (prefix + ":" + i).getBytes(StandardCharsets.UTF_8);
      if (db.peek(key, 0, key.length) != null) {
        continue;
      }
      byte[] value = ("value:" + i).getBytes(StandardCharsets.US_ASCII);
      value = size > 0 ? Arrays.copyOf(value, size) : value;
      db.putString(key, 0, key.length, value, 0, value.length, Database.NO_EXPIRY);
    }
    x.reply().ok();
  }

  static long positive(Execution x, int argument) {
    try {
      long value = x.integer(argument);
      if (value >= 0) {
        return value;
      }
    } catch (CommandError e) {
      // Reported below, with Redis's error text.
    }
    throw new CommandError("ERR value is out of range, must be positive");
  }
}
