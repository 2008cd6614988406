package io.vedette.protocol.topology;

/**
 * Identifies a topology. Versions are comparable only within one database.
 *
 * @param databaseId see {@link Topology#databaseId}
 */
public record TopologyStamp(long databaseId, TopologyVersion version) {
  /** Returns whether both are known to be of one database, and this topology is the later one. */
  public boolean supersedes(TopologyStamp other) {
    return databaseId != Topology.NO_ID
        && databaseId == other.databaseId
        && version.isNewerThan(other.version);
  }

  /** Returns whether the two are known to be of different databases. */
  public boolean isForeignTo(TopologyStamp other) {
    return databaseId != Topology.NO_ID
        && other.databaseId != Topology.NO_ID
        && databaseId != other.databaseId;
  }
}
