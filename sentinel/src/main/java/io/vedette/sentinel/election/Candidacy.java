package io.vedette.sentinel.election;

import io.vedette.control.message.RequestVote;
import io.vedette.protocol.topology.Endpoint;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * One attempt of this sentinel to be elected leader.
 *
 * <p>If two candidates run in the same epoch and no other sentinel can break the tie, the vote is
 * split. Each detects this from the other's vote request. The one with the lower address
 * immediately runs again, while the other waits and votes for it.
 */
public final class Candidacy {
  /** How long to wait for votes in flight after a rival candidate has appeared. */
  private static final int SPLIT_MS = 20;

  private static final int RESEND_INTERVAL_MS = 20;

  private final RequestVote request;
  private final VoteTally tally;
  private final long timeoutMs;
  private final Set<Endpoint> competingCandidates = new HashSet<>();
  private final Set<Endpoint> refused = new HashSet<>();
  private long contestedSinceMs;
  private long lastRequestMs;
  private long candidateSinceMs = -1;

  /**
   * @param request the vote request to send to the other sentinels
   * @param timeoutMs how long to wait for their votes
   */
  Candidacy(RequestVote request, List<Endpoint> voters, long timeoutMs, long nowMs) {
    this.request = request;
    this.tally = new VoteTally(voters);
    this.timeoutMs = timeoutMs;
    this.lastRequestMs = nowMs - RESEND_INTERVAL_MS;
  }

  RequestVote request() {
    return request;
  }

  VoteTally tally() {
    return tally;
  }

  /** Counts this sentinel's own vote once it is on disk. Vote requests are sent from now on. */
  void onOwnVote(long nowMs) {
    if (candidateSinceMs < 0) {
      candidateSinceMs = nowMs;
      tally.grant(request.from());
    }
  }

  /**
   * Returns whether to send the request now, and if so restarts the interval. Retrying helps
   * because a rejection can be temporary.
   */
  boolean tryStartRequest(long nowMs) {
    if (candidateSinceMs < 0 || nowMs - lastRequestMs < RESEND_INTERVAL_MS) {
      return false;
    }
    lastRequestMs = nowMs;
    return true;
  }

  void onCompetingCandidate(Endpoint rival, long nowMs) {
    if (competingCandidates.isEmpty()) {
      contestedSinceMs = nowMs;
    }
    competingCandidates.add(rival);
  }

  void onRefusal(Endpoint sentinel) {
    refused.add(sentinel);
  }

  /** Returns whether the vote is split and this sentinel should run again in the next epoch. */
  boolean isSplit(long nowMs) {
    return !competingCandidates.isEmpty()
        && nowMs - contestedSinceMs >= SPLIT_MS
        && competingCandidates.containsAll(refused)
        && competingCandidates.stream().allMatch(rival -> request.from().compareTo(rival) < 0);
  }

  /** Returns whether a sentinel with a lower address ran in the same epoch. */
  boolean hasLowerAddressRival() {
    return competingCandidates.stream().anyMatch(rival -> rival.compareTo(request.from()) < 0);
  }

  /** See {@link VoteTally#awaitsDisks}. */
  boolean awaitsDisks(List<Endpoint> writing, long nowMs) {
    return candidateSinceMs >= 0
        && tally.awaitsDisks(request.from(), writing, nowMs - candidateSinceMs);
  }

  boolean hasTimedOut(long nowMs) {
    return candidateSinceMs >= 0 && nowMs - candidateSinceMs >= timeoutMs;
  }
}
