package io.vedette.node.engine.admission;

import io.vedette.runtime.state.ProtocolState;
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
  public enum State implements ProtocolState<State> {
    NONE,
    BLOCKING_COMMITS,
    PAUSED,
    EXPIRED,
    CANCELED;

    @Override
    public boolean canTransitionTo(State next) {
      return switch (next) {
        case NONE, CANCELED -> this != NONE;
        case BLOCKING_COMMITS -> this == NONE;
        case PAUSED -> this == BLOCKING_COMMITS;
        case EXPIRED -> this == BLOCKING_COMMITS || this == PAUSED;
      };
    }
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
  private boolean isSwitchingOver;

  /** Whether coordinators must wait before they commit a cross-shard write. */
  public boolean blocksCommits() {
    return blocksCommits || isSwitchingOver;
  }

  /**
   * Blocks commits between cuts too, so that a switchover stops the streams with none in flight.
   */
  public void setSwitchingOver(boolean isSwitchingOver) {
    this.isSwitchingOver = isSwitchingOver;
  }

  public boolean pausesWrites() {
    return pausesWrites;
  }

  public State stateOf(long session) {
    Hold hold = bySession.get(session);
    return hold == null ? State.NONE : hold.state;
  }

  /** Begins a cut and returns its number. */
  public long begin(long session) {
    put(session, new Hold(++lastNumber, State.BLOCKING_COMMITS));
    return lastNumber;
  }

  public void pause(long session) {
    put(session, new Hold(bySession.get(session).number, State.PAUSED));
  }

  public void expire(long session, long number) {
    Hold hold = bySession.get(session);
    if (hold != null && hold.number == number && hold.state != State.CANCELED) {
      put(session, new Hold(number, State.EXPIRED));
    }
  }

  public void cancelAll() {
    bySession.replaceAll((_, hold) -> new Hold(hold.number, State.CANCELED));
    summarize();
  }

  public void end(long session) {
    if (bySession.remove(session) != null) {
      summarize();
    }
  }

  private void put(long session, Hold hold) {
    stateOf(session).transitionTo(hold.state);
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
