package io.vedette.sentinel.election;

import io.vedette.control.message.DownVotes;
import io.vedette.control.message.FsyncedPosition;
import io.vedette.control.message.RequestVote;
import io.vedette.control.message.Vote;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.TopologyStamp;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.protocol.topology.Zones;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.consensus.VoteRejection;
import io.vedette.sentinel.effect.Outbox;
import io.vedette.sentinel.effect.RejectionLog;
import io.vedette.sentinel.effect.WriteAhead;
import io.vedette.sentinel.election.ElectionState.Candidate;
import io.vedette.sentinel.election.ElectionState.Following;
import io.vedette.sentinel.election.ElectionState.Leading;
import io.vedette.sentinel.election.ElectionState.Waiting;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.MemberNames;
import io.vedette.sentinel.monitor.PeerObservation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * The leader election state machine: decides when this sentinel becomes a candidate and how it
 * votes.
 *
 * <p>Reachable sentinels are ranked by {@link CandidateOrder}. The first runs as soon as work is
 * pending, the second 60 ms later, and so on. Normally there is thus one candidate, no split vote
 * and no delay. A sentinel that votes for another holds off for a while, so that the leader can
 * finish. Each failed candidacy doubles the timeout of the next, so that an election also succeeds
 * on a slow machine or network.
 *
 * <p>A candidacy does not time out while a majority is writing its votes. The candidate writes its
 * own vote before it asks, so a sentinel whose disk hangs collects no votes.
 *
 * <table>
 *   <caption>Transitions</caption>
 *   <tr><th>From</th><th>Event</th><th>To</th></tr>
 *   <tr><td>Following</td><td>work pending, hold-off over</td><td>Waiting (by rank)</td></tr>
 *   <tr><td>Waiting</td><td>its turn comes</td><td>Candidate: own vote, RequestVote to
 *     all</td></tr>
 *   <tr><td>Waiting</td><td>no work pending</td><td>Following</td></tr>
 *   <tr><td>Candidate</td><td>majority of votes</td><td>Leading</td></tr>
 *   <tr><td>Candidate</td><td>split vote, lowest address</td><td>Candidate in the next
 *     epoch</td></tr>
 *   <tr><td>Candidate</td><td>timeout or no work pending</td><td>Following, short hold-off</td></tr>
 *   <tr><td>any</td><td>vote for another in a higher epoch</td><td>Following, long
 *     hold-off</td></tr>
 *   <tr><td>Leading</td><td>work done or failed, or higher epoch</td><td>Following</td></tr>
 * </table>
 */
public final class Election {
  private static final int RANK_DELAY_MS = 60;
  private static final int CANDIDACY_MS = 150;
  private static final int RETRY_MS = 40;

  private static final int MAX_DOUBLINGS = 3;

  private static final int YIELD_MS = 500;

  /** The maximum time that a voter waits for a live leader to finish its work. */
  private static final int MAX_YIELD_MS = 2_000;

  /** A leader counts as lost after this much silence. Sentinels send two heartbeats per second. */
  private static final int SILENT_LEADER_MS = 750;

  /** How long a sentinel defers to a rival with a lower address after a contested epoch. */
  private static final int CONTESTED_BACKOFF_MS = 300;

  /** How many writes to allow for a rival's vote: one in flight, the vote, and a margin. */
  private static final int RIVAL_WRITES = 3;

  private final SentinelConfig config;
  private final VoteLedger ledger;
  private final HealthMonitor monitor;
  private final RandomGenerator random;
  private final RejectionLog rejections = new RejectionLog();
  private ElectionState state = new Following(Long.MIN_VALUE);
  private final ElectionBackoff backoff = new ElectionBackoff();
  private int failedCandidacies;

  /** The highest epoch for which another sentinel has requested a vote. */
  private long requestedEpoch;

  /** When this sentinel last voted for another sentinel. */
  private long votedMs = Long.MIN_VALUE / 2;

