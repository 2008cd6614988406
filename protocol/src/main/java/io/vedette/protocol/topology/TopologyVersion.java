package io.vedette.protocol.topology;

/**
 * The version of a topology, ordered by the epoch of the leader that proposed it and then by the
 * revision within that epoch. An epoch has at most one leader, so a version identifies exactly one
 * topology.
 *
 * @param epoch at least 0; no topology has the epoch 0
 * @param revision at least 0
 */
public record TopologyVersion(long epoch, long revision) implements Comparable<TopologyVersion> {
  /** The version of the empty topology, which is older than all others. */
  public static final TopologyVersion NONE = new TopologyVersion(0, 0);

  public TopologyVersion {
    if (epoch < 0 || revision < 0) {
      throw new IllegalArgumentException("invalid topology version " + epoch + "." + revision);
    }
  }

  @Override
  public int compareTo(TopologyVersion other) {
    int byEpoch = Long.compare(epoch, other.epoch);
    return byEpoch != 0 ? byEpoch : Long.compare(revision, other.revision);
  }

  public boolean isNewerThan(TopologyVersion other) {
    return compareTo(other) > 0;
  }

  @Override
  public String toString() {
    return epoch + "." + revision;
  }
}
