package io.vedette.store.keyspace;

/** Sums the memory that a keyspace needs beside its {@linkplain Keyspace#memoryBytes data}. */
public final class KeyspaceOverhead {
  private KeyspaceOverhead() {}

  /** Returns the memory of watched keys, blocked clients' keys, scripts and functions. */
  public static long clientStateBytes(Keyspace keyspace) {
    long bytes = keyspace.scripts().memoryBytes() + keyspace.libraries().sourceBytes();
    for (int i = 0; i < keyspace.usedDatabases; i++) {
      Database database = keyspace.existing(i);
      bytes += database == null ? 0 : database.watchedKeys().memoryBytes();
    }
    return bytes;
  }

  /** Returns the memory of unused slab cells and of the recorded replies. */
  public static long internalBytes(Keyspace keyspace) {
    long bytes = keyspace.replies().memoryBytes();
    for (int i = 0; i < keyspace.usedDatabases; i++) {
      Database database = keyspace.existing(i);
      if (database != null) {
        bytes += database.table().slabs.spareBytes() + database.table().strings.spareBytes();
      }
    }
    return bytes;
  }
}