  private long keepaliveMs = Long.MIN_VALUE / 2;

  public Election(
      SentinelConfig config, VoteLedger ledger, HealthMonitor monitor, RandomGenerator random) {

    this.config = config;
    this.ledger = ledger;
    this.monitor = monitor;
    this.random = random;
  }

  /** Returns this sentinel's leadership; empty if it has none, or has seen a higher epoch. */
  public Optional<Leading> leading() {
    return state instanceof Leading leading && leading.epoch() == ledger.epoch()
        ? Optional.of(leading)
        : Optional.empty();
  }

  public ElectionState state() {
    return state;
  }

  /**
   * Advances the state machine according to the pending work and the current time.
   *
   * @param needed whether there is work that requires a leader
   * @param shards the shards whose masters are to be replaced
   * @param own whether the work was requested from this sentinel, which then skips the backoff and
   *     the rank delay
   * @param electionConditions a value that stays equal as long as nothing relevant to an election
   *     changes
   */
  public void consider(
      boolean needed,
      List<String> shards,
      boolean own,
      Object electionConditions,
      long nowMs,
      Outbox out) {
    backoff.watch(ledger.epoch(), ledger.committed().version().epoch(), electionConditions, nowMs);
    switch (state) {
      case Following(long holdUntilMs) -> {
        if (!ledger.isVoteDurable(ledger.state().votedEpoch())) {
          // The vote is not sent until it is on disk, so the time allowed for the candidate starts
          // only then.
          transitionTo(new Following(Math.max(holdUntilMs, nowMs + YIELD_MS)));
        } else if (needed && nowMs >= holdUntilMs && (own || mayRunForElection(nowMs))) {
          transitionTo(new Waiting(nowMs + (own ? 0 : rankDelayMs(shards, nowMs))));
          runForElectionWhenDue(needed, shards, nowMs, out);
        }
      }
      case Waiting _ -> runForElectionWhenDue(needed, shards, nowMs, out);
      case Candidate candidate -> {
        winWithMajority(nowMs, out);
        if (state == candidate) {
          retryVoteRequests(candidate, needed, shards, nowMs, out);
        }
      }
      case Leading(long epoch, _) -> {
        if (epoch < ledger.epoch()) {
          transitionTo(new Following(nowMs + random.nextInt(RETRY_MS)));
        }
      }
    }
  }

  private boolean mayRunForElection(long nowMs) {
    return backoff.mayTry(nowMs) && !isLeaderActive(nowMs);
  }

  /** Returns whether the sentinel last voted for is alive and still has time to finish. */
  private boolean isLeaderActive(long nowMs) {
    long epoch = ledger.state().votedEpoch();
    return epoch == ledger.epoch()
        && epoch > ledger.committed().version().epoch()
        && nowMs - votedMs < MAX_YIELD_MS
        && monitor.peers().stream()
            .filter(peer -> ledger.state().votedFor().equals(Optional.of(peer.control())))
            .anyMatch(peer -> nowMs - peer.lastSeenMs() < SILENT_LEADER_MS);
  }

  private void retryVoteRequests(
      Candidate candidate, boolean needed, List<String> shards, long nowMs, Outbox out) {
    boolean outdated = candidate.epoch() < ledger.epoch();
    boolean split = !outdated && candidate.candidacy().isSplit(nowMs);
    boolean areMastersDown = shards.containsAll(candidate.shards());
    boolean timedOut =
        candidate.candidacy().hasTimedOut(nowMs)
            && !(areMastersDown && awaitsVotersDisks(candidate, nowMs));
    if (outdated || split || timedOut) {
      for (String shard : candidate.shards()) {
        ledger
            .committed()
            .shard(shard)
            .ifPresent(s -> out.emit("-failover-abort-not-elected", MemberNames.master(s)));
      }
      failedCandidacies++;
      int pauseMs = candidate.candidacy().hasLowerAddressRival() ? CONTESTED_BACKOFF_MS : 0;
      pauseMs += split ? 0 : random.nextInt(withBackoff(RETRY_MS));
      transitionTo(new Following(nowMs + pauseMs));
      if (split) {
        transitionTo(new Waiting(nowMs));
        runForElectionWhenDue(needed, shards, nowMs, out);
      }
    } else if (areMastersDown && candidate.candidacy().tryStartRequest(nowMs)) {
      // Skipped if a master has recovered, because each vote would suspend its lease grants.
      ask(candidate, nowMs, out);
    }
  }

