package io.vedette.store.transaction;

import java.util.LinkedHashSet;

/** The keys that one transaction holds on one shard. */
public final class Lock {
  private final String id;
  private final String coordinator;
  private final int database;
  private LockScope scope;
  private boolean isPrepared;
  private int ageTicks;
  private boolean blocksForwardedMessages = true;

  /** Whether {@link #scope} has a key set of its own, which may grow in place. */
  private boolean isExtended;

  private long timestamp;

  /** Null if the holder cannot be wounded, or has been. */
  private Runnable wound;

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

  /** Records that the lock is now in the replication stream. */
  public void markPrepared() {
    isPrepared = true;
  }

  /**
   * Lets older transactions wound the holder; see {@link LockQueue}.
   *
   * @param onWounded runs at most once, and must not change any lock
   */
  public void setWoundable(long holderTimestamp, Runnable onWounded) {
    timestamp = holderTimestamp;
    wound = onWounded;
  }

  void woundUnlessOlderThan(long waiterTimestamp) {
    if (wound != null && timestamp >= waiterTimestamp) {
      Runnable once = wound;
      wound = null;
      once.run();
    }
  }

  /** Adds a key; returns whether it is new. */
  boolean add(String key) {
    if (!isExtended) {
      scope = new LockScope(new LinkedHashSet<>(scope.keys()), scope.isExclusive());
      isExtended = true;
    }
    return scope.keys().add(key);
  }

  void coverWholeShard() {
    scope = LockScope.wholeShard(scope.isExclusive());
  }

  /** Returns for how many ticks this copy has held the lock as master. */
  public int ageTicks() {
    return ageTicks;
  }

  void tick() {
    ageTicks++;
  }

  /** Returns false while the holder waits for the Pub/Sub messages of earlier transactions. */
  public boolean blocksForwardedMessages() {
    return blocksForwardedMessages;
  }

  public void setBlocksForwardedMessages(boolean blocks) {
    blocksForwardedMessages = blocks;
  }
}
