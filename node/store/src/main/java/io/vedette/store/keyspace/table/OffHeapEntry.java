package io.vedette.store.keyspace.table;

import io.vedette.store.keyspace.value.PackedForm;
import io.vedette.store.keyspace.value.StringSlabs;
import io.vedette.store.keyspace.value.StringValue;
import java.util.Arrays;

/**
 * A {@linkplain PackedEntry packed collection} that is too long for an {@link EntrySlab}, stored in
 * a cell of the {@link StringSlabs}. It never leaves its segment: commands get copies of the packed
 * entry.
 *
 * @param head the start of the entry up to the end of its key, with the current access clock
 * @param cell the whole entry
 */
record OffHeapEntry(byte[] head, StringValue cell) {
  /** The longest entry. Every command copies all of it. */
  static final int MAX_BYTES = 2560;

  static boolean accepts(Object entry) {
    return entry instanceof byte[] packed
        && packed.length > SlabAllocator.MAX_ENTRY_BYTES
        && packed.length <= MAX_BYTES
        && hasSuitableForm(packed);
  }

  /** A search of an intset costs less than its copy, and expiry reads field TTLs in place. */
  private static boolean hasSuitableForm(byte[] entry) {
    PackedForm form = PackedEntry.form(entry);
    return form != PackedForm.STRING && form != PackedForm.INTEGER_SET && !form.hasExpiringFields();
  }

  OffHeapEntry(byte[] entry, StringSlabs slabs) {
    this(Arrays.copyOf(entry, PackedEntry.valueOffset(entry)), slabs.store(entry, 0, entry.length));
  }

  int length() {
    return cell.length();
  }

  /** Copies the entry into an array of its length, and returns the array. */
  byte[] read(byte[] into) {
    cell.readCell(into);
    System.arraycopy(head, 0, into, 0, head.length);
    return into;
  }

  /** Replaces the entry in place; returns false if the new one needs another head or cell. */
  boolean tryOverwrite(byte[] entry) {
    if (!hasSuitableForm(entry)
        || PackedEntry.valueOffset(entry) != head.length
        || !cell.overwriteRoomyCell(entry, 0, entry.length)) {
      return false;
    }
    System.arraycopy(entry, 0, head, 0, head.length);
    return true;
  }
}
