package io.vedette.store.keyspace.value;

import io.vedette.store.keyspace.layout.ArraySource;

/**
 * A hash, set or sorted set, whose storage is separate from the encoding that it reports.
 *
 * <p>A collection is <i>converted</i> when Redis would make it a hash table or a skip list. That
 * changes {@code OBJECT ENCODING} and the RDB type. It is <i>unpacked</i> into a table only when it
 * is converted and also has too many elements or bytes for a slab cell. Until then, it stays in a
 * cell that is reused in place, so its deletion leaves little or no garbage. Neither step is ever
 * undone.
 */
public abstract class MemberCollection extends PackableValue {
  // The limits of converted collections that are packed. Lookups are linear and commands copy the
  // whole listpack, so a table is faster beyond them. The lengths leave room for a key in a cell.
  private static final int MAX_HASH_FIELDS = 24;
  private static final int MAX_HASH_BYTES = 2400;
  private static final int MAX_SET_MEMBERS = 16;
  private static final int MAX_SORTED_SET_MEMBERS = 8;
  private static final int MAX_SET_BYTES = 1200;

  private PackedForm form;
  private ArraySource arrays = ArraySource.NEW;

  /** Creates a packed collection that starts at the given offset. */
  protected MemberCollection(PackedForm form, byte[] bytes, int from) {
    super(bytes, from);
    this.form = form;
  }

  /** Creates an unpacked collection of the form's type. */
  protected MemberCollection(PackedForm form) {
    this.form = form.converted();
  }

  @Override
  public final PackedForm form() {
    return form;
  }

  /** Makes the edits of a packed collection reuse these arrays instead of allocating. */
  public final void editIn(ArraySource buffers) {
    if (isPacked()) {
      arrays = buffers;
    }
  }

  protected final ArraySource arrays() {
    return arrays;
  }

  /** Adopts the array that holds the packed value in another layout. */
  protected final void edited(PackedForm layout, byte[] array) {
    form = layout;
    edited(array);
  }

  /** Whether the reported encoding is {@code hashtable} or {@code skiplist}. */
  public final boolean isConverted() {
    return form.isConverted();
  }

  /** Whether a converted collection of this size is packed. */
  protected static boolean fitsCell(ValueType type, long elements, long bytes) {
    return switch (type) {
      case HASH -> elements <= MAX_HASH_FIELDS && bytes <= MAX_HASH_BYTES;
      case SET -> elements <= MAX_SET_MEMBERS && bytes <= MAX_SET_BYTES;
      default -> elements <= MAX_SORTED_SET_MEMBERS && bytes <= MAX_SET_BYTES;
    };
  }

  /** Converts the collection, which is expected to reach at least this many elements. */
  public void convert(long expectedElements) {
    form = form.converted();
    unpackIfOversized(expectedElements, 0);
  }

  /** Must be called after each edit that can enlarge a packed collection. */
  protected final void unpackIfOversized() {
    unpackIfOversized(0, 0);
  }

  /** Unpacks a converted collection that is too large, or is about to reach such a size. */
  protected final void unpackIfOversized(long expectedElements, long expectedBytes) {
    if (isPacked() && isConverted()) {
      long elements = Math.max(elements(), expectedElements);
      if (!fitsCell(type(), elements, Math.max(bytes().length - from(), expectedBytes))) {
        unpack(elements);
      }
    }
  }

  /** Converts a packed collection, and moves its elements into a table. */
  protected final void unpack(long expectedElements) {
    buildTable(expectedElements);
    form = form.converted();
    arrays = ArraySource.NEW;
    unpacked();
  }

  /** Copies the packed elements into a table that is presized for this many elements. */
  protected abstract void buildTable(long expectedElements);
}
