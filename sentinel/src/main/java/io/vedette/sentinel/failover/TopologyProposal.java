package io.vedette.sentinel.failover;

import io.vedette.control.message.Propose;
import io.vedette.control.message.ProposedChanges;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.effect.Outbox;
import io.vedette.sentinel.election.VoteTally;
import io.vedette.sentinel.monitor.SentinelPeers;
import java.util.List;

/** A proposed topology, which is resent until a majority of its own voters accepts it. */
final class TopologyProposal {
  private static final int RESEND_MS = 20;

  private final SentinelConfig config;
  private final Topology topology;
  private final ProposedChanges changes;
  private final List<String> released;
  private final long sinceMs;
  private final VoteTally accepted;
  private long sentMs;
  private long sentToAllMs;

  TopologyProposal(
      SentinelConfig config,
      Topology topology,
      ProposedChanges changes,
      List<Endpoint> voters,
      List<String> released,
      long nowMs) {
    this.config = config;
    this.topology = topology;
    this.changes = changes;
    this.released = List.copyOf(released);
    this.sinceMs = nowMs;
    this.sentToAllMs = nowMs;
    this.accepted = new VoteTally(voters);
  }

  Topology topology() {
    return topology;
  }

  void send(long nowMs, Outbox out) {
    sentMs = nowMs;
    List<Endpoint> recipients = accepted.missing(config.control());
    if (nowMs - sentToAllMs >= Leader.KEEPALIVE_MS) {
      sentToAllMs = nowMs;
      recipients = accepted.others(config.control());
    }
    for (Endpoint peer : recipients) {
      out.toSentinel(peer, new Propose(config.control(), topology, released, changes));
    }
  }

  void tick(long nowMs, Outbox out) {
    if (nowMs - sentMs >= RESEND_MS) {
      send(nowMs, out);
    }
  }

  void grant(Endpoint sentinel) {
    accepted.grant(sentinel);
  }

  void onRefusal(Endpoint sentinel, SentinelPeers peers, long nowMs) {
    if (peers.accepting(topology.version(), nowMs).contains(sentinel)) {
      accepted.markStalled(sentinel);
    }
  }

  /** See {@link VoteTally#awaitsDisks}. */
  boolean awaitsDisks(SentinelPeers peers, long nowMs) {
    return accepted.awaitsDisks(
        config.control(), peers.accepting(topology.version(), nowMs), ageMs(nowMs));
  }

  boolean isAccepted() {
    return accepted.isMajority();
  }

  long ageMs(long nowMs) {
    return nowMs - sinceMs;
  }
}
