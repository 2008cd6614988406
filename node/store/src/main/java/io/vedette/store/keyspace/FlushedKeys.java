package io.vedette.store.keyspace;

/** The former content of a flushed database, kept while the flush may be rolled back. */
public final class FlushedKeys {
  private final Database database;
  private final EntryTable table;

  FlushedKeys(Database database, EntryTable table) {
    this.database = database;
    this.table = table;
  }

  public Database database() {
    return database;
  }

  /** Undoes the flush, dropping what the database holds now. */
  public void restore() {
    database.restore(table);
  }

  /** Makes the flush final. */
  public void release() {
    table.release();
  }
}
