package io.vedette.tests.simulation.workload;

/** A broken guarantee, with the evidence. */
public record SimViolation(Kind kind, String detail) {
  /** The guarantees that the simulation checks. */
  public enum Kind {
    INVARIANT,
    TORN_TRANSACTION,
    LOST_WRITE,
    LOST_SAVED_WRITE,
    DESTROYED_SNAPSHOT,
    REJECTED_WRITE_APPLIED,
    DUPLICATED_WRITE,
    LOST_JOB,
    DUPLICATED_JOB,
    NOT_SERIALIZABLE,
    SESSION_GUARANTEE,
    UNEXPECTED_REPLY,
    INDETERMINATE_RESULT,
    UNRELATED_KEY_STALLED,
    KEY_STAYS_LOCKED,
    CLIENT_HANGS,
    TABLES_NOT_EMPTY,
    REPLICA_DIFFERS,
    STRAY_KEYS,
    NO_RECOVERY,
    NO_PROGRESS,
    EXCEPTION
  }

  @Override
  public String toString() {
    return kind + ": " + detail;
  }
}
