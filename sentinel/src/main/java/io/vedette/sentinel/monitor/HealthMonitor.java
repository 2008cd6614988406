package io.vedette.sentinel.monitor;

import io.vedette.control.message.Announce;
import io.vedette.control.message.CopyRole;
import io.vedette.control.message.DiskHealth;
import io.vedette.control.message.DownVotes;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.HeartbeatReply;
import io.vedette.control.message.Role;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.LeavingNodes;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.Electorate;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.effect.Effect;
import io.vedette.sentinel.effect.Outbox;
import io.vedette.sentinel.monitor.Members.Member;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Monitors the cluster: sends health checks (heartbeats) to every shard copy in the committed
 * topology, renews leases, exchanges down votes with the other sentinels and detects failures. It
 * only observes and reports; the election and failover code acts on the results.
 */
public final class HealthMonitor {
  private static final int RESEND_INTERVAL_MS = 100;
  private static final int MIN_GRANTING_MS = 1_000;
  private static final int INVITATION_INTERVAL_MS = 2_000;

  /** The topology version last sent to an outdated node, and when it was sent. */
  private record Told(TopologyVersion version, long atMs) {}

  private final Map<Endpoint, Told> lastSent = new HashMap<>();
  private final SentinelConfig config;
  private final VoteLedger ledger;
  private final LeaseGrants leaseGrants;
  private final FailoverVotes failoverVotes;
  private final AwakeClock awake;
  private final JournalLatency journalLatency;
  private final Members members = new Members();
  private final Electorate electorate;
  private final SentinelPeers peers;
  private final MemberReleases releases;
  private final Map<String, Map<String, CopyFailureDetector>> copies = new HashMap<>();
  private final DownQuorum detector;
  private final ReplicaFailureDetector replicas = new ReplicaFailureDetector(this);
  private final DownVoteSender downVoteSender;
  private final HealthCheckSender checks;
  private final ClusterStatusSender statusSender;
  private final AdvertisedProxy advertisedProxy;
  private final Set<Endpoint> downedMembers = new HashSet<>();
  private final DesiredState desiredState;
  private Map<Endpoint, List<CopyFailureDetector>> copiesByEndpoint = Map.of();
  private Map<String, Integer> copiesByNode = Map.of();

  /** When this sentinel was last unable to grant a lease to every master. */
  private long notGrantingMs;

  private long followedEpoch;

  private long nextInvitationMs = Long.MIN_VALUE;

  public HealthMonitor(
      SentinelConfig config, VoteLedger ledger, LeaseGrants leaseGrants, long nowMs) {
    this.config = config;
    this.ledger = ledger;
    this.leaseGrants = leaseGrants;
    this.failoverVotes = new FailoverVotes(ledger);
    this.awake = new AwakeClock(nowMs);
    this.journalLatency = new JournalLatency(nowMs);
    this.advertisedProxy = new AdvertisedProxy(config.database(), members, nowMs);
    this.electorate = new Electorate(config, ledger);
    this.peers = new SentinelPeers(config, ledger, electorate);
    this.releases = new MemberReleases(config, ledger, members, peers, nowMs);
    this.notGrantingMs = nowMs;
    this.detector = new DownQuorum(electorate);
    this.desiredState = new DesiredState(config, ledger);
    this.downVoteSender =
        new DownVoteSender(config, ledger, releases, advertisedProxy, desiredState);
    this.checks = new HealthCheckSender(config, ledger, leaseGrants, failoverVotes, downVoteSender);
    this.statusSender = new ClusterStatusSender(config.control(), members, copies.values());
  }

  public Members members() {
    return members;
  }

  /** Returns whether a node is being removed from the database or is shutting down. */
  public boolean isLeaving(String node) {
    Optional<Announce> lastSent = members.node(node).map(Member::announce);
    return lastSent.map(Announce::leaving).orElse(false)
        || desiredState
            .leaving()
            .has(node, lastSent.map(Announce::incarnation).orElse(LeavingNodes.ANY));
  }

  public JournalLatency journalLatency() {
    return journalLatency;
  }

  /** Reports a vote or acceptance that is still being written, so that the peers wait for it. */
  public void reportPendingWrite() {
    downVoteSender.sendSoonIfLedgerChanged();
  }

