package io.vedette.protocol.rdb;

import io.vedette.protocol.rdb.error.RdbException;

/**
 * Receives what an {@link RdbReader} finds, in the order of the file. Slices are valid during the
 * call only.
 */
public interface RdbVisitor {
  /** Receives an auxiliary field, with one char per byte. Unknown fields must be ignored. */
  void aux(String name, String value);

  /**
   * Entries that follow belong to this database.
   *
   * @throws RdbException if there is no such database here
   */
  void selectDatabase(int index) throws RdbException;

  /** A hint: how many entries the selected database holds, and how many of them expire. */
  void sizes(long entries, long expiringEntries);

  /**
   * An entry with a string value.
   *
   * @param expireAtMs Unix time in milliseconds, or {@link RdbFormat#NO_EXPIRY}; may have passed
   */
  void string(Slice key, Slice value, long expireAtMs) throws RdbException;

  /**
   * Returns the decoder for a type, or null to reject the RDB.
   *
   * @param type as returned by {@link RdbDialect#type}; never {@link RdbFormat#TYPE_STRING}
   */
  RdbDecoder decoder(int type);

  /** Called after the last entry, before the checksum is verified. */
  default void end() {}

  /** An entry whose value the {@link #decoder} has read. */
  void value(Slice key, Object value, long expireAtMs) throws RdbException;

  /** Reports a part of the preceding entry that was read but not delivered. */
  default void skipped(Slice key, String what) {}

  /**
   * Receives the source code of a function library. The default rejects the RDB.
   *
   * @param code valid only during the call
   */
  default void function(Slice code) throws RdbException {
    throw new RdbException("The RDB file contains function libraries, which are not supported");
  }

  /** Reports skipped module metadata of the next key. The default rejects the RDB. */
  default void keyMetadata(Slice key, String module) throws RdbException {
    throw new RdbException(
        "Key '" + key + "' has data of module '" + module + "', which is not supported");
  }

  /** Reports skipped module data that belongs to no key. The default rejects the RDB. */
  default void moduleAux(String module) throws RdbException {
    throw new RdbException(
        "The RDB file contains data of module '" + module + "', which is not supported");
  }
}
