package io.vedette.protocol.topology;

/**
 * Identifies a topology. Versions are comparable only within one database.
 *
 * @param databaseId see {@link Topology#databaseId}
 */
public record TopologyStamp(long databaseId, TopologyVersion version) {
  /**
   * Returns whether both topologies are known to belong to the same database, and this one is
   * newer.
   */
  public boolean supersedes(TopologyStamp other) {
    return databaseId != Topology.NO_ID
        && databaseId == other.databaseId
        && version.isNewerThan(other.version);
  }

  /** Returns whether the two are known to be of different databases. */
  public boolean isForeignTo(TopologyStamp other) {
    return DatabaseCheck.areDifferent(databaseId, other.databaseId);
  }
}
