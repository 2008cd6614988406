package io.vedette.node.stats;

import io.vedette.protocol.stats.RateMeter;
import io.vedette.store.command.ClientKind;

/**
 * Counts the bytes that a shard copy receives and sends, with replication traffic counted
 * separately. Confined to the copy's event loop.
 */
public final class NetworkStats {
  private static final double KIB = 1024;

  private final RateMeter inputRate = new RateMeter();
  private final RateMeter outputRate = new RateMeter();
  private final RateMeter replicaRate = new RateMeter();
  private final RateMeter masterRate = new RateMeter();
  private long inputBytes;
  private long outputBytes;
  private long replicaBytes;
  private long masterBytes;
  private long reads;
  private long writes;

  /** Records one read from a client connection. */
  public void received(long bytes) {
    inputBytes += bytes;
    reads++;
  }

  /** Records bytes written to a connection. */
  public void sent(ClientKind to, long bytes) {
    if (to == ClientKind.REPLICA) {
      replicaBytes += bytes;
    } else {
      outputBytes += bytes;
    }
    writes++;
  }

  /** Records bytes received from the master. */
  public void recordFromMaster(long bytes) {
    masterBytes += bytes;
  }

  void sample(long elapsedMs, int ticks) {
    inputRate.sample(inputBytes, elapsedMs, ticks);
    outputRate.sample(outputBytes, elapsedMs, ticks);
    replicaRate.sample(replicaBytes, elapsedMs, ticks);
    masterRate.sample(masterBytes, elapsedMs, ticks);
  }

  /** Reports the fields of INFO stats. As in Redis, the totals include replication. */
  public void report(StatsSink out) {
    out.count("total_net_input_bytes", inputBytes + masterBytes)
        .count("total_net_output_bytes", outputBytes + replicaBytes)
        .count("total_net_repl_input_bytes", masterBytes)
        .count("total_net_repl_output_bytes", replicaBytes)
        .measure("instantaneous_input_kbps", inputRate.perSecond() / KIB, 2)
        .measure("instantaneous_output_kbps", outputRate.perSecond() / KIB, 2)
        .measure("instantaneous_input_repl_kbps", masterRate.perSecond() / KIB, 2)
        .measure("instantaneous_output_repl_kbps", replicaRate.perSecond() / KIB, 2);
  }

  /** Returns the bytes received from clients. */
  long receivedBytes() {
    return inputBytes;
  }

  /** Returns the bytes sent to clients. */
  long sentBytes() {
    return outputBytes;
  }

  public long reads() {
    return reads;
  }

  public long writes() {
    return writes;
  }

  void reset() {
    inputBytes = 0;
    outputBytes = 0;
    replicaBytes = 0;
    masterBytes = 0;
    reads = 0;
    writes = 0;
    inputRate.reset();
    outputRate.reset();
    replicaRate.reset();
    masterRate.reset();
  }
}
