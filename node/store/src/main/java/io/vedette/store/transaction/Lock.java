package io.vedette.store.transaction;

/** The keys that one transaction holds on one shard. */
public final class Lock {
  private final String id;
  private final String coordinator;
  private final int database;
  private final LockScope scope;
  private final boolean isPrepared;
  private int ageTicks;

  /**
   * Creates a lock.
   *
   * @param id the transaction's id
   * @param coordinator the name of the shard that decides the transaction
   * @param database the database of the writes in a commit record of an earlier release (format 3),
   *     which names no database
   * @param isPrepared whether the lock is in the replication stream, so that only the coordinator's
   *     decision ends it
   */
  public Lock(String id, String coordinator, int database, LockScope scope, boolean isPrepared) {
    this.id = id;
    this.coordinator = coordinator;
    this.database = database;
    this.scope = scope;
    this.isPrepared = isPrepared;
  }

  public String id() {
    return id;
  }

  public String coordinator() {
    return coordinator;
  }

  public int database() {
    return database;
  }

  public LockScope scope() {
    return scope;
  }

  public boolean isPrepared() {
    return isPrepared;
  }

  /** Returns for how many ticks this copy has held the lock as master. */
  public int ageTicks() {
    return ageTicks;
  }

  void tick() {
    ageTicks++;
  }
}
