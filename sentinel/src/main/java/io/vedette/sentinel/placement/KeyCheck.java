package io.vedette.sentinel.placement;

/**
 * The state of the check for misplaced keys that precedes a database's first slot migration.
 *
 * @param reason what keeps the check from passing; empty if the operator need not act
 */
public record KeyCheck(State state, String reason) {
  public static final KeyCheck PASSED = new KeyCheck(State.PASSED, "");

  /** The outcome so far. */
  public enum State {
    PASSED,
    /** A master has not reported yet. */
    PENDING,
    MISPLACED_KEYS,
    /**
     * A master cannot count its keys, or a sentinel would start the migration without the check.
     */
    OLD_RELEASE
  }

  /** Returns which shards hold misplaced keys; empty if none is known to. */
  public String misplacedKeys() {
    return state == State.MISPLACED_KEYS ? reason : "";
  }

  boolean hasFailed() {
    return state == State.MISPLACED_KEYS || state == State.OLD_RELEASE;
  }
}
