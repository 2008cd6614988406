package io.vedette.protocol.topology;

/**
 * How durable a shard's data is expected to be, from least to most. It decides how long an election
 * waits for an absent copy.
 */
public enum Retention {
  /** No copy has files, and no client has waited for replicas. */
  CACHE,
  /** Clients have waited for replicas, but no copy has files. A stopped copy holds nothing. */
  MEMORY,
  /** A copy has files or is configured to write some. A stopped copy may hold the newest data. */
  DISK;

  public Retention max(Retention other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