  /** Returns whether a running copy reports that its disk is slow, but has not failed. */
  public boolean hasSlowDisk(Shard shard, String node) {
    return liveReport(shard, node)
        .map(report -> report.condition().disk())
        .filter(disk -> disk == DiskHealth.SLOW || disk == DiskHealth.STALLED)
        .isPresent();
  }

  /** Returns whether a running copy reports that its disk completes operations. */
  public boolean hasWorkingDisk(Shard shard, String node) {
    return liveReport(shard, node).filter(it -> it.condition().disk().isWorking()).isPresent();
  }

  /** Returns the state of a node's disk according to each of its running copies. */
  public Stream<DiskHealth> disksOf(String node) {
    return copies.keySet().stream()
        .flatMap(shard -> copy(shard, node).flatMap(CopyFailureDetector::liveReport).stream())
        .map(report -> report.condition().disk());
  }

  public DesiredState desiredState() {
    return desiredState;
  }

  public AdvertisedProxy advertisedProxy() {
    return advertisedProxy;
  }

  /** Returns the other voting sentinels. */
  public Collection<PeerObservation> peers() {
    return peers.voters();
  }

  public SentinelPeers sentinels() {
    return peers;
  }

  public MemberReleases releases() {
    return releases;
  }

  public Electorate electorate() {
    return electorate;
  }

  /** Returns the shards whose master may still count leases from an earlier sentinel group. */
  public List<Shard> shardsBehindGroup() {
    Topology topology = ledger.committed();
    return topology.shards().stream()
        .filter(shard -> !isMasterDead(shard))
        .filter(shard ->
            copy(shard.name(), shard.master())
                .flatMap(CopyFailureDetector::report)
                .filter(report -> topology.sentinels().isKnownAt(report.known()))
                .isEmpty())
        .toList();
  }

  public DownQuorum downQuorum() {
    return detector;
  }

  public Optional<CopyFailureDetector> copy(String shard, String node) {
    return Optional.ofNullable(copies.getOrDefault(shard, Map.of()).get(node));
  }

  public Stream<CopyFailureDetector> copies(Shard shard) {
    return shard.copies().stream().flatMap(it -> copy(shard.name(), it.node()).stream());
  }

  public ReplicaFailureDetector replicas() {
    return replicas;
  }

  /** Returns the last report of a copy that is not down. */
  public Optional<HealthReport> liveReport(Shard shard, String node) {
    return copy(shard.name(), node).flatMap(CopyFailureDetector::liveReport);
  }

  /**
   * Returns the last report of the appointed master, if it holds its lease in the shard's epoch.
   */
  public Optional<HealthReport> servingMaster(Shard shard) {
    return liveReport(shard, shard.master())
        .filter(report -> shard.isMaster(report.node(), report.incarnation()))
        .filter(report -> report.epoch() == shard.epoch() && report.leaseHeld());
  }

  /** Returns whether this sentinel has verified that the appointed master process is dead. */
  public boolean isMasterDead(Shard shard) {
    return copy(shard.name(), shard.master()).map(c -> c.isDeadMaster(shard)).orElse(false);
  }

  /** Returns whether a lease grant of this sentinel blocks replacing the shard's master. */
  public boolean isPromised(Shard shard, long nowMs) {
    return leaseGrants.blocksFailover(shard, isMasterDead(shard), nowMs);
  }

  /** Like {@link #isPromised(Shard, long)}, but also for a shard of a lost journal. */
  public boolean isPromised(String shard, long nowMs) {
    return ledger
        .accepted()
        .shard(shard)
        .map(known -> isPromised(known, nowMs))
        .orElse(leaseGrants.hasUnknownGrants(nowMs));
  }

  public FailoverVotes failoverVotes() {
    return failoverVotes;
  }

  /** Returns whether the shard's master is up, but gets no grants until a commit settles a vote. */
  public boolean awaitsSettlement(Shard shard) {
    return failoverVotes.isUnsettled(shard.name()) && liveReport(shard, shard.master()).isPresent();
  }

  public void onAnnounce(Announce announce, long nowMs, Outbox out) {
    if (!announce.database().equals(config.database())) {
      return;
    }
    if (announce.role() == Role.NODE) {
      statusSender.onAnnounce(announce, nowMs, out);
    }
    members.onAnnounce(announce, nowMs);
    if ((isOutdated(announce.known()) || members.isForeign(announce)) && mayPublish()) {
      TopologyUpdate update = new TopologyUpdate(config.control(), ledger.committed());
      if (announce.role() == Role.PROXY) {
        out.toProxy(announce.from(), update);
      } else {
        out.toNode(announce.from(), update);
      }
    }
  }

