package io.vedette.sentinel.election;

import io.vedette.control.message.RequestVote;
import io.vedette.protocol.topology.Endpoint;
import java.util.HashSet;
import java.util.Set;

/**
 * One attempt of this sentinel to be elected leader.
 *
 * <p>If two candidates run in the same epoch and no other sentinel can break the tie, the vote is
 * split. Each detects this from the other's vote request. The one with the lower address
 * immediately runs again, while the other waits and votes for it.
 */
public final class Candidacy {
  /** How long votes that are under way may take when a rival has shown up. */
  private static final int SPLIT_MS = 20;

  private static final int ASK_AGAIN_MS = 20;

  private final RequestVote request;
  private final VoteTally tally;
  private final long timeoutMs;
  private final Set<Endpoint> rivals = new HashSet<>();
  private final Set<Endpoint> refused = new HashSet<>();
  private long rivalledMs;
  private long askedMs;
  private long standsSinceMs = -1;

  /**
   * @param request what it asks the others
   * @param timeoutMs how long it waits for their answers
   */
  Candidacy(RequestVote request, int majority, long timeoutMs, long nowMs) {
    this.request = request;
    this.tally = new VoteTally(majority);
    this.timeoutMs = timeoutMs;
    this.askedMs = nowMs;
  }

  RequestVote request() {
    return request;
  }

  VoteTally tally() {
    return tally;
  }

  /** Its own vote is on disk, so that the others are asked from now on. */
  void onOwnVote(long nowMs) {
    if (standsSinceMs < 0) {
      standsSinceMs = nowMs;
      tally.grant(request.from());
    }
  }

  /** Whether those who have not granted are to be asked again: a reason to refuse may pass. */
  boolean takeTurnToAsk(long nowMs) {
    if (nowMs - askedMs < ASK_AGAIN_MS) {
      return false;
    }
    askedMs = nowMs;
    return true;
  }

  void onRival(Endpoint rival, long nowMs) {
    if (rivals.isEmpty()) {
      rivalledMs = nowMs;
    }
    rivals.add(rival);
  }

  void onRefusal(Endpoint sentinel) {
    refused.add(sentinel);
  }

  /** Nobody can win this epoch, and it is for this sentinel to try the next. */
  boolean isSplit(long nowMs) {
    return !rivals.isEmpty()
        && nowMs - rivalledMs >= SPLIT_MS
        && rivals.containsAll(refused)
        && rivals.stream().allMatch(rival -> request.from().compareTo(rival) < 0);
  }

  /** Somebody who comes first stood in the same epoch. */
  boolean hasFormerRival() {
    return rivals.stream().anyMatch(rival -> rival.compareTo(request.from()) < 0);
  }

  boolean isOver(long nowMs) {
    return standsSinceMs >= 0 && nowMs - standsSinceMs >= timeoutMs;
  }
}
