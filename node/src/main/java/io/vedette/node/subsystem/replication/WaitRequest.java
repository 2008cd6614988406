package io.vedette.node.subsystem.replication;

/** Receives the result for a client that is blocked in WAIT or WAITAOF. */
public interface WaitRequest {
  /**
   * Enough hold its writes, or its time is up.
   *
   * @param local 1 if this copy has fsynced its writes, else 0; of no meaning for WAIT
   * @param replicas how many replicas have acknowledged them, or, for WAITAOF, fsynced them
   */
  void resolved(int local, int replicas);

  /** It cannot be answered any more; the error's code word first. */
  void failed(String error);

  /** Returns whether the right replicas hold the offset, if their number alone is not enough. */
  default boolean isHeld(long offset) {
    return true;
  }

  /** The client's session. */
  long sessionId();
}
