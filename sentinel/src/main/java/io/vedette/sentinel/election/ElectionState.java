package io.vedette.sentinel.election;

import java.util.List;

/** A sentinel's state in the leader election; see {@link Election}. */
public sealed interface ElectionState {
  /**
   * Votes for others, and stands itself once there is something to do.
   *
   * @param holdUntilMs not before this instant: another one is trying, or has just failed
   */
  record Following(long holdUntilMs) implements ElectionState {}

  /**
   * Something needs a leader; this sentinel stands when its turn has come.
   *
   * @param standMs when that is
   */
  record Waiting(long standMs) implements ElectionState {}

  /** Has asked the others for their votes. */
  record Candidate(Candidacy candidacy) implements ElectionState {
    long epoch() {
      return candidacy.request().epoch();
    }

    /** Whose masters are to be replaced. */
    List<String> shards() {
      return candidacy.request().shards();
    }
  }

  /** Elected by a majority. */
  record Leading(long epoch) implements ElectionState {}
}
