package io.vedette.store.type.table;

import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.store.keyspace.layout.SplitBytes;
import io.vedette.store.keyspace.value.FrozenValue;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** A point-in-time view of a large collection, encoded in RDB as a count and the entries. */
public final class FrozenEntries implements FrozenValue {
  private final int rdbType;
  private final int size;
  private final Supplier<byte[]> entries;
  private final Function<byte[], SplitBytes> attachments;
  private final EntryWriter form;
  private boolean begun;

  /** Writes an entry of a table. */
  @FunctionalInterface
  public interface EntryWriter {
    /**
     * @param attachment the entry's attachment, or null
     */
    void write(RdbWriter out, byte[] entry, SplitBytes attachment);
  }

  /** Returns a view of a table's entries and their attachments. */
  public static FrozenEntries of(int rdbType, MemberTable table, EntryWriter form) {
    MemberTable frozen = table.copy();
    return new FrozenEntries(rdbType, frozen.size(), frozen.walk()::next, frozen::attachment, form);
  }

  /**
   * @param size the number of entries
   * @param entries supplies the next entry, or null after the last
   * @param form writes an entry
   */
  public FrozenEntries(
      int rdbType, int size, Supplier<byte[]> entries, BiConsumer<RdbWriter, byte[]> form) {
    this(rdbType, size, entries, _ -> null, (out, entry, _) -> form.accept(out, entry));
  }

  private FrozenEntries(
      int rdbType,
      int size,
      Supplier<byte[]> entries,
      Function<byte[], SplitBytes> attachments,
      EntryWriter form) {
    this.attachments = attachments;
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
      SplitBytes attachment = attachments.apply(entry);
      form.write(out, entry, attachment);
      left -= entry.length + 1L + (attachment == null ? 0 : attachment.length());
    }
    return true;
  }
}
