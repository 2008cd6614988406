package io.vedette.store.type.stream;

/** The alternating fields and values of a new entry, in one array. */
interface EntryFields {
  /** Returns the number of field-value pairs. */
  int count();

  byte[] bytes();

  /** Returns the offset of a field (even index) or a value (odd index). */
  int offset(int index);

  int length(int index);
}
