package io.vedette.sentinel.view;

import io.vedette.control.message.Announce;
import io.vedette.control.message.DownVotes;
import io.vedette.control.message.Notices;
import io.vedette.control.message.Role;
import io.vedette.control.message.SlotMoveProgress;
import io.vedette.protocol.health.RecoveryView;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.status.MoveView;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.GroupView;
import io.vedette.protocol.topology.LeavingNodes;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.Electorate;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.failover.FailoverState;
import io.vedette.sentinel.failover.FailoverStateMachine;
import io.vedette.sentinel.failover.Leader;
import io.vedette.sentinel.failover.Reconciler;
import io.vedette.sentinel.failover.ReplicaResyncTracker;
import io.vedette.sentinel.monitor.AdvertisedProxy;
import io.vedette.sentinel.monitor.CopyFailureDetector;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.JournalLatency;
import io.vedette.sentinel.monitor.Members;
import io.vedette.sentinel.monitor.Members.Member;
import io.vedette.sentinel.monitor.PeerObservation;
import io.vedette.sentinel.monitor.QuorumCheck;
import io.vedette.sentinel.monitor.Tilt;
import io.vedette.sentinel.placement.KeyCheck;
import io.vedette.sentinel.view.SentinelViews.MasterView;
import io.vedette.sentinel.view.StateMaps.FailoverPhase;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives {@link SentinelViews} from the live state of a sentinel core. Valid until its next input.
 */
