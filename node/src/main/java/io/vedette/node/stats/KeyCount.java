package io.vedette.node.stats;

/**
 * The keys of a numbered database.
 *
 * @param expiring those among them that have a time to live
 */
public record KeyCount(int database, long keys, long expiring, long averageTtlMs) {
  /** In INFO's form. */
  @Override
  public String toString() {
    return "keys=" + keys + ",expires=" + expiring + ",avg_ttl=" + averageTtlMs;
  }
}
