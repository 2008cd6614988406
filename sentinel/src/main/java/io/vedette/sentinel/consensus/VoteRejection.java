package io.vedette.sentinel.consensus;

/** The reason why a sentinel rejects a vote request or a proposal. */
public enum VoteRejection {
  TILTED("this sentinel is in TILT mode"),
  DISK_STALLED("this sentinel's disk is stalled"),
  OBSOLETE_LEVEL("the feature level is obsolete, and an earlier release may still be running"),
  OLD_EPOCH("this sentinel has already taken part in a later epoch"),
  VOTED("this sentinel has already voted for another candidate in this epoch"),
  OLD_TOPOLOGY("this sentinel has already accepted a newer topology"),
  NODE_HAS_NEWER_TOPOLOGY("a node has a newer topology, or that of another database"),
  NO_TOPOLOGY("this sentinel started empty, and cannot tell yet which topology is the newest"),
  LEASE_PROMISED("the master to be replaced still holds a lease from this sentinel"),
  STRANGER("the sender is not a sentinel of this database");

  private final String text;

  VoteRejection(String text) {
    this.text = text;
  }

  @Override
  public String toString() {
    return text;
  }
}
