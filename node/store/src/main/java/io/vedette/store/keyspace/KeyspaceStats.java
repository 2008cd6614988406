package io.vedette.store.keyspace;

/** Counters of a key space since its start or the last reset, as INFO names them. */
public final class KeyspaceStats {
  /** Of the latest round in the mean of all. */
  private static final double NEWEST_WEIGHT = 0.05;

  long hits;
  long misses;
  long expiredKeys;
  long evictedKeys;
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

  /** Keys deleted because their time had come. */
  public long expiredKeys() {
    return expiredKeys;
  }

  /**
   * A round of deletions has ended.
   *
   * @param looked keys with a time to live that it met
   * @param expired those of them whose time had come
   * @param timedOut whether time was up before all were met
   */
  void recordExpiryCycle(long looked, long expired, boolean timedOut) {
    double share = looked == 0 ? 0 : (double) expired / looked;
    staleShare += NEWEST_WEIGHT * (share - staleShare);
    expiryTimeouts += timedOut ? 1 : 0;
  }

  /** How many keys with a time to live were found expired lately, in percent. */
  public double stalePercent() {
    return 100 * staleShare;
  }

  /** Rounds of deletions that ended because their time was up. */
  public long expiryTimeouts() {
    return expiryTimeouts;
  }

  /** Keys deleted to make room. */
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
