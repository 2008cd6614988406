package io.vedette.store.type.table;

import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.store.keyspace.FrozenValue;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** A point-in-time view of a large collection, encoded in RDB as a count and the entries. */
public final class FrozenEntries implements FrozenValue {
  private final int rdbType;
  private final int size;
  private final Supplier<byte[]> entries;
  private final BiConsumer<RdbWriter, byte[]> form;
  private boolean begun;

  /**
   * @param size how many entries there are
   * @param entries gives the next one each time, null after the last
   * @param form writes an entry
   */
  public FrozenEntries(
      int rdbType, int size, Supplier<byte[]> entries, BiConsumer<RdbWriter, byte[]> form) {
    this.rdbType = rdbType;
    this.size = size;
    this.entries = entries;
    this.form = form;
  }

  @Override
  public int rdbType() {
    return rdbType;
  }

  @Override
  public boolean writeSome(RdbWriter out, int budgetBytes) {
    if (!begun) {
      begun = true;
      out.length(size);
    }
    long left = budgetBytes;
    while (left > 0) {
      byte[] entry = entries.get();
      if (entry == null) {
        return false;
      }
      form.accept(out, entry);
      left -= entry.length + 1;
    }
    return true;
  }
}
