package io.vedette.sentinel.failover;

import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.monitor.CopyFailureDetector;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.Members;
import io.vedette.sentinel.monitor.Members.Member;
import io.vedette.sentinel.placement.CopyPlacement;
import io.vedette.sentinel.placement.InitialPlacement;
import io.vedette.sentinel.placement.Resharding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the observed state of the cluster with the desired state and computes the {@link
 * LeaderPlan}.
 */
public final class Reconciler {
  /** How long an unfinished change is left to the leader that began it. */
  private static final int UNFINISHED_MS = 1_000;

  /** How often to look for copies that shards lack, or that have moved. */
  private static final int PLACE_MS = 200;

  /**
   * A requested handover.
   *
   * @param successor the node that is to take over; empty for any
   */
  private record Request(long untilMs, Optional<String> successor) {}

  private final SentinelConfig config;
  private final VoteLedger ledger;
  private final HealthMonitor monitor;
  private final Map<String, Request> handovers = new HashMap<>();
  private final Map<String, Long> fencedSinceMs = new HashMap<>();
  private final Resharding resharding;
  private final ReshardRequests reshardRequests;
  private final CopyPlacement copyPlacement;

  /** What is to be done next about where copies are. */
  private Optional<CopyPlacement.Step> step = Optional.empty();

  private long uncommittedSinceMs = -1;
  private Map<String, List<CopyLocation>> placed = Map.of();
  private Topology placedIn;
  private long placedAtMs;

  public Reconciler(SentinelConfig config, VoteLedger ledger, HealthMonitor monitor) {
    this.config = config;
    this.ledger = ledger;
    this.monitor = monitor;
    this.resharding = new Resharding(monitor);
    this.reshardRequests = new ReshardRequests(resharding);
    this.copyPlacement = new CopyPlacement(config, monitor);
  }

  /** Other numbers of shards. */
  public Resharding resharding() {
    return resharding;
  }

  /** Where copies should be. */
  public CopyPlacement copyPlacement() {
    return copyPlacement;
  }

  /** Returns whether a handover or resharding has been requested from this sentinel. */
  public boolean isAsked() {
    return !handovers.isEmpty() || reshardRequests.isRequested();
  }

  /** What is asked for, and can be done, about shards and their slots. */
  public ReshardRequests reshardRequests() {
    return reshardRequests;
  }

  /**
   * Requests a handover from a live master.
   *
   * @param successor the node that is to take over; empty for any
   */
  public void requestHandover(String shard, Optional<String> successor, long nowMs) {
    handovers.put(shard, new Request(nowMs + config.failoverTimeoutMs(), successor));
  }

  /** Returns the node that is to take over, if the request or the placement step names one. */
  Optional<String> successor(String shard) {
    if (handovers.containsKey(shard)) {
      return handovers.get(shard).successor();
    }
    return step.filter(next -> next.shard().equals(shard))
        .filter(CopyPlacement.HandOver.class::isInstance)
        .map(next -> ((CopyPlacement.HandOver) next).successor());
  }

  public boolean isHandoverRequested(String shard) {
    return handovers.containsKey(shard);
  }

  /** The request has been met or given up. */
  void clearHandoverRequest(String shard) {
    handovers.remove(shard);
  }

  public LeaderPlan assess(long nowMs) {
    Topology committed = ledger.committed();
    boolean adoption = isUnfinished(nowMs);
    if (committed.isNone()) {
      return new LeaderPlan(
          List.of(),
          List.of(),
          List.of(),
          !adoption && canPlace(nowMs),
          adoption,
          false,
          List.of(),
          Map.of(),
          Optional.empty());
    }
    lookAtCopies(committed, nowMs);
    handovers.values().removeIf(request -> nowMs >= request.untilMs());
    List<Shard> failovers = new ArrayList<>();
    List<Shard> planned = new ArrayList<>();
    List<Shard> reappointments = new ArrayList<>();
    for (Shard shard : committed.shards()) {
      if (monitor.downQuorum().isDown(shard)) {
        failovers.add(shard);
        fencedSinceMs.remove(shard.name());
      } else if (isToHandOver(shard)) {
        planned.add(shard);
      } else if (isLeftFenced(shard, nowMs)) {
        reappointments.add(shard);
      }
    }
    return new LeaderPlan(
        failovers,
        planned,
        reappointments,
        false,
        adoption,
        reshardRequests.isDue(committed, nowMs),
        reshardRequests.ready(committed, nowMs),
        placed,
        step.filter(CopyPlacement.Drop.class::isInstance).map(CopyPlacement.Drop.class::cast));
  }

