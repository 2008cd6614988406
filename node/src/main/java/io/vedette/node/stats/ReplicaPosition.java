package io.vedette.node.stats;

/**
 * How far a replica is.
 *
 * @param state as INFO calls it
 * @param offset up to which it has the stream
 * @param lagMs since it was heard of; 0 while it gets a snapshot
 */
public record ReplicaPosition(String host, int port, String state, long offset, long lagMs) {
  /** In INFO's form. */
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