  /**
   * Sends the committed topology, rate-limited because every copy of an outdated node reports it.
   */
  private void sendTopology(Endpoint node, long nowMs, Outbox out) {
    Told before = lastSent.get(node);
    TopologyVersion current = ledger.committed().version();
    boolean isDue =
        before == null
            || !before.version.equals(current)
            || nowMs - before.atMs >= RESEND_INTERVAL_MS;
    if (isDue && mayPublish()) {
      lastSent.put(node, new Told(current, nowMs));
      out.toNode(node, new TopologyUpdate(config.control(), ledger.committed()));
    }
  }

  /** A node or proxy takes an obsolete level as the sign of a sentinel of an earlier release. */
  private boolean mayPublish() {
    return electorate.isMember() && !ledger.committed().hasObsoleteLevel();
  }

  private boolean isOutdated(TopologyVersion known) {
    return ledger.committed().version().isNewerThan(known);
  }

  /** Handles each answer in the reply as if the copy had sent a full report. */
  public void onHeartbeatReply(HeartbeatReply reply, long nowMs, Outbox out) {
    for (HeartbeatReply.Unchanged answer : reply.unchanged()) {
      CopyFailureDetector copy = copy(answer.shard(), reply.node()).orElse(null);
      if (copy != null && copy.report().isPresent() && copy.revision() == answer.revision()) {
        onReport(copy.report().get().at(answer.seq(), reply.clockMs()), nowMs, out);
      }
    }
    for (HealthReport report : reply.changed()) {
      onReport(report, nowMs, out);
    }
  }

  public void onReport(HealthReport report, long nowMs, Outbox out) {
    Optional<CopyFailureDetector> known = copy(report.shard(), report.node());
    Optional<Shard> shard = ledger.committed().shard(report.shard());
    if (known.isEmpty() || shard.isEmpty()) {
      return;
    }
    CopyFailureDetector copy = known.get();
    Optional<HealthReport> before = copy.report();
    if (!copy.onReport(report, awake.at(nowMs), nowMs)) {
      return;
    }
    statusSender.onReport(before, report, nowMs, out);
    CopyLocation place = copy.copy();
    boolean newProcess = before.isPresent() && before.get().incarnation() != report.incarnation();
    if (newProcess) {
      out.emit("+reboot", MemberNames.copy(shard.get(), place));
    }
    boolean wasMaster = before.isPresent() && before.get().role() == CopyRole.MASTER;
    if (isOutdated(report.known())) {
      if (report.role() == CopyRole.MASTER
          && !place.node().equals(shard.get().master())
          && copy.startsConversion(ledger.committed().version())) {
        out.emit("+convert-to-slave", MemberNames.replica(shard.get(), place));
      }
      sendTopology(place.control(), nowMs, out);
    } else if (report.role() == CopyRole.MASTER
        && !report.leaseHeld()
        && (!wasMaster || copy.takeEagerCheck())) {
      checks.send(shard.get(), copy, nowMs, out);
    }
    if (report.leaseHeld()) {
      copy.renewEagerChecks();
    }
  }

  public void onDownVotes(DownVotes newReport, long nowMs, Outbox out) {
    PeerObservation peer = peers.of(newReport).orElse(null);
    if (peer == null) {
      return;
    }
    boolean first = peer.last().isEmpty();
    if (first || peer.last().get().incarnation() != newReport.incarnation()) {
      downVoteSender.sendSoon();
    }
    peer.onDownVotes(newReport, awake.at(nowMs), nowMs);
    countProxyVotes(nowMs, out);
    if (first) {
      for (Shard shard : ledger.committed().shards()) {
        out.emit("+sentinel", MemberNames.sentinel(shard, newReport));
      }
    }
    if (isOutdated(newReport.committed()) && peers.isKnown(newReport.from())) {
      out.toSentinel(newReport.from(), new TopologyUpdate(config.control(), ledger.committed()));
    }
  }

  private void countProxyVotes(long nowMs, Outbox out) {
    advertisedProxy.update(
        peers.proxyVotes(nowMs), peers.isMajorityRunning(electorate.voters(), nowMs), nowMs, out);
  }

  public void onLivenessConnectionOpened(Endpoint endpoint) {
    at(endpoint).forEach(CopyFailureDetector::onOpened);
  }

