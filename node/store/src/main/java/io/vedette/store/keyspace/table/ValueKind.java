package io.vedette.store.keyspace.table;

import io.vedette.store.keyspace.value.PackedForm;
import io.vedette.store.keyspace.value.Value;
import io.vedette.store.keyspace.value.ValueType;
import java.util.function.Supplier;

/**
 * Describes how commands obtain value objects for the entries of one type.
 *
 * @param large the class of the values
 * @param view creates a view of a packed entry
 * @param create creates an empty value that is not yet stored in an entry
 */
public record ValueKind<V extends Value>(
    ValueType type, Class<V> large, PackedView<V> view, Supplier<V> create) {

  /** Makes the view of a packed entry. */
  @FunctionalInterface
  public interface PackedView<V> {
    /** Returns a view of the value that starts at this offset of the entry. */
    V of(PackedForm form, byte[] entry, int from);
  }

  /** The value of an entry, which is of this type. */
  public V of(Object entry) {
    if (entry instanceof byte[] packed) {
      return view.of(PackedEntry.form(packed), packed, PackedEntry.valueOffset(packed));
    }
    return large.cast(((ObjectEntry) entry).value());
  }
}
