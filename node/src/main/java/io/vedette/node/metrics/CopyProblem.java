package io.vedette.node.metrics;

/** Why a shard copy cannot serve reads in its role. */
public enum CopyProblem {
  FILES_DAMAGED("has damaged data files"),
  LOADING("is loading its data"),
  NO_LEASE("is a master without a lease"),
  NO_LINK("is not a master and has no replication link");

  private final String description;

  CopyProblem(String description) {
    this.description = description;
  }

  /** Describes the problem for operators. A standalone server has an empty shard name. */
  public String describe(String shard) {
    return (shard + " " + description).strip();
  }
}
