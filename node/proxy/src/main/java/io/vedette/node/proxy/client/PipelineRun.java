package io.vedette.node.proxy.client;

/**
 * The consecutive commands of a client's batch that the proxy is starting, and the way in which
 * they keep their order across shards. A run ends when the session pauses.
 */
public final class PipelineRun {
  public enum Kind {
    /** Only commands on the same shard keep their order. */
    UNORDERED,
    /** Each command waits for the earlier ones on other shards. */
    ORDERED,
    /** The commands read all shards at once, and the reads are validated. */
    READS,
    /** The commands run as one cross-shard transaction. */
    TRANSACTION
  }

  private Kind kind = Kind.UNORDERED;
  private int end;
  private boolean writes;

  /** How many of the client's latest commands could be part of a bulk load, in any batch. */
  private int bulkWriteCount;

  PipelineRun() {}

  /**
   * @param end the index of the first command after the run
   * @param writes whether any of its commands may write
   */
  public void begin(Kind kind, int end, boolean writes) {
    this.kind = kind;
    this.end = end;
    this.writes = writes;
  }

  public void clear() {
    begin(Kind.UNORDERED, 0, false);
  }

  public boolean contains(int command) {
    return command < end;
  }

  public Kind kind() {
    return kind;
  }

  public boolean isTransaction() {
    return kind == Kind.TRANSACTION;
  }

  public boolean writes() {
    return writes;
  }

  public int bulkWriteCount() {
    return bulkWriteCount;
  }

  public void onStarted(boolean isBulkWrite) {
    bulkWriteCount = isBulkWrite ? Math.max(bulkWriteCount, bulkWriteCount + 1) : 0;
  }
}
