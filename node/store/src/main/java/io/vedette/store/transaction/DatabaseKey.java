package io.vedette.store.transaction;

import io.vedette.protocol.resp.RespArrayBuilder;

/**
 * A key in a numbered database.
 *
 * @param name the key with one char per byte
 */
public record DatabaseKey(int database, String name) implements Comparable<DatabaseKey> {
  public DatabaseKey(int database, byte[] key, int offset, int length) {
    this(database, RespArrayBuilder.text(key, offset, length));
  }

  public byte[] bytes() {
    return RespArrayBuilder.bytes(name);
  }

  /** Orders keys, which keeps hash maps fast even if a client chooses keys whose hashes collide. */
  @Override
  public int compareTo(DatabaseKey other) {
    int byName = name.compareTo(other.name);
    return byName != 0 ? byName : Integer.compare(database, other.database);
  }
}