  /** Records a refused connection, and returns whether that changes the state of any copy. */
  public boolean onLivenessConnectionRefused(Endpoint endpoint, long atMs) {
    boolean hasNewInformation = false;
    for (CopyFailureDetector copy : at(endpoint)) {
      hasNewInformation |= copy.onRefused(atMs);
    }
    return hasNewInformation;
  }

  /** Sends an immediate health check to find out whether the copy's process is still alive. */
  public void onLivenessConnectionClosed(
      Endpoint endpoint, LivenessEnd end, long atMs, long nowMs, Outbox out) {
    for (CopyFailureDetector copy : at(endpoint)) {
      copy.onClosed(end, atMs);
      ledger
          .committed()
          .shard(copy.shard())
          .ifPresent(shard -> checks.send(shard, copy, nowMs, out));
    }
  }

  private List<CopyFailureDetector> at(Endpoint endpoint) {
    return copiesByEndpoint.getOrDefault(endpoint, List.of());
  }

  /** Starts and stops monitoring so that exactly the copies in this topology are monitored. */
  public void follow(Topology topology, long nowMs, Outbox out) {
    Set<String> names = new HashSet<>();
    for (Shard shard : topology.shards()) {
      names.add(shard.name());
      Map<String, CopyFailureDetector> byNode =
          copies.computeIfAbsent(shard.name(), name -> new LinkedHashMap<>());
      byNode.values().stream()
          .filter(copy -> shard.copy(copy.copy().node()).isEmpty())
          .forEach(copy -> out.add(new Effect.CloseLivenessConnection(copy.copy().endpoint())));
      byNode.keySet().removeIf(node -> shard.copy(node).isEmpty());
      for (CopyLocation place : shard.copies()) {
        follow(shard, place, byNode, nowMs, out);
        byNode.get(place.node()).updateSlots(shard.slots(), topology);
      }
    }
    copies.keySet().retainAll(names);
    copiesByEndpoint =
        copies.values().stream()
            .flatMap(byNode -> byNode.values().stream())
            .collect(Collectors.groupingBy(copy -> copy.copy().endpoint()));
    copiesByNode =
        topology.copies().stream()
            .collect(Collectors.toMap(CopyLocation::node, _ -> 1, Integer::sum));
    checks.follow(topology);
    followedEpoch = topology.version().epoch();
  }

  private void follow(
      Shard shard,
      CopyLocation place,
      Map<String, CopyFailureDetector> byNode,
      long nowMs,
      Outbox out) {
    CopyFailureDetector copy = byNode.get(place.node());
    if (copy == null) {
      copy = new CopyFailureDetector(shard.name(), place, awake.ms(), nowMs);
      byNode.put(place.node(), copy);
      out.add(new Effect.OpenLivenessConnection(place.endpoint()));
    } else if (!copy.copy().hasSameAddress(place)) {
      out.add(new Effect.CloseLivenessConnection(copy.copy().endpoint()));
      copy.readdress(place);
      out.add(new Effect.OpenLivenessConnection(place.endpoint()));
    }
    if (place.node().equals(shard.master())
        && (copy.updateAppointment(shard, nowMs)
            || failoverVotes.isSettledSince(shard.name(), followedEpoch))) {
      copy.renewEagerChecks();
      checks.send(shard, copy, nowMs, out);
    }
  }

  /** Announces the delay until the next tick, so that it is not mistaken for a process pause. */
  public void expectSleep(long ms) {
    awake.expectSleep(ms);
  }

  /**
   * Sends the health checks that are due.
   *
   * @param isIdle whether nothing has happened recently and no work is pending
   * @return whether all copies are healthy and have answered the previous checks
   */
  public boolean tick(boolean isIdle, long nowMs, Outbox out) {
    awake.tick(nowMs);
    countProxyVotes(nowMs, out);
    if (!desiredState.leaving().incarnations().isEmpty()) {
      Topology topology = ledger.committed();
      members.forgetNodes(node -> isLeaving(node) && topology.shardsOn(node).isEmpty(), nowMs);
    }
    boolean areAllHealthy = true;
    for (Map<String, CopyFailureDetector> byNode : copies.values()) {
      for (CopyFailureDetector copy : byNode.values()) {
        areAllHealthy &= copy.isHealthy(config.checkIntervalMs(), nowMs);
      }
    }
    areAllHealthy =
        areAllHealthy
            && ledger.committed().shards().stream().noneMatch(replicas::lacksInSyncMajority);
    checks.sendRound(copies, isIdle && areAllHealthy, nowMs, out);
    return areAllHealthy;
  }

