package io.vedette.sentinel.redis.core;

import io.vedette.client.Reply;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * Exchanges down reports and leader votes with the other sentinels. Both use SENTINEL
 * IS-MASTER-DOWN-BY-ADDR.
 */
final class RedisElection {
  /** The state of an election from this sentinel's point of view. */
  enum Outcome {
    OPEN,
    WON,
    /** Another sentinel has won. */
    LOST,
    /** The votes are split, so no candidate can win. */
    SPLIT
  }

  /** The initial interval for querying a peer that has not reported the master down. */
  private static final long EAGER_MS = 50;

  private static final long EAGER_FOR_MS = 3_000;

  /** The retry interval for vote requests. */
  private static final long VOTE_AGAIN_MS = 200;

  /** After this much silence, a peer's tie-breaking vote is no longer awaited. */
  private static final long ABSENT_MS = 2_000;

  /** The run id placeholder for a request or reply without a vote. */
  private static final String NO_VOTE = "*";

  private final SentinelContext context;

  RedisElection(SentinelContext context) {
    this.context = context;
  }

  /**
   * Queries the peers that have not been queried recently.
   *
   * @param epoch the epoch in which this sentinel is a candidate; -1 if it is not one
   */
  void ask(MonitoredMaster master, long epoch) {
    long nowMs = context.nowMs;
    boolean isEager = nowMs - master.server.downSinceMs() < EAGER_FOR_MS;
    long askPeriodMs = context.ms(SentinelInterval.ASK_PERIOD);
    long resendIntervalMs =
        Math.min(askPeriodMs, epoch >= 0 ? VOTE_AGAIN_MS : isEager ? EAGER_MS : askPeriodMs);
    for (PeerSentinel peer : master.peers.values()) {
      boolean hasReported = epoch >= 0 ? peer.answeredEpoch == epoch : peer.reportsMasterDown;
      if (peer.voteRequestEpoch != epoch
          || nowMs - peer.lastRequestMs >= (hasReported ? askPeriodMs : resendIntervalMs)) {
        ask(master, peer, epoch);
      }
    }
  }

  void ask(MonitoredMaster master, PeerSentinel peer, long epoch) {
    if (!peer.link.isOpen()) {
      return;
    }
    peer.voteRequestEpoch = epoch;
    peer.lastRequestMs = context.nowMs;
    RedisInstance server = master.server;
    context.send(
        peer.link,
        reply -> {
          if (server == master.server && server.isDown()) {
            take(peer, epoch, reply);
          }
        },
        "SENTINEL",
        "is-master-down-by-addr",
        master.announced().host(),
        Integer.toString(master.endpoint().port()),
        Long.toString(epoch >= 0 ? epoch : context.epoch),
        epoch >= 0 ? context.id : NO_VOTE);
  }

  private void take(PeerSentinel peer, long epoch, Reply reply) {
    if (reply.items().size() != 3) {
      return;
    }
    peer.reportsMasterDown = number(reply.items().get(0)) == 1;
    peer.answeredEpoch = Math.max(peer.answeredEpoch, epoch);
    peer.reportedMs = context.nowMs;
    if (reply.items().get(1) instanceof Reply.Text(String leader) && !leader.equals(NO_VOTE)) {
      peer.leader = leader;
      peer.leaderEpoch = number(reply.items().get(2));
    }
  }

  /** Counts the sentinels that consider the master down, provided that this one does. */
  int countDownVotes(MonitoredMaster master) {
    long others =
        master.peers.values().stream()
            .filter(peer ->
                peer.reportsMasterDown
                    && context.nowMs - peer.reportedMs
                        <= context.validMs(SentinelInterval.ASK_PERIOD))
            .count();
    return 1 + (int) others;
  }

  /** Counts the votes of an epoch in which this sentinel is a candidate. */
  Outcome countVotes(MonitoredMaster master, long epoch) {
    Map<String, Integer> votes = new HashMap<>();
    boolean isOwn = master.leaderEpoch == epoch && context.id.equals(master.leader);
    votes.put(context.id, isOwn ? 1 : 0);
    int answered = 1;
    int awaited = 0;
    for (PeerSentinel peer : master.peers.values()) {
      if (peer.leaderEpoch == epoch) {
        votes.put(peer.leader, votes.getOrDefault(peer.leader, 0) + 1);
      }
      if (peer.answeredEpoch == epoch && peer.leaderEpoch <= epoch) {
        answered++;
      } else if (!peer.isDown() && peer.link.silentMs(context.nowMs) < ABSENT_MS) {
        awaited++;
      }
    }
    int needed = master.votesNeeded();
    int maximum = Collections.max(votes.values());
    if (maximum >= needed) {
      return votes.get(context.id) == maximum ? Outcome.WON : Outcome.LOST;
    }
    return answered >= needed && maximum + awaited < needed ? Outcome.SPLIT : Outcome.OPEN;
  }

  /**
   * Votes for a sentinel unless this one has voted in that epoch or a later one.
   *
   * @return whether the vote is new
   */
  boolean vote(MonitoredMaster master, long epoch, String candidate) {
    context.raiseEpoch(epoch, master);
    if (master.leaderEpoch >= epoch || context.epoch > epoch) {
      return false;
    }
    master.leader = candidate;
    master.leaderEpoch = epoch;
    context.save();
    context.warn(master, "+vote-for-leader", candidate + " " + epoch);
    return true;
  }

  /** Returns 0 if the element is not numeric. */
  private static long number(Reply element) {
    try {
      return Long.parseLong(element.text());
    } catch (NumberFormatException _) {
      return 0;
    }
  }
}
