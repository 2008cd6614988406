package io.vedette.node.subsystem.replication;

/** Receives the result for a client that is blocked in WAIT or WAITAOF. */
public interface WaitRequest {
  /**
   * Called when enough copies have the client's writes, or on timeout.
   *
   * @param local 1 if this copy has fsynced them, otherwise 0; unused for WAIT
   * @param replicas how many replicas have acknowledged them or, for WAITAOF, fsynced them
   */
  void resolved(int local, int replicas);

  /** Fails the wait with an error, which includes its prefix. */
  void failed(String error);

  /**
   * Returns whether the required replicas have the offset, for a wait in which their number alone
   * is not enough.
   */
  default boolean isHeld(long offset) {
    return true;
  }

  long sessionId();
}
