package io.vedette.store.keyspace;

/** Counters of a keyspace since its start or the last reset, as INFO names them. */
public final class KeyspaceStats {
  /** The weight of the latest expiry cycle in the moving average. */
  private static final double NEWEST_WEIGHT = 0.05;

  long hits;
  long misses;
  long expiredKeys;
  public long evictedKeys;
  private double staleShare;
  private long expiryTimeouts;

  KeyspaceStats() {}

  /** Reads that found their key. */
  public long hits() {
    return hits;
  }

  /** Reads that did not find their key. */
  public long misses() {
    return misses;
  }

  public long expiredKeys() {
    return expiredKeys;
  }

  /**
   * Records an active expiry cycle.
   *
   * @param visitedKeys the number of visited keys with an expiry
   * @param expired how many of them had expired
   * @param timedOut whether the cycle used up its time budget
   */
  void recordExpiryCycle(long visitedKeys, long expired, boolean timedOut) {
    double share = visitedKeys == 0 ? 0 : (double) expired / visitedKeys;
    staleShare += NEWEST_WEIGHT * (share - staleShare);
    expiryTimeouts += timedOut ? 1 : 0;
  }

  /** Returns the recent percentage of visited keys with a TTL that were found expired. */
  public double stalePercent() {
    return 100 * staleShare;
  }

  /** Returns the number of expiry cycles that used up their time budget. */
  public long expiryTimeouts() {
    return expiryTimeouts;
  }

  public long evictedKeys() {
    return evictedKeys;
  }

  public void reset() {
    hits = 0;
    misses = 0;
    expiredKeys = 0;
    evictedKeys = 0;
    staleShare = 0;
    expiryTimeouts = 0;
  }
}
