package io.vedette.node.stats;

/**
 * The keys of a numbered database.
 *
 * @param expiring those among them that have a time to live
 */
public record KeyCount(int database, long keys, long expiring, long averageTtlMs) {
  /** Formats the value as INFO shows it. */
  @Override
  public String toString() {
    return "keys=" + keys + ",expires=" + expiring + ",avg_ttl=" + averageTtlMs;
  }
}