  /** Reevaluates which copies and sentinels are down, and sends the down votes to the peers. */
  public void evaluateHealth(boolean tilted, long nowMs, Outbox out) {
    if (!tilted) {
      for (Shard shard : ledger.committed().shards()) {
        for (CopyFailureDetector copy : copies.getOrDefault(shard.name(), Map.of()).values()) {
          if (copy.updateDownState(looksDown(shard, copy), nowMs)) {
            out.emit(copy.isDown() ? "+sdown" : "-sdown", MemberNames.copy(shard, copy.copy()));
            if (!copy.isDown()) {
              renewLivenessConnection(copy.copy().endpoint(), out);
            }
          }
        }
        boolean own =
            copy(shard.name(), shard.master()).map(CopyFailureDetector::isDown).orElse(false);
        detector.assess(shard, own, peers(), nowMs, out);
      }
      updatePeerDownStates(out);
      downDeadMembers(out);
      inviteSilentNodes(nowMs, out);
    }
    downVoteSender.send(copies.values(), peers, requestsToJoin(nowMs), nowMs, out);
  }

  /**
   * Returns whether this sentinel is ready to become a voter. A new voter raises the majority, so
   * it must already be granting leases to all masters.
   */
  private boolean requestsToJoin(long nowMs) {
    if (electorate.isMember()
        || ledger.committed().isNone()
        || ledger.committed().shards().stream().anyMatch(this::lacksGrant)) {
      notGrantingMs = nowMs;
    }
    return nowMs - notGrantingMs >= MIN_GRANTING_MS;
  }

  private boolean lacksGrant(Shard shard) {
    return !detector.isDown(shard)
        && liveReport(shard, shard.master())
            .filter(report -> ledger.committed().sentinels().isKnownAt(report.known()))
            .isEmpty();
  }

  /** Sends the topology to silent nodes, which may know none of the current sentinels. */
  private void inviteSilentNodes(long nowMs, Outbox out) {
    Topology topology = ledger.committed();
    if (topology.sentinels().changes() > 0 && nowMs >= nextInvitationMs) {
      nextInvitationMs = nowMs + INVITATION_INTERVAL_MS;
      topology.copies().stream()
          .filter(copy -> members.node(copy.node()).filter(node -> node.isFresh(nowMs)).isEmpty())
          .forEach(copy -> sendTopology(copy.control(), nowMs, out));
    }
  }

  private boolean looksDown(Shard shard, CopyFailureDetector copy) {
    // A node that has not announced itself is not starting any copies.
    String node = copy.copy().node();
    boolean isStarting = copy.report().isEmpty() && members.node(node).isPresent();
    int otherCopies = isStarting ? copiesByNode.get(node) - 1 : 0;
    return copy.checkDown(shard, config.downAfterMs(), otherCopies, awake.ms());
  }

  /** Reconnects, because a partition can leave a half-open connection that would miss a crash. */
  private static void renewLivenessConnection(Endpoint endpoint, Outbox out) {
    out.add(new Effect.CloseLivenessConnection(endpoint));
    out.add(new Effect.OpenLivenessConnection(endpoint));
  }

  private void updatePeerDownStates(Outbox out) {
    for (PeerObservation peer : peers()) {
      if (peer.updateDownState(config.downAfterMs(), awake.ms())) {
        for (Shard shard : ledger.committed().shards()) {
          out.emit(
              peer.isDown() ? "+sdown" : "-sdown",
              MemberNames.sentinel(shard, peer.last().orElseThrow()));
        }
      }
    }
  }

  /**
   * Removes dead nodes from the membership. A node is dead if all its copies refuse connections.
   */
  private void downDeadMembers(Outbox out) {
    Map<Endpoint, Boolean> dead = new HashMap<>();
    for (Map<String, CopyFailureDetector> byNode : copies.values()) {
      for (CopyFailureDetector copy : byNode.values()) {
        dead.merge(copy.copy().control(), copy.isRefused(), Boolean::logicalAnd);
      }
    }
    dead.forEach((control, isDead) -> {
      if (!isDead) {
        downedMembers.remove(control);
      } else if (downedMembers.add(control)) {
        out.add(new Effect.DownMember(control));
      }
    });
  }
}
