package io.vedette.store.keyspace.value;

/** Finds the value in an entry of any type but packed strings. */
@FunctionalInterface
public interface ValueViews {
  /** Returns the entry's value object, or a view if the entry is packed. */
  Value of(Object entry);
}