  private boolean isToHandOver(Shard shard) {
    return handovers.containsKey(shard.name())
        || step.filter(next -> next instanceof CopyPlacement.HandOver)
            .filter(next -> next.shard().equals(shard.name()))
            .isPresent();
  }

  /** Asked at each tick, and nobody waits for it. */
  private void lookAtCopies(Topology committed, long nowMs) {
    if (committed != placedIn || nowMs - placedAtMs >= PLACE_MS) {
      step = copyPlacement.next(committed, nowMs);
      placed = placed(committed, nowMs);
      placedIn = committed;
      placedAtMs = nowMs;
    }
  }

  /**
   * What decides whether an election for this agenda can lead to anything: equal to the last one
   * while another try would end as the last did.
   */
  public Object circumstances(LeaderPlan plan, long nowMs) {
    if (plan.isEmpty()) {
      return plan;
    }
    List<Object> seen = new ArrayList<>();
    seen.add(plan);
    for (Shard shard : plan.failovers()) {
      seen.add(nowMs - monitor.downQuorum().sinceMs(shard) >= config.failoverTimeoutMs());
      for (CopyLocation copy : shard.copies()) {
        monitor.copy(shard.name(), copy.node()).ifPresent(c -> seen.add(c.condition()));
      }
    }
    monitor.peers().forEach(peer -> seen.add(peer.isFresh(nowMs)));
    return seen;
  }

  private boolean isUnfinished(long nowMs) {
    if (!ledger.accepted().version().isNewerThan(ledger.committed().version())) {
      uncommittedSinceMs = -1;
      return false;
    }
    if (uncommittedSinceMs < 0) {
      uncommittedSinceMs = nowMs;
    }
    return nowMs - uncommittedSinceMs >= UNFINISHED_MS;
  }

  private boolean canPlace(long nowMs) {
    return ledger.accepted().isNone() && freshNodes(monitor.members(), nowMs) >= config.nodes();
  }

  private static long freshNodes(Members members, long nowMs) {
    return members.nodes().stream().filter(node -> node.isFresh(nowMs)).count();
  }

  private boolean isLeftFenced(Shard shard, long nowMs) {
    boolean fenced = false;
    boolean masterUp = false;
    for (CopyLocation copy : shard.copies()) {
      Optional<CopyFailureDetector> seen = monitor.copy(shard.name(), copy.node());
      if (seen.isPresent() && seen.get().report().isPresent() && !seen.get().isDown()) {
        fenced |= seen.get().report().get().epoch() > shard.epoch();
        masterUp |= copy.node().equals(shard.master());
      }
    }
    if (!fenced || !masterUp) {
      fencedSinceMs.remove(shard.name());
      return false;
    }
    return nowMs - fencedSinceMs.computeIfAbsent(shard.name(), name -> nowMs) >= UNFINISHED_MS;
  }

  private Map<String, List<CopyLocation>> placed(Topology committed, long nowMs) {
    Map<String, List<CopyLocation>> placed = new HashMap<>();
    if (step.isPresent()
        && step.get() instanceof CopyPlacement.Add(String shard, CopyLocation copy)) {
      placed.put(shard, new ArrayList<>(List.of(copy)));
    }
    for (int k = 0; k < committed.shards().size(); k++) {
      Shard shard = committed.shards().get(k);
      for (CopyLocation copy : shard.copies()) {
        Optional<Member> member = monitor.members().node(copy.node());
        if (member.isPresent() && member.get().isFresh(nowMs)) {
          CopyLocation now = InitialPlacement.copyOn(member.get().announce(), k);
          if (!now.equals(copy)) {
            placed.computeIfAbsent(shard.name(), name -> new ArrayList<>()).add(now);
          }
        }
      }
    }
    return placed;
  }
}