  private void runForElectionWhenDue(boolean needed, List<String> shards, long nowMs, Outbox out) {
    if (!(state instanceof Waiting(long standMs))) {
      return;
    }
    if (!needed) {
      transitionTo(new Following(nowMs));
    } else if (nowMs >= standMs && !awaitsRivalsDisk(standMs, nowMs)) {
      startCandidacy(shards, nowMs, out);
    }
  }

  /** Returns whether the election is waiting for the disks of other sentinels. */
  public boolean awaitsDisks(long nowMs) {
    return switch (state) {
      case Candidate candidate -> awaitsVotersDisks(candidate, nowMs);
      case Waiting(long standMs) -> awaitsRivalsDisk(standMs, nowMs);
      case Following _, Leading _ -> false;
    };
  }

  private boolean awaitsVotersDisks(Candidate candidate, long nowMs) {
    return candidate.candidacy().awaitsDisks(supporters(candidate, nowMs), nowMs);
  }

  private List<Endpoint> supporters(Candidate candidate, long nowMs) {
    return monitor.sentinels().votingFor(config.control(), candidate.epoch(), nowMs);
  }

  /**
   * Returns whether to wait for a candidate that is still writing its own vote. Otherwise sentinels
   * with slow disks would keep overtaking each other's epochs. A sentinel with a fast disk does not
   * wait.
   */
  private boolean awaitsRivalsDisk(long standMs, long nowMs) {
    long knownEpoch = Math.max(requestedEpoch, ledger.state().epoch());
    return nowMs - standMs
            < Math.min(
                WriteAhead.WAIT_TIMEOUT_MS,
                RIVAL_WRITES * monitor.journalLatency().recentPeakMs(nowMs))
        && monitor.sentinels().running(nowMs).stream()
            .anyMatch(peer ->
                peer.votedEpoch() > knownEpoch && peer.votedFor().equals(Optional.of(peer.from())));
  }

  private int rankDelayMs(List<String> shards, long nowMs) {
    Set<String> suspectHosts = new HashSet<>();
    Set<Endpoint> inSuspectZones = new HashSet<>();
    for (String name : shards) {
      for (Shard shard : ledger.committed().shard(name).stream().toList()) {
        suspectHosts.add(shard.masterCopy().control().host());
        inSuspectZones.addAll(sentinelsIn(shard.masterCopy().zone()));
      }
    }
    List<Endpoint> present =
        monitor.peers().stream()
            .filter(peer -> peer.isFresh(nowMs))
            .map(PeerObservation::control)
            .toList();
    int rank = new CandidateOrder(suspectHosts, inSuspectZones).rank(config.control(), present);
    return rank == 0 ? 0 : rank * withBackoff(RANK_DELAY_MS) + random.nextInt(10);
  }

  private List<Endpoint> sentinelsIn(String zone) {
    List<Endpoint> found = new ArrayList<>();
    if (Zones.areSame(zone, config.zone())) {
      found.add(config.control());
    }
    for (PeerObservation peer : monitor.peers()) {
      if (Zones.areSame(zone, peer.last().map(DownVotes::zone).orElse(""))) {
        found.add(peer.control());
      }
    }
    return found;
  }

