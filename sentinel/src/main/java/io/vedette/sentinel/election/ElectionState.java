package io.vedette.sentinel.election;

import io.vedette.runtime.state.ProtocolState;
import java.util.List;

/** A sentinel's state in the leader election; see {@link Election}. */
public sealed interface ElectionState extends ProtocolState<ElectionState> {
  @Override
  default boolean canTransitionTo(ElectionState next) {
    return switch (next) {
      case Following _ -> true;
      case Waiting _ -> this instanceof Following;
      case Candidate _ -> this instanceof Waiting;
      case Leading leading ->
          this instanceof Candidate candidate && candidate.epoch() == leading.epoch();
    };
  }

  /**
   * A follower, which votes for others and runs for election when work is pending.
   *
   * @param holdUntilMs the earliest time to run, after another candidacy or a failed one
   */
  record Following(long holdUntilMs) implements ElectionState {}

  /**
   * Work is pending, and this sentinel waits for its turn to run for election.
   *
   * @param standMs when it becomes a candidate
   */
  record Waiting(long standMs) implements ElectionState {}

  /** Has asked the others for their votes. */
  record Candidate(Candidacy candidacy) implements ElectionState {
    long epoch() {
      return candidacy.request().epoch();
    }

    /** Returns the shards whose masters are to be replaced. */
    List<String> shards() {
      return candidacy.request().shards();
    }
  }

  /**
   * Elected by a majority.
   *
   * @param shards the shards whose masters that majority has voted to replace
   */
  record Leading(long epoch, List<String> shards) implements ElectionState {}
}
