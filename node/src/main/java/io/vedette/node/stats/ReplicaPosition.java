package io.vedette.node.stats;

/**
 * The address and replication progress of a replica, as INFO reports them.
 *
 * @param state the state name in INFO
 * @param offset the replica's replication offset
 * @param lagMs the time since its last message; 0 during a snapshot transfer
 */
public record ReplicaPosition(String host, int port, String state, long offset, long lagMs) {
  /** Formats the value as INFO shows it. */
  @Override
  public String toString() {
    return "ip="
        + host
        + ",port="
        + port
        + ",state="
        + state
        + ",offset="
        + offset
        + ",lag="
        + lagMs / 1000;
  }
}
