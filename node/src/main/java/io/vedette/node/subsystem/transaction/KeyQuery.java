package io.vedette.node.subsystem.transaction;

/**
 * What a script needs to know about a database on the other shards, to run a command such as {@code
 * KEYS} or {@code DBSIZE}. A transaction with a query locks all shards.
 *
 * @param pattern selects the keys to list, with one char per byte; null to count all keys instead
 */
public record KeyQuery(int database, String pattern) {
  boolean isCount() {
    return pattern == null;
  }
}