  private void startCandidacy(List<String> shards, long nowMs, Outbox out) {
    long epoch = ledger.epoch() + 1;
    TopologyVersion accepted = monitor.electorate().newest().version();
    out.persist(ledger.vote(epoch, config.control(), accepted));
    out.emit("+new-epoch", Long.toString(epoch));
    for (String name : shards) {
      ledger
          .committed()
          .shard(name)
          .ifPresent(shard -> out.emit("+try-failover", MemberNames.master(shard)));
    }
    out.emit("+vote-for-leader", config.id() + " " + epoch);
    Candidate candidate =
        new Candidate(
            new Candidacy(
                new RequestVote(config.control(), epoch, accepted, shards),
                monitor.electorate().voters(),
                withBackoff(CANDIDACY_MS) + random.nextInt(withBackoff(RETRY_MS)),
                nowMs));
    transitionTo(candidate);
  }

  private void ask(Candidate candidate, long nowMs, Outbox out) {
    VoteTally tally = candidate.candidacy().tally();
    // During a wait for slow disks, the request also renews the hold-off of those that have voted.
    boolean isProlonged = candidate.candidacy().hasTimedOut(nowMs);
    for (Endpoint peer :
        isProlonged ? tally.others(config.control()) : tally.missing(config.control())) {
      out.toSentinel(peer, candidate.candidacy().request());
    }
  }

  private int withBackoff(int durationMs) {
    return durationMs << Math.min(failedCandidacies, MAX_DOUBLINGS);
  }

  private void winWithMajority(long nowMs, Outbox out) {
    if (!(state instanceof Candidate candidate)) {
      return;
    }
    VoteTally tally = candidate.candidacy().tally();
    if (ledger.isVoteDurable(candidate.epoch())) {
      candidate.candidacy().onOwnVote(nowMs);
    }
    if (tally.isMajority()) {
      for (String name : candidate.shards()) {
        Optional<Shard> shard = ledger.committed().shard(name);
        shard.ifPresent(s -> out.emit("+elected-leader", MemberNames.master(s)));
      }
      failedCandidacies = 0;
      // Only this leader counts its own vote, and it fences no shard until its grants have expired.
      monitor.failoverVotes().record(candidate.shards(), candidate.epoch());
      transitionTo(new Leading(candidate.epoch(), candidate.shards()));
    }
  }

  /**
   * Answers a vote request. A granted vote is persisted before the reply is sent.
   *
   * @param unfit why this sentinel must not vote right now; empty if it may
   */
  public void onRequestVote(
      RequestVote request, Optional<VoteRejection> unfit, long nowMs, Outbox out) {
    Optional<VoteRejection> rejection = unfit.or(() -> rejection(request, nowMs));
    requestedEpoch = Math.max(requestedEpoch, request.epoch());
    if (state instanceof Candidate candidate && candidate.epoch() == request.epoch()) {
      candidate.candidacy().onCompetingCandidate(request.from(), nowMs);
    }
    rejections.explain("vote in epoch " + request.epoch(), request.from(), rejection, out);
    if (rejection.isEmpty()) {
      boolean isNewEpoch = request.epoch() > ledger.state().votedEpoch();
      out.persist(ledger.vote(request.epoch(), request.from(), request.accepted()));
      votedMs = nowMs;
      if (isNewEpoch) {
        out.emit("+new-epoch", Long.toString(request.epoch()));
        out.emit("+vote-for-leader", idOf(request) + " " + request.epoch());
      }
      transitionTo(new Following(nowMs + YIELD_MS + random.nextInt(YIELD_MS / 2)));
      monitor.failoverVotes().record(request.shards(), request.epoch());
    }
    if (isKeepalive(request, nowMs)) {
      keepaliveMs = nowMs;
      if (rejection.isPresent()) {
        onLeaderActive(request.epoch(), nowMs);
      }
    }
    if (rejection.equals(Optional.of(VoteRejection.VOTED))
        && state instanceof Following(long holdUntilMs)
        && request.from().compareTo(config.control()) < 0) {
      transitionTo(new Following(Math.max(holdUntilMs, nowMs + CONTESTED_BACKOFF_MS)));
    }
    out.toSentinel(
        request.from(),
        new Vote(
            config.control(),
            request.epoch(),
            rejection.isEmpty(),
            ledger.epoch(),
            positions(request)));
  }

