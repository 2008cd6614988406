package io.vedette.drill.workload;

/** A kind of operation in the chaos drill. */
public enum ChaosWorkload {
  SINGLE_KEY("single-key writes"),
  MULTI_TRANSFER("MULTI/EXEC transfers"),
  SCRIPT_TRANSFER("script transfers"),
  SNAPSHOT_READ("read-only transactions"),
  REPLICA_READ("reads from replicas"),
  JOB_MOVE("LMOVE and BLMOVE"),
  RENAME("RENAME");

  private final String description;

  ChaosWorkload(String description) {
    this.description = description;
  }

  public String description() {
    return description;
  }
}
