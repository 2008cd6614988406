package io.vedette.sentinel.monitor;

import io.vedette.control.message.DownVote;
import io.vedette.control.message.DownVotes;
import io.vedette.control.message.ProcessRelease;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.LedgerState;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.effect.Outbox;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tells the other sentinels which shard copies this sentinel considers down, both on every change
 * and periodically.
 */
final class DownVoteSender {
  /** How often votes are repeated while a copy is down. */
  static final int INTERVAL_MS = 500;

  private final SentinelConfig config;
  private final VoteLedger ledger;
  private final MemberReleases releases;
  private final AdvertisedProxy proxy;
  private final DesiredState desiredState;
  private Optional<Endpoint> lastProxyVote = Optional.empty();
  private List<DownVote> sent = List.of();
  private boolean isEmpty;
  private LedgerState reported = LedgerState.EMPTY;
  private long dueMs = Long.MIN_VALUE;

  DownVoteSender(
      SentinelConfig config,
      VoteLedger ledger,
      MemberReleases releases,
      AdvertisedProxy proxy,
      DesiredState desiredState) {
    this.desiredState = desiredState;
    this.proxy = proxy;
    this.releases = releases;
    this.config = config;
    this.ledger = ledger;
  }

  /** Sends the votes with the next input instead of waiting for the interval. */
  void sendSoon() {
    dueMs = Long.MIN_VALUE;
  }

  void sendSoonIfLedgerChanged() {
    if (reported.votedEpoch() != ledger.state().votedEpoch()
        || !reported.accepted().version().equals(ledger.accepted().version())) {
      sendSoon();
    }
  }

  /** Returns the most recently sent votes. */
  List<DownVote> latest() {
    return sent;
  }

  void send(
      Collection<Map<String, CopyFailureDetector>> copies,
      SentinelPeers peers,
      boolean requestsToJoin,
      long nowMs,
      Outbox out) {
    List<DownVote> down = down(copies);
    // A sentinel that has missed the first proposal cannot vote until it learns that this sentinel
    // has accepted it.
    boolean hasFirstTopology = isEmpty && !ledger.accepted().isNone();
    boolean switchesProxy =
        lastProxyVote.isPresent()
            && proxy.vote().isPresent()
            && !proxy.vote().equals(lastProxyVote);
    if (nowMs < dueMs && down.equals(sent) && !hasFirstTopology && !switchesProxy) {
      return;
    }
    isEmpty = ledger.accepted().isNone();
    sent = down;
    lastProxyVote = proxy.vote();
    reported = ledger.state();
    // Send an empty list at the next periodic review, so that it shares a wake-up with the
    // heartbeats.
    dueMs = down.isEmpty() ? TickScheduler.nextReviewMs(nowMs) : nowMs + INTERVAL_MS;
    DownVotes votes =
        new DownVotes(
            config.control(),
            config.database(),
            config.name(),
            config.id(),
            config.incarnation(),
            config.pid(),
            config.api(),
            ledger.epoch(),
            ledger.committed().version(),
            ledger.state().votedFor(),
            ledger.state().votedEpoch(),
            down,
            config.zone(),
            new DownVotes.Standing(
                ledger.committed().databaseId(),
                requestsToJoin,
                desiredState.ownSettings(),
                config.sentinels(),
                ledger.accepted().version(),
                ProcessRelease.OWN,
                releases.readyLevel(nowMs),
                lastProxyVote),
            config.external());
    peers.recipients(nowMs).forEach(peer -> out.toSentinel(peer, votes));
  }

  private List<DownVote> down(Collection<Map<String, CopyFailureDetector>> copies) {
    List<DownVote> down = new ArrayList<>();
    for (Map<String, CopyFailureDetector> byNode : copies) {
      for (CopyFailureDetector copy : byNode.values()) {
        Optional<Shard> shard =
            copy.isDown() ? ledger.committed().shard(copy.shard()) : Optional.empty();
        if (shard.isPresent()) {
          down.add(
              new DownVote(
                  copy.shard(),
                  copy.copy().node(),
                  shard.get().epoch(),
                  copy.isDeadMaster(shard.get())));
        }
      }
    }
    return down;
  }
}