  /** Returns whether the request comes from the elected leader of the current epoch. */
  private boolean isKeepalive(RequestVote request, long nowMs) {
    VoteTally tally = new VoteTally(monitor.electorate().voters());
    monitor.sentinels().votingFor(request.from(), request.epoch(), nowMs).forEach(tally::grant);
    if (ledger.hasVoted(request.epoch(), request.from())) {
      tally.grant(config.control());
    }
    return request.shards().isEmpty() && request.epoch() == ledger.epoch() && tally.isMajority();
  }

  /** Returns whether another leader's keepalives hold back this sentinel's own requests. */
  public boolean awaitsLeader(long nowMs) {
    return nowMs - keepaliveMs < YIELD_MS;
  }

  private List<FsyncedPosition> positions(RequestVote request) {
    return request.shards().stream()
        .flatMap(name -> ledger.committed().shard(name).stream())
        .flatMap(shard -> monitor.copies(shard))
        .flatMap(copy -> copy.fsynced().stream())
        .toList();
  }

  private Optional<VoteRejection> rejection(RequestVote request, long nowMs) {
    if (!monitor.sentinels().isKnown(request.from())) {
      return Optional.of(VoteRejection.STRANGER);
    }
    // Skip this check for a candidate without a topology. Such a candidate is checked when it
    // proposes a topology.
    TopologyStamp candidate = new TopologyStamp(ledger.accepted().databaseId(), request.accepted());
    if (request.accepted().epoch() > 0 && monitor.members().hasNewerTopologyThan(candidate)) {
      return Optional.of(VoteRejection.NODE_HAS_NEWER_TOPOLOGY);
    }
    return ledger
        .rejection(request.epoch(), request.from(), request.accepted())
        .or(() ->
            request.shards().stream().anyMatch(shard -> monitor.isPromised(shard, nowMs))
                ? Optional.of(VoteRejection.LEASE_PROMISED)
                : Optional.empty());
  }

  private String idOf(RequestVote request) {
    for (PeerObservation peer : monitor.peers()) {
      if (peer.control().equals(request.from()) && peer.last().isPresent()) {
        return peer.last().get().id();
      }
    }
    return request.from().toString();
  }

  public void onVote(Vote vote, long nowMs, Outbox out) {
    for (FsyncedPosition seen : vote.positions()) {
      monitor.copy(seen.shard(), seen.node()).ifPresent(copy -> copy.recordFsynced(seen));
    }
    if (ledger.observe(vote.epoch())) {
      out.emit("+new-epoch", Long.toString(vote.epoch()));
    }
    if (state instanceof Candidate candidate
        && vote.asked() == candidate.epoch()
        && candidate.epoch() == ledger.epoch()) {
      if (vote.granted()) {
        candidate.candidacy().tally().grant(vote.from());
        winWithMajority(nowMs, out);
      } else {
        candidate.candidacy().onRefusal(vote.from());
        if (supporters(candidate, nowMs).contains(vote.from())) {
          candidate.candidacy().tally().markStalled(vote.from());
        }
      }
    }
  }

  /** Holds off from elections because a leader is active, unless this sentinel is that leader. */
  public void onLeaderActive(long epoch, long nowMs) {
    boolean isOwnLeadership = state instanceof Leading(long own, _) && own >= epoch;
    if (!isOwnLeadership) {
      transitionTo(new Following(nowMs + YIELD_MS + random.nextInt(YIELD_MS / 2)));
    }
  }

  /** Becomes a follower that does not run for election for {@code pauseMs}. */
  public void stepDown(long nowMs, int pauseMs) {
    transitionTo(new Following(nowMs + pauseMs));
  }

  private void transitionTo(ElectionState next) {
    state = state.transitionTo(next);
  }
}
