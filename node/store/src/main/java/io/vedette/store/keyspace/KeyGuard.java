package io.vedette.store.keyspace;

/**
 * Sees every access of a command to a key before it happens, whether or not the command names the
 * key. A guard refuses an access by throwing the error for the client.
 */
public interface KeyGuard {
  /** A key is about to be read or written. */
  void beforeAccess(Database database, byte[] key, int offset, int length, boolean isWrite);

  /** Called before a database is flushed or swapped. Returns false if that may be rolled back. */
  boolean beforeReplacingDatabase();

  /** Takes over the content of a flushed database if the flush may be rolled back. */
  boolean tryKeep(FlushedKeys flushed);

  /** Whether another shard's key was shipped here for the running transaction. */
  boolean isShipped(byte[] key, int offset, int length);
}
