package io.vedette.backup.schedule;

import java.util.Collection;

/**
 * Decides which sentinel runs the backup job: the eligible one with the lowest address, unless
 * another already runs it. Pure. It is not an election, so two may overlap for a few seconds.
 */
public final class RunnerChoice {
  /** A sentinel's part in scheduled backups. */
  public enum State {
    /** The sentinel has no backup destination, or no contact with a majority. */
    INELIGIBLE,
    STANDBY,
    RUNNING
  }

  /** Another sentinel that has answered recently. */
  public record Peer(boolean hasLowerAddress, State state) {}

  private RunnerChoice() {}

  /** Returns this sentinel's next state. */
  public static State next(State current, boolean isEligible, Collection<Peer> peers) {
    if (!isEligible) {
      return State.INELIGIBLE;
    }
    boolean yields =
        switch (current) {
          case RUNNING ->
              peers.stream().anyMatch(p -> p.state() == State.RUNNING && p.hasLowerAddress());
          case STANDBY ->
              peers.stream()
                  .anyMatch(p ->
                      p.state() == State.RUNNING
                          || p.state() == State.STANDBY && p.hasLowerAddress());
          // One round in standby lets the sentinels that got a new setting see each other.
          case INELIGIBLE -> true;
        };
    return yields ? State.STANDBY : State.RUNNING;
  }
}
