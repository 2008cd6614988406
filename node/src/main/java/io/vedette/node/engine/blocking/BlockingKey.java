package io.vedette.node.engine.blocking;

import io.vedette.store.keyspace.layout.HashedBytes;

/** A database number and a key, usable as a map key. */
record BlockingKey(int database, HashedBytes key) implements Comparable<BlockingKey> {
  @Override
  public int compareTo(BlockingKey other) {
    int byKey = key.compareTo(other.key);
    return byKey != 0 ? byKey : Integer.compare(database, other.database);
  }
}
