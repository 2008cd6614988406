package io.vedette.node.proxy.upstream.queue;

import io.vedette.store.client.WaitCause;
import java.util.List;

/**
 * Measures a client's command for the slow log and the health, with the event loop's existing
 * timestamps.
 */
public final class CommandTiming {
  private static final byte[] NO_KEY = {};

  private boolean isRunning;
  private long startedNs;
  private long lockNs;
  private long memoryNs;

  /** Null unless the command is held for a lock or for memory. */
  private WaitCause heldFor;

  private long heldSinceNs;

  private byte[] requests;
  private byte[] firstKey = NO_KEY;
  private String replicaShard;
  private boolean isTransaction;
  private WaitCause defaultCause;

  CommandTiming() {}

  void reset() {
    isRunning = false;
    lockNs = 0;
    memoryNs = 0;
    heldFor = null;
    requests = null;
    firstKey = NO_KEY;
  }

  public void start(long nowNs) {
    isRunning = true;
    startedNs = nowNs;
  }

  /** Ends the measurement and returns its duration; negative if none is running. */
  public long stopMicros(long nowNs) {
    if (!isRunning) {
      return -1;
    }
    isRunning = false;
    endHold(nowNs);
    return (nowNs - startedNs) / 1000;
  }

  /** Returns the time so far, without that for which the client's unread replies have held it. */
  public long waitedMs(long nowNs) {
    return isRunning && heldFor != WaitCause.MEMORY
        ? (nowNs - startedNs - memoryNs) / 1_000_000
        : 0;
  }

  void beginHold(WaitCause cause, long nowNs) {
    endHold(nowNs);
    heldFor = cause;
    heldSinceNs = nowNs;
  }

  void endHold(long nowNs) {
    if (heldFor != null) {
      lockNs += heldFor == WaitCause.LOCK ? nowNs - heldSinceNs : 0;
      memoryNs += heldFor == WaitCause.MEMORY ? nowNs - heldSinceNs : 0;
      heldFor = null;
    }
  }

  WaitCause heldFor() {
    return heldFor;
  }

  public long lockMicros() {
    return lockNs / 1000;
  }

  public long memoryMicros() {
    return memoryNs / 1000;
  }

  /** Supplies the commands of a cross-shard transaction, which has no {@link StoredRequest}. */
  public void describeCrossShard(byte[] commands, boolean isExec) {
    requests = commands;
    replicaShard = null;
    isTransaction = isExec;
    defaultCause = WaitCause.LOCK;
  }

  /** Supplies a read that a replica has served, which has no {@link StoredRequest}. */
  public void describeReplicaRead(byte[] read, String shard) {
    replicaShard = shard;
    requests = read;
    isTransaction = false;
    defaultCause = WaitCause.REPLICAS;
  }

  /** Notes the first of a transaction's keys, whose shard coordinates it. */
  public void describeKeys(List<byte[]> keys) {
    firstKey = keys.isEmpty() ? NO_KEY : keys.getFirst();
  }

  public byte[] firstKey() {
    return firstKey;
  }

  /** Returns the shard of a supplied read; null for a cross-shard transaction. */
  public String replicaShard() {
    return replicaShard;
  }

  /** Returns the supplied commands, or null. */
  public byte[] requests() {
    return requests;
  }

  /** Whether an EXEC has started the supplied commands. */
  public boolean isTransaction() {
    return isTransaction;
  }

  /** See {@link SlowReport#defaultCause}. */
  public WaitCause defaultCause() {
    return requests == null ? WaitCause.MASTER : defaultCause;
  }
}
