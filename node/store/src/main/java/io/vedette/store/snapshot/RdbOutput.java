package io.vedette.store.snapshot;

import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.table.PackedEntry;
import io.vedette.store.keyspace.value.FrozenValue;
import io.vedette.store.keyspace.value.Value;
import io.vedette.store.type.Types;

/** Writes the entries of a snapshot as RDB. */
final class RdbOutput implements EntryOutput {
  private final Keyspace keyspace;
  private final RdbWriter out;
  private final boolean flushesSlices;
  private int database = -1;

  RdbOutput(Keyspace keyspace, RdbWriter out, boolean flushesSlices) {
    this.keyspace = keyspace;
    this.out = out;
    this.flushesSlices = flushesSlices;
  }

  @Override
  public Pieces freeze(int inDatabase, byte[] key, long expiresAtMs, Value value) {
    FrozenValue frozen = value.freeze();
    boolean[] hasBegun = {false};
    return budgetBytes -> {
      if (!hasBegun[0]) {
        hasBegun[0] = true;
        select(inDatabase);
        out.beginEntry(frozen.rdbType(), key, 0, key.length, rdb(expiresAtMs));
      }
      return frozen.writeSome(out, budgetBytes);
    };
  }

  @Override
  public void onSliceEnd(boolean isLast) {
    if (isLast) {
      out.finish();
    } else if (flushesSlices) {
      out.flush();
    }
  }

  private void select(int wanted) {
    if (wanted != database) {
      database = wanted;
      Database sizes = keyspace.database(wanted);
      out.selectDatabase(wanted, sizes.size(), sizes.expiring());
    }
  }

  private static long rdb(long expiresAtMs) {
    return expiresAtMs == Database.NO_EXPIRY ? RdbFormat.NO_EXPIRY : expiresAtMs;
  }

  @Override
  public void write(int inDatabase, Object entry) {
    select(inDatabase);
    byte[] key = Entry.keyBytes(entry);
    int keyOffset = Entry.keyOffset(entry);
    int keyLength = Entry.keyLength(entry);
    long expiresAtMs = rdb(Entry.expiresAtMs(entry));
    if (entry instanceof byte[] packed && PackedEntry.isString(packed)) {
      if (PackedEntry.isInteger(packed)) {
        out.integer(key, keyOffset, keyLength, PackedEntry.integer(packed), expiresAtMs);
      } else {
        int offset = PackedEntry.valueOffset(packed);
        int length = packed.length - offset;
        out.string(key, keyOffset, keyLength, packed, offset, length, expiresAtMs);
      }
      return;
    }
    FrozenValue value = Types.value(entry).freeze();
    out.beginEntry(value.rdbType(), key, keyOffset, keyLength, expiresAtMs);
    boolean more = true;
    while (more) {
      more = value.writeSome(out, Integer.MAX_VALUE);
    }
  }
}
