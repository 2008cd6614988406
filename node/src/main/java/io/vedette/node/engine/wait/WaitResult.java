package io.vedette.node.engine.wait;

/**
 * Reports the end of a wait. A canceled wait has no result.
 *
 * @param counts the progress at the end of a WAIT or WAITAOF; none for other waits
 */
public record WaitResult(OffsetWait request, Outcome outcome, WaitCounts counts)
    implements WaitMessage {
  /** Why a wait has ended. */
  public enum Outcome {
    MET,
    TIMED_OUT,
    /** The copy is no longer the master. */
    DEMOTED,
    /** WAITAOF required a local fsync, and the append-only file was disabled. */
    AOF_DISABLED
  }
}
