package io.vedette.store.keyspace.value;

import io.vedette.protocol.rdb.RdbWriter;

/**
 * A point-in-time view of a value, for writing it incrementally as RDB. It shares as much memory as
 * possible with the live value, which may continue to change. It does not need to be released.
 */
public interface FrozenValue {
  /** The type byte of the RDB encoding. */
  int rdbType();

  /**
   * Writes the next piece of the value, without type and key, using the writer's length and string
   * primitives.
   *
   * @param budgetBytes the approximate number of bytes to write; a single element may be longer
   * @return whether anything is left
   */
  boolean writeSome(RdbWriter out, int budgetBytes);
}
