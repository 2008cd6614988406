package io.vedette.node.subsystem.cut;

import java.util.HashMap;
import java.util.Map;

/**
 * Delays this master's writes while a backup takes a consistent cut (one point in time across all
 * shards). Each connection has at most one cut.
 *
 * <pre>
 * NONE --begin--> BLOCKING_COMMITS --pause--> PAUSED
 * BLOCKING_COMMITS, PAUSED --time limit--> EXPIRED
 * any but NONE --new topology--> CANCELED
 * any --end--> NONE
 * </pre>
 *
 * <p>Confined to the shard's thread.
 */
public final class CutHolds {
  enum State {
    NONE,
    BLOCKING_COMMITS,
    PAUSED,
    EXPIRED,
    CANCELED
  }

  /**
   * One connection's cut.
   *
   * @param number distinguishes it from earlier cuts, whose timers may still fire
   */
  private record Hold(long number, State state) {}

  private final Map<Long, Hold> bySession = new HashMap<>();
  private long lastNumber;
  private boolean blocksCommits;
  private boolean pausesWrites;

  /** Whether coordinators must wait before they commit a cross-shard write. */
  public boolean blocksCommits() {
    return blocksCommits;
  }

  public boolean pausesWrites() {
    return pausesWrites;
  }

  State stateOf(long session) {
    Hold hold = bySession.get(session);
    return hold == null ? State.NONE : hold.state;
  }

  /** Begins a cut and returns its number. */
  long begin(long session) {
    put(session, new Hold(++lastNumber, State.BLOCKING_COMMITS));
    return lastNumber;
  }

  void pause(long session) {
    put(session, new Hold(bySession.get(session).number, State.PAUSED));
  }

  void expire(long session, long number) {
    Hold hold = bySession.get(session);
    if (hold != null && hold.number == number && hold.state != State.CANCELED) {
      put(session, new Hold(number, State.EXPIRED));
    }
  }

  void cancelAll() {
    bySession.replaceAll((_, hold) -> new Hold(hold.number, State.CANCELED));
    summarize();
  }

  void end(long session) {
    if (bySession.remove(session) != null) {
      summarize();
    }
  }

  private void put(long session, Hold hold) {
    bySession.put(session, hold);
    summarize();
  }

  /** Recomputes the two flags that the command path reads instead of the individual cuts. */
  private void summarize() {
    pausesWrites = has(State.PAUSED);
    blocksCommits = pausesWrites || has(State.BLOCKING_COMMITS);
  }

  private boolean has(State state) {
    return bySession.values().stream().anyMatch(hold -> hold.state == state);
  }
}
