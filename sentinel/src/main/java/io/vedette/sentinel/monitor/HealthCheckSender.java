package io.vedette.sentinel.monitor;

import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.Heartbeat;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.effect.Outbox;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Sends health checks and the lease grants that they carry.
 *
 * <p>While the sentinel is idle, each node gets one {@link Heartbeat} for all its copies, and a
 * node without masters or writes gets one only in every second round. Otherwise each copy gets its
 * own check and answers it on its own thread, so that failover and placement work with current
 * reports. In a large cluster, the shards take turns at this, and the others get heartbeats. Single
 * checks for all copies would overload the sentinel and the nodes during a failure.
 */
final class HealthCheckSender {
  /** Limits the size of a reply in which every report has changed. */
  private static final int MAX_HEARTBEAT_ENTRIES = 128;

  /** With up to this many shards, every copy gets its own health check in every round. */
  private static final int MAX_SHARDS_PER_TURN = 12;

  /**
   * The maximum number of rounds between two single checks of a copy. It keeps the down votes that
   * these checks carry from expiring at the copies.
   */
  private static final int MAX_TURNS = 8;

  private final SentinelConfig config;
  private final VoteLedger ledger;
  private final LeaseGrants leaseGrants;
  private final FailoverVotes failoverVotes;
  private final DownVoteSender downVotes;
  private final Set<String> nodesWithMasters = new HashSet<>();
  private long lastPairOfRounds = Long.MIN_VALUE;

  HealthCheckSender(
      SentinelConfig config,
      VoteLedger ledger,
      LeaseGrants leaseGrants,
      FailoverVotes failoverVotes,
      DownVoteSender downVotes) {
    this.config = config;
    this.ledger = ledger;
    this.leaseGrants = leaseGrants;
    this.failoverVotes = failoverVotes;
    this.downVotes = downVotes;
  }

  void follow(Topology topology) {
    nodesWithMasters.clear();
    topology.shards().forEach(shard -> nodesWithMasters.add(shard.master()));
  }

  /**
   * Sends the checks that are due.
   *
   * @param copies the monitored copies, by shard and node
   */
  void sendRound(
      Map<String, Map<String, CopyFailureDetector>> copies,
      boolean isIdle,
      long nowMs,
      Outbox out) {
    long pairOfRounds = Math.floorDiv(nowMs, 2L * config.checkIntervalMs());
    boolean includesAllNodes = pairOfRounds != lastPairOfRounds;
    lastPairOfRounds = pairOfRounds;
    Map<Endpoint, List<Heartbeat.Entry>> byNode = new LinkedHashMap<>();
    List<Shard> shards = ledger.committed().shards();
    int turns = Math.clamp(Math.ceilDiv(shards.size(), MAX_SHARDS_PER_TURN), 1, MAX_TURNS);
    for (int i = 0; i < shards.size(); i++) {
      Shard shard = shards.get(i);
      for (CopyFailureDetector copy : copies.getOrDefault(shard.name(), Map.of()).values()) {
        if (!copy.isCheckDue(config.checkIntervalMs(), nowMs)) {
          continue;
        }
        boolean isScheduledNow = !isIdle && (copy.seq() + i) % turns == 0;
        boolean isMaster = copy.copy().node().equals(shard.master());
        if (!isIdle && !isScheduledNow && !isMaster && copy.report().isEmpty()) {
          // A copy gets no heartbeats before its first report, and only a master needs a lease.
          copy.skipCheck(nowMs);
        } else if (isScheduledNow || copy.report().isEmpty() || copy.isWeightDue()) {
          send(shard, copy, nowMs, out);
        } else if (!isIdle
            || includesAllNodes
            || nodesWithMasters.contains(copy.copy().node())
            || copy.isReplicating()) {
          byNode
              .computeIfAbsent(copy.copy().control(), _ -> new ArrayList<>())
              .add(new Heartbeat.Entry(nextCheck(shard, copy, nowMs), copy.revision()));
        } else {
          copy.skipCheck(nowMs);
        }
      }
    }
    byNode.forEach((node, entries) -> sendHeartbeats(node, entries, out));
  }

  private void sendHeartbeats(Endpoint node, List<Heartbeat.Entry> entries, Outbox out) {
    for (int from = 0; from < entries.size(); from += MAX_HEARTBEAT_ENTRIES) {
      int to = Math.min(from + MAX_HEARTBEAT_ENTRIES, entries.size());
      out.toNode(node, new Heartbeat(config.control(), entries.subList(from, to)));
    }
  }

  /** Sends a check that the copy answers itself. */
  void send(Shard shard, CopyFailureDetector copy, long nowMs, Outbox out) {
    out.toNode(copy.copy().control(), nextCheck(shard, copy, nowMs).with(downVotes.latest()));
  }

  private HealthCheck nextCheck(Shard shard, CopyFailureDetector copy, long nowMs) {
    long echoMs = -1;
    if (mayGrant(shard, copy, nowMs)) {
      echoMs = copy.report().orElseThrow().clockMs();
      leaseGrants.recordGrant(shard, copy.reportedMs() + config.downAfterMs(), nowMs);
    }
    return new HealthCheck(
        config.control(),
        shard.name(),
        copy.nextSeq(nowMs),
        shard.epoch(),
        echoMs,
        config.downAfterMs());
  }

  /**
   * Returns whether to grant a lease to this copy. It must be the committed master, and no topology
   * that this sentinel has accepted may replace it.
   */
  private boolean mayGrant(Shard shard, CopyFailureDetector copy, long nowMs) {
    if (copy.report().isEmpty()
        || !shard.isMaster(copy.copy().node(), copy.report().get().incarnation())
        || failoverVotes.isUnsettled(shard.name())
        || !leaseGrants.mayGrant(shard, nowMs)) {
      return false;
    }
    // A master that does not know the current sentinel group counts grants from any sentinel, so
    // only voters may send it one.
    SentinelGroup group = ledger.committed().sentinels();
    HealthReport report = copy.report().get();
    boolean isVoter = group.isNone() || group.contains(config.control());
    if (!isVoter && !group.isKnownAt(report.known())) {
      return false;
    }
    // The commit of a reappointment can take longer than a lease lasts.
    boolean keepsSite = ledger.accepted().site().equals(ledger.committed().site());
    Optional<Shard> accepted = ledger.accepted().shard(shard.name());
    return accepted.isPresent()
        && (accepted.get().epoch() == shard.epoch()
            || keepsSite && accepted.get().isMaster(shard.master(), shard.masterIncarnation()));
  }
}
