package io.vedette.store.type.hyperloglog;

import io.vedette.store.command.Execution;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.table.ObjectEntry;
import io.vedette.store.keyspace.value.StringValue;
import io.vedette.store.type.string.StringBytes;

/**
 * A key's HyperLogLog, opened for modification in place.
 *
 * @param entry the key's entry; null if the key is missing
 * @param registers the existing HyperLogLog, or a new one to store
 */
record OpenedHyperLogLog(Object entry, HyperLogLog registers) {

  /**
   * Opens the HyperLogLog at a key argument, or an empty one if the key is missing.
   *
   * @throws io.vedette.store.command.CommandError if the key holds anything else
   */
  static OpenedHyperLogLog open(Execution x, int key) {
    Object entry = x.db().findForWrite(x.bytes(), x.offset(key), x.length(key));
    if (entry == null) {
      return new OpenedHyperLogLog(null, HyperLogLog.empty());
    }
    HyperLogLog registers = HyperLogLog.in(StringBytes.of(entry));
    // The sparse encoding cannot grow inside a packed entry.
    boolean inPlace = entry instanceof ObjectEntry || registers.isDense();
    return new OpenedHyperLogLog(entry, inPlace ? registers : registers.copy());
  }

  /** Stores the HyperLogLog and records the number of changes. */
  void store(Execution x, int key, int changes) {
    HyperLogLog current = registers;
    if (entry instanceof ObjectEntry object && object.value() instanceof StringValue value) {
      value.replace(current.bytes(), current.length());
      x.db().changed(entry);
    } else if (entry != null && current.bytes() == entry) {
      x.db().changed(entry);
    } else {
      StringValue value = new StringValue(current.bytes(), current.length());
      long expiry = entry == null ? Database.NO_EXPIRY : Database.KEEP_EXPIRY;
      x.db().putValue(x.bytes(), x.offset(key), x.length(key), value, expiry);
    }
    x.markChanged(changes);
  }
}