public record CoreViews(
    SentinelConfig config,
    VoteLedger ledger,
    HealthMonitor monitor,
    Tilt tilt,
    String diskStall,
    Optional<Leader> leader,
    ReplicaResyncTracker resyncTracker,
    Reconciler reconciler,
    long nowMs) {
  /** Takes a snapshot with all masters. */
  public SentinelViews snapshot() {
    Stream<String> shards = topology().shards().stream().map(Shard::name);
    return snapshot(Stream.concat(shards, Stream.of(config.database())).toList());
  }

  /** Takes a snapshot with only the named masters, which is cheaper. */
  public SentinelViews snapshot(List<String> masters) {
    SequencedMap<String, MasterView> byName = new LinkedHashMap<>();
    masters.forEach(name -> master(name).ifPresent(it -> byName.put(name, it)));
    JournalLatency latency = monitor.journalLatency();
    FeatureLevel level = monitor.electorate().committed().featureLevel();
    return new SentinelViews(
        topology(),
        byName,
        peers(),
        quorum(),
        topology().shards().stream().collect(Collectors.toMap(Shard::name, this::copies)),
        infoLines(),
        tilt.activeMs(nowMs),
        diskStall,
        latency.isSlow(nowMs) ? latency.recentPeakMs(nowMs) : 0,
        monitor.desiredState().replicas(),
        monitor.desiredState().leaving(),
        moves(),
        keyCheck(),
        failureModel(),
        recovery(),
        group(),
        level.isAtLeast(FeatureLevel.SUPPORTED) ? List.of() : monitor.releases().obstacles(nowMs),
        List.copyOf(monitor.members().membership()));
  }

  private StateMaps maps() {
    return new StateMaps(config, monitor.electorate().quorum(), nowMs);
  }

  private Topology topology() {
    return ledger.committed();
  }

  /**
   * Returns the address of a shard's master, or of the advertised proxy for the database's name.
   */
  public Optional<Endpoint> masterAddress(String name) {
    return isDatabase(name) ? monitor.advertisedProxy().address() : topology().masterOf(name);
  }

  private boolean isDatabase(String name) {
    return name.equals(config.database());
  }

  private static Endpoint endpoint(Announce announce) {
    return new Endpoint(announce.host(), announce.port());
  }

  private Optional<MasterView> master(String name) {
    if (!isDatabase(name)) {
      return topology().shard(name).map(it -> new MasterView(describe(it), replicas(it)));
    }
    AdvertisedProxy proxy = monitor.advertisedProxy();
    return proxy
        .address()
        .map(address ->
            new MasterView(
                maps().proxy(address, proxy, knownPeers()),
                proxy.replicas(nowMs).stream()
                    .map(it -> maps().proxyReplica(it, address))
                    .toList()));
  }

  private SequencedMap<String, String> describe(Shard shard) {
    return maps()
        .master(
            shard,
            monitor.copy(shard.name(), shard.master()),
            monitor.downQuorum().sinceMs(shard),
            failoverState(shard.name()),
            knownPeers());
  }

  private Optional<FailoverPhase> failoverState(String shard) {
    Optional<FailoverState> state =
        leader.flatMap(l -> l.machine(shard)).map(FailoverStateMachine::state);
    if (state.isPresent()) {
      switch (state.get()) {
        case FailoverState.Fencing _ -> {
          return Optional.of(FailoverPhase.SELECT_SLAVE);
        }
        case FailoverState.Selected _ -> {
          return Optional.of(FailoverPhase.WAIT_PROMOTION);
        }
        case FailoverState.Promoted _, FailoverState.Aborted _ -> {}
      }
    }
    return resyncTracker.isInProgress(shard)
        ? Optional.of(FailoverPhase.RECONF_SLAVES)
        : Optional.empty();
  }

  private int knownPeers() {
    return (int) monitor.peers().stream().filter(peer -> peer.last().isPresent()).count();
  }

  private List<SequencedMap<String, String>> replicas(Shard shard) {
    List<SequencedMap<String, String>> replicas = new ArrayList<>();
    for (CopyLocation copy : shard.replicas()) {
      Optional<CopyFailureDetector> seen = monitor.copy(shard.name(), copy.node());
      if (seen.map(CopyFailureDetector::isAnnounced).orElse(true)) {
        replicas.add(maps().replica(shard, copy, seen));
      }
    }
    return replicas;
  }

  private List<CopyView> copies(Shard shard) {
    return Stream.concat(Stream.of(shard.masterCopy()), shard.replicas().stream())
        .map(copy -> look(shard, copy.node()))
        .toList();
  }

  private CopyView look(Shard shard, String node) {
    Optional<CopyFailureDetector> seen = monitor.copy(shard.name(), node);
    return new CopyView(
        node,
        seen.map(CopyFailureDetector::isDown).orElse(false),
        seen.filter(it -> it.isLeaseOverdue(nowMs)).isPresent(),
        seen.filter(it -> it.isLinkOverdue(nowMs)).isPresent(),
        seen.flatMap(CopyFailureDetector::report),
        seen.flatMap(CopyFailureDetector::weight));
  }

  private List<SequencedMap<String, String>> peers() {
    List<DownVotes> all = monitor.peers().stream().flatMap(p -> p.last().stream()).toList();
    List<SequencedMap<String, String>> sentinels = new ArrayList<>();
    for (PeerObservation peer : monitor.peers()) {
      peer.last().ifPresent(last -> sentinels.add(maps().sentinel(peer, last, all)));
    }
    return sentinels;
  }

  private QuorumCheck quorum() {
    Electorate electorate = monitor.electorate();
    long usable =
        electorate.voters().stream().filter(it -> monitor.sentinels().isRunning(it, nowMs)).count();
    return new QuorumCheck(
        (int) usable, usable >= electorate.quorum(), usable >= electorate.majority());
  }

  private List<String> infoLines() {
    List<String> lines = new ArrayList<>();
    int sentinels = knownPeers() + 1;
    for (Shard shard : topology().shards()) {
      boolean objectively = monitor.downQuorum().isDown(shard);
      boolean down =
          monitor.copy(shard.name(), shard.master()).map(copy -> copy.isDown()).orElse(false);
      lines.add(
          infoLine(
              shard.name(),
              objectively ? "odown" : down ? "sdown" : "ok",
              shard.masterCopy().endpoint(),
              shard.copies().size() - 1,
              sentinels));
    }
    AdvertisedProxy proxy = monitor.advertisedProxy();
    proxy
        .address()
        .ifPresent(address ->
            lines.add(
                infoLine(
                    config.database(),
                    proxy.isDown() ? "sdown" : "ok",
                    address,
                    proxy.replicas(nowMs).size(),
                    sentinels)));
    return lines;
  }

  private static String infoLine(
      String name, String status, Endpoint address, int replicas, int sentinels) {
    return "name="
        + name
        + ",status="
        + status
        + ",address="
        + address.host() // Like Redis Sentinel, without brackets around an IPv6 address.
        + ":"
        + address.port()
        + ",slaves="
        + replicas
        + ",sentinels="
        + sentinels;
  }

  /** Returns why a node cannot be removed; empty if it can. */
  public Optional<Refusal> removalRefusal(String node) {
    return monitor.members().node(node).isEmpty() && topology().shardsOn(node).isEmpty()
        ? Optional.of(Refusal.error("no such node: " + node))
        : reconciler.copyPlacement().refusal(topology(), node, nowMs);
  }

  /** Returns the leaving nodes with this one added. */
  public LeavingNodes leavingWith(String node) {
    return monitor
        .desiredState()
        .leaving()
        .with(
            node,
            monitor
                .members()
                .node(node)
                .filter(member -> member.isFresh(nowMs))
                .map(member -> member.announce().incarnation())
                .orElse(LeavingNodes.ANY));
  }

  private List<MoveView> moves() {
    String reason = topology().awaitsKeyCheck() ? keyCheck().reason() : "";
    return topology().moves().stream()
        .map(move -> reason.isEmpty() ? describe(move) : new MoveView(move, 0, 0, reason))
        .toList();
  }

  private KeyCheck keyCheck() {
    return reconciler.resharding().keyCheck(topology());
  }

  private MoveView describe(SlotMove move) {
    String acting = move.phase() == SlotMove.Phase.CLEANING ? move.from() : move.to();
    Optional<SlotMoveProgress> progress =
        reconciler.resharding().progress(topology(), move, acting);
    // The target may still be persisting the keys while the source deletes them.
    String problemReason =
        progress
            .filter(it -> !it.problemReason().isEmpty())
            .or(() -> reconciler.resharding().progress(topology(), move, move.to()))
            .filter(_ -> move.phase() != SlotMove.Phase.PLANNED)
            .map(SlotMoveProgress::problemReason)
            .orElseGet(() -> describeTargetProblems(move));
    return progress
        .map(it -> new MoveView(move, it.keys(), it.expectedKeys(), problemReason))
        .orElse(new MoveView(move, 0, 0, problemReason));
  }

  /** A migration starts only when enough copies of its target are running. */
  private String describeTargetProblems(SlotMove move) {
    String reported =
        topology().shard(move.to()).stream()
            .flatMap(shard -> shard.copies().stream())
            .flatMap(copy -> monitor.members().node(copy.node()).stream())
            .map(Members.Member::announce)
            .flatMap(node -> node.problem().map(it -> node.name() + ": " + it.reason()).stream())
            .collect(Collectors.joining("; "));
    return reported.isEmpty() ? describeMissingNodes(move) : reported;
  }

  private String describeMissingNodes(SlotMove move) {
    if (move.phase() != SlotMove.Phase.PLANNED
        || reconciler.resharding().hasEnoughTargetVoters(topology(), move)) {
      return "";
    }
    String nodes =
        topology().shards().stream()
            .filter(shard -> move.involvesShard(shard.name()))
            .flatMap(shard -> shard.copies().stream())
            .map(CopyLocation::node)
            .filter(node -> monitor.members().node(node).filter(it -> it.isFresh(nowMs)).isEmpty())
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    return nodes.isEmpty() ? "" : move.to() + " needs more copies; unreachable: " + nodes;
  }

  private List<ProcessView> processes() {
    List<ProcessView> processes = new ArrayList<>();
    monitor.members().nodes().forEach(node -> processes.add(describe(node)));
    monitor.members().proxies().forEach(proxy -> processes.add(describe(proxy)));
    processes.add(describeSelf());
    for (PeerObservation peer : monitor.peers()) {
      boolean isAlive = nowMs - peer.lastSeenMs() < Members.FRESH_MS;
      peer.last().ifPresent(last -> processes.add(describe(last, isAlive)));
    }
    return processes;
  }

  public FailureModel failureModel() {
    Set<Endpoint> usable = new HashSet<>();
    Set<Endpoint> electable = new HashSet<>();
    Set<Endpoint> fsyncing = new HashSet<>();
    for (Shard shard : topology().shards()) {
      for (CopyLocation copy : shard.copies()) {
        CopyView view = look(shard, copy.node());
        if (hasData(view)) {
          usable.add(copy.endpoint());
          if (view.report().orElseThrow().priority() > 0) {
            electable.add(copy.endpoint());
          }
          if (view.report().orElseThrow().progress().hasFsyncPromise()) {
            fsyncing.add(copy.endpoint());
          }
        }
      }
    }
    return new FailureModel(
        topology(),
        processes(),
        usable,
        electable,
        fsyncing,
        Math.max(monitor.electorate().quorum(), monitor.electorate().majority()));
  }

  public RecoveryView recovery() {
    return new RecoveryDiagnosis(config, monitor, nowMs)
        .report(topology(), reconciler.topologyRecovery());
  }

  public GroupView group() {
    return GroupDiagnosis.of(config, monitor, reconciler.groupChanges().isStarting(nowMs), nowMs);
  }

  private static boolean hasData(CopyView copy) {
    return !copy.down() && copy.report().filter(it -> it.progress().intact()).isPresent();
  }

  private ProcessView describeSelf() {
    return new ProcessView(
        Role.SENTINEL,
        config.name(),
        config.pid(),
        config.control(),
        config.api(),
        true,
        Optional.empty(),
        monitor.members().membership(config.control()),
        config.zone(),
        Notices.NONE);
  }

  private ProcessView describe(DownVotes peer, boolean isAlive) {
    return new ProcessView(
        Role.SENTINEL,
        peer.name(),
        peer.pid(),
        peer.from(),
        peer.api(),
        isAlive,
        Optional.empty(),
        monitor.members().membership(peer.from()),
        peer.zone(),
        Notices.NONE.withRelease(peer.standing().release()));
  }

  private ProcessView describe(Member member) {
    Announce announce = member.announce();
    return new ProcessView(
        announce.role(),
        announce.name(),
        announce.pid(),
        announce.from(),
        endpoint(announce),
        member.isFresh(nowMs),
        announce.problem(),
        monitor.members().membership(member),
        announce.zone(),
        announce.notices());
  }
}
