package io.vedette.node.proxy.upstream.queue;

import io.vedette.store.client.WaitCause;

/** Measures a client's command for the slow log, with the event loop's existing timestamps. */
public final class CommandTiming {
  private boolean isRunning;
  private long startedNs;
  private long lockNs;
  private long memoryNs;

  /** Null unless the command is held for a lock or for memory. */
  private WaitCause heldFor;

  private long heldSinceNs;

  private byte[] requests;
  private boolean isTransaction;
  private WaitCause defaultCause;

  CommandTiming() {}

  void reset() {
    isRunning = false;
    lockNs = 0;
    memoryNs = 0;
    heldFor = null;
    requests = null;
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
    isTransaction = isExec;
    defaultCause = WaitCause.LOCK;
  }

  /** Supplies a read that a replica has served, which has no {@link StoredRequest}. */
  public void describeReplicaRead(byte[] read) {
    requests = read;
    isTransaction = false;
    defaultCause = WaitCause.REPLICAS;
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
