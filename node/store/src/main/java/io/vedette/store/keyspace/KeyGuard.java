package io.vedette.store.keyspace;

/**
 * Sees every access of a command to a key before it happens, whether or not the command names the
 * key. A guard refuses an access by throwing the error for the client.
 */
public interface KeyGuard {
  /** A key is about to be read or written. */
  void beforeAccess(Database database, byte[] key, int offset, int length, boolean isWrite);

  /** Called before a database is flushed or swapped. */
  void beforeReplacingDatabase();
}
