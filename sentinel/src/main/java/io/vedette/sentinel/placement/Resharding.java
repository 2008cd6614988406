package io.vedette.sentinel.placement;

import io.vedette.control.message.Announce;
import io.vedette.control.message.CopyWeight;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.SlotMoveProgress;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.SlotMove.Phase;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.monitor.CopyFailureDetector;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.PeerObservation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Changes the number of shards of a running database. The plan is stored in the topology as {@link
 * SlotMove}s, so any leader can continue it. A shard participates in one slot migration at a time,
 * so migrations do not compete for a master.
 */
public final class Resharding {
  /** The target's maximum lag for an ownership transfer. Writes pause while it catches up. */
  private static final long MAX_BEHIND_BYTES = 4L << 20;

  private final HealthMonitor monitor;

  public Resharding(HealthMonitor monitor) {
    this.monitor = monitor;
  }

  // ---- requests

  /** A shard count that means: keep the current shards and only rebalance their slots. */
  public static final int SAME = 0;

  /**
   * Returns why resharding is not possible now; empty if it is.
   *
   * @param shards the new shard count, or {@link #SAME}
   */
  public Optional<Refusal> refusal(Topology topology, int shards, long nowMs) {
    if (topology.isNone()) {
      return Optional.of(Refusal.error("the database has no shards yet"));
    }
    if (topology.site().role() != SiteRole.PRIMARY) {
      return Optional.of(
          Refusal.error(
              "only the primary site can be resharded; a standby takes its shards from the archive"));
    }
    if (shards != SAME && (shards < 1 || shards > Topology.MAX_SHARDS)) {
      return Optional.of(
          Refusal.error("the number of shards must be between 1 and " + Topology.MAX_SHARDS));
    }
    if (!topology.moves().isEmpty()) {
      return Optional.of(
          Refusal.of(
              ErrorCode.INPROG,
              "slot migration is already in progress: wait for it to finish, or run"
                  + " SENTINEL RESHARD CANCEL"));
    }
    KeyCheck check = keyCheck(topology);
    if (check.hasFailed()) {
      return Optional.of(Refusal.error(check.reason()));
    }
    List<String> silent = new ArrayList<>();
    for (PeerObservation peer : monitor.peers()) {
      if (peer.last().isEmpty()) {
        silent.add(peer.control().toString());
      }
    }
    return silent.isEmpty()
        ? planRefusal(topology, shards, nowMs)
        : Optional.of(
            Refusal.error(
                "slot migration requires all sentinels; these have not reported yet: "
                    + String.join(", ", silent)));
  }

  private Optional<Refusal> planRefusal(Topology topology, int shards, long nowMs) {
    Shard first = topology.shards().getFirst();
    if (topology.shards().size() == 1
        && monitor
            .copy(first.name(), first.master())
            .filter(CopyFailureDetector::isResampling)
            .isPresent()) {
      return Optional.of(
          Refusal.tryAgain(
              "the master has not measured its slots under the new placement rules yet"));
    }
    Optional<SlotWeights> weights = weights(topology);
    if (shards == SAME && weights.isEmpty()) {
      return Optional.of(
          Refusal.error(
              "not all masters have reported their slot statistics yet: try again later"));
    }
    Topology next = begin(topology, shards, 0, nowMs);
    if (shards == SAME && next.moves().isEmpty()) {
      return Optional.of(
          Refusal.of(ErrorCode.BALANCED, ShardImbalance.of(topology, monitor).text()));
    }
    return weights.flatMap(known -> CapacityCheck.refusal(next, known, monitor));
  }

  private Optional<SlotWeights> weights(Topology topology) {
    return SlotWeights.of(topology, this::weightOf);
  }

  private Optional<CopyWeight> weightOf(Shard shard) {
    return monitor.copy(shard.name(), shard.master()).flatMap(CopyFailureDetector::weight);
  }

  /**
   * Returns the topology with new, empty shards and with migrations that balance data and load. If
   * a master has not reported its weight, or a shard would get no slots, they balance slot counts
   * instead.
   *
   * @param epoch the epoch of the proposing leader
   */
  public Topology begin(Topology topology, int shards, long epoch, long nowMs) {
    Topology next = withNewShards(topology, shards, epoch, nowMs);

    int there = next.shards().size();
    SlotWeights weights = weights(next).orElse(SlotWeights.EQUAL);
    SlotPlan plan = new SlotPlan(next, weights, shards == SAME ? there : Math.min(shards, there));
    if (shards != SAME && plan.hasEmptyShard()) {
      plan = new SlotPlan(next, SlotWeights.EQUAL, Math.min(shards, there));
    }
    if (topology.placement().hasRules() && topology.shards().size() == 1) {
      // A large group would have to move in one piece, to a master that has not compiled its
      // scripts.
      weightOf(topology.shards().getFirst())
          .map(CopyWeight::dominantSlot)
          .orElse(OptionalInt.empty())
          .ifPresent(plan::keepOnFirstShard);
    }
    return shards == SAME && !plan.improvesBalanceEnough()
        ? topology
        : next.with(plan.moves(epoch));
  }

  /** Adds empty shards until there are this many, unless no node is available. */
  public Topology withNewShards(Topology topology, int shards, long epoch, long nowMs) {
    List<Announce> nodes = stayingNodes(nowMs);
    Topology next = topology;
    for (int k = topology.shards().size(); k < shards && !nodes.isEmpty(); k++) {
      List<Shard> all = new ArrayList<>(next.shards());
      all.add(shard(next, nodes, k, epoch));
      next = next.withShards(all);
    }
    return next;
  }

  /** Returns a shard without slots on another node, if none of its voters is running. */
  public Optional<Shard> relocate(Topology topology, Shard shard, long epoch, long nowMs) {
    boolean isUnused =
        shard.slots().isEmpty()
            && topology.moves().stream().noneMatch(move -> move.from().equals(shard.name()))
            && shard.voters().nodes().stream()
                .flatMap(node -> monitor.copy(shard.name(), node).stream())
                .allMatch(CopyFailureDetector::isAbsent);
    List<Announce> nodes =
        stayingNodes(nowMs).stream().filter(node -> !shard.voters().contains(node.name())).toList();
    return isUnused && !nodes.isEmpty()
        ? Optional.of(shard(topology, nodes, topology.shards().indexOf(shard), epoch))
        : Optional.empty();
  }

  private List<Announce> stayingNodes(long nowMs) {
    return monitor.members().availableNodes(nowMs).stream()
        .filter(node -> !monitor.isLeaving(node.name()))
        .toList();
  }

  /** Creates a new shard with only a master; {@link CopyPlacement} adds its replicas. */
  private static Shard shard(Topology topology, List<Announce> nodes, int k, long epoch) {
    Map<String, Integer> masters = new HashMap<>();
    Map<String, Integer> mastersByZone = new HashMap<>();
    Map<String, Integer> copies = new HashMap<>();
    for (Shard shard : topology.shards()) {
      masters.merge(shard.master(), 1, Integer::sum);
      mastersByZone.merge(shard.masterCopy().zone(), 1, Integer::sum);
      shard.copies().forEach(copy -> copies.merge(copy.node(), 1, Integer::sum));
    }
    Announce home =
        nodes.stream()
            .min(
                Comparator.comparing((Announce node) -> masters.getOrDefault(node.name(), 0))
                    .thenComparing(node -> mastersByZone.getOrDefault(node.zone(), 0))
                    .thenComparing(node -> copies.getOrDefault(node.name(), 0))
                    .thenComparing(Announce::name))
            .orElseThrow();
    CopyLocation copy = InitialPlacement.copyOn(home, k);
    return new Shard(
        "shard-" + k, SlotSet.NONE, epoch, home.name(), home.incarnation(), List.of(copy));
  }

  /** Returns the topology with planned migrations removed and partial copies rolled back. */
  public Topology cancel(Topology topology) {
    List<SlotMove> left = new ArrayList<>();
    for (SlotMove move : topology.moves()) {
      switch (move.phase()) {
        case PLANNED -> {}
        case COPYING -> left.add(move.in(Phase.DROPPING));
        case CLEANING, DROPPING -> left.add(move);
      }
    }
    return topology.with(left);
  }

  // ---- progress of migrations

  /**
   * Removes finished migrations and starts planned ones, but transfers no ownership. Called on
   * every tick; returns the same topology if nothing changes.
   */
  public Topology advance(Topology topology) {
    if (topology.moves().isEmpty()) {
      return withoutEmptyShards(topology);
    }
    KeyCheck check = keyCheck(topology);
    if (check.state() != KeyCheck.State.PASSED) {
      // A sentinel of release 0.10 would start a plan that stays in the topology.
      return check.hasFailed() ? withoutEmptyShards(cancel(topology)) : topology;
    }
    List<SlotMove> moves = new ArrayList<>();
    for (SlotMove move : topology.moves()) {
      if (!isFinished(topology, move)) {
        moves.add(move);
      }
    }
    Set<String> busy = new HashSet<>();
    for (SlotMove move : moves) {
      if (move.phase() != Phase.PLANNED) {
        busy.add(move.from());
        busy.add(move.to());
      }
    }
    for (int i = 0; i < moves.size(); i++) {
      SlotMove move = moves.get(i);
      if (move.phase() == Phase.PLANNED
          && !busy.contains(move.from())
          && !busy.contains(move.to())
          && hasEnoughTargetVoters(topology, move)) {
        moves.set(i, move.in(Phase.COPYING));
        busy.add(move.from());
        busy.add(move.to());
      }
    }
    if (moves.equals(topology.moves())) {
      return topology;
    }
    Topology next = withoutEmptyShards(topology.with(moves));
    return topology.awaitsKeyCheck()
        ? next.withSentinels(next.sentinels().withoutMisplacedKeys())
        : next;
  }

  /** Returns the state of the check that precedes a database's first migration. */
  public KeyCheck keyCheck(Topology topology) {
    List<Shard> shards = topology.shardsToCheck();
    if (shards.isEmpty()) {
      return KeyCheck.PASSED;
    }
    List<String> misplaced = new ArrayList<>();
    List<String> down = new ArrayList<>();
    boolean isComplete = topology.awaitsKeyCheck();
    for (Shard shard : shards) {
      progress(topology, SlotMoveProgress.MISPLACED_KEYS, shard.name())
          .ifPresent(
              it -> misplaced.add(shard.name() + " holds " + it.keys() + " keys of other shards"));
      if (monitor.copy(shard.name(), shard.master()).filter(it -> !it.isDown()).isEmpty()) {
        down.add(shard.master() + " is down, and must check the keys of " + shard.name());
      }
      isComplete =
          isComplete && progress(topology, topology.moves().getFirst(), shard.name()).isPresent();
    }
    if (!misplaced.isEmpty()) {
      return new KeyCheck(
          KeyCheck.State.MISPLACED_KEYS,
          String.join("; ", misplaced) + ". A reshard would delete them, so it is refused");
    }
    List<String> old = withoutKeyCheck(shards);
    if (!old.isEmpty()) {
      return new KeyCheck(
          KeyCheck.State.OLD_RELEASE,
          "the first reshard checks for keys on the wrong shard, which needs release 0.11: upgrade "
              + String.join(", ", old));
    }
    return isComplete
        ? KeyCheck.PASSED
        : new KeyCheck(KeyCheck.State.PENDING, String.join("; ", down));
  }

  /** Names the sentinels, and the masters of these shards, whose release lacks the key check. */
  private List<String> withoutKeyCheck(List<Shard> shards) {
    Predicate<Endpoint> isOld = it -> monitor.releases().isOlderThan(FeatureLevel.RELEASE_0_11, it);
    return Stream.concat(
            shards.stream().filter(it -> isOld.test(it.masterCopy().control())).map(Shard::master),
            monitor.peers().stream()
                .map(PeerObservation::control)
                .filter(isOld)
                .map(control -> "the sentinel at " + control))
        .distinct()
        .toList();
  }

  private boolean isFinished(Topology topology, SlotMove move) {
    return switch (move.phase()) {
      case PLANNED, COPYING -> false;
      case CLEANING ->
          is(topology, move, move.from(), SlotMoveProgress.Stage.CLEAN) && isSaved(topology, move);
      case DROPPING -> is(topology, move, move.to(), SlotMoveProgress.Stage.CLEAN);
    };
  }

  /** Whether the target has persisted the last migrated writes. It reports FOLLOWING until then. */
  private boolean isSaved(Topology topology, SlotMove move) {
    return report(topology, move.to()).isPresent()
        && !is(topology, move, move.to(), SlotMoveProgress.Stage.FOLLOWING);
  }

  /**
   * Whether the target shard has as many members as the source, or the desired number if that is
   * lower, and most of them vote. Slots move only then.
   */
  public boolean hasEnoughTargetVoters(Topology topology, SlotMove move) {
    Shard from = topology.shard(move.from()).orElseThrow();
    Shard to = topology.shard(move.to()).orElseThrow();
    int wanted = Math.min(from.voters().members().size(), monitor.desiredState().replicas() + 1);
    return to.voters().members().size() >= wanted && 2 * to.voters().nodes().size() > wanted;
  }

  /** Removes only trailing empty shards, because a shard's index determines its port. */
  private static Topology withoutEmptyShards(Topology topology) {
    if (topology.isNone() || !topology.shards().getLast().slots().isEmpty()) {
      return topology;
    }
    List<Shard> shards = new ArrayList<>(topology.shards());
    while (shards.size() > 1
        && shards.getLast().slots().isEmpty()
        && topology.moves().stream().noneMatch(m -> m.involvesShard(shards.getLast().name()))) {
      shards.removeLast();
    }
    return shards.size() == topology.shards().size() ? topology : topology.withShards(shards);
  }

  /** Returns the migrations whose target has nearly caught up and can take ownership. */
  public List<SlotMove> ready(Topology topology) {
    return topology.moves().stream()
        .filter(move -> move.phase() == Phase.COPYING)
        .filter(
            move -> isMasterHealthy(topology, move.from()) && isMasterHealthy(topology, move.to()))
        .filter(move -> isNearlyCaughtUp(topology, move))
        .toList();
  }

  private boolean isNearlyCaughtUp(Topology topology, SlotMove move) {
    long written =
        report(topology, move.from()).map(told -> told.progress().appliedOffset()).orElse(0L);
    return progress(topology, move, move.to())
        .filter(told -> told.stage() == SlotMoveProgress.Stage.FOLLOWING)
        .filter(told -> written - told.reachedOffset() <= MAX_BEHIND_BYTES)
        .isPresent();
  }

  private boolean isMasterHealthy(Topology topology, String shard) {
    return report(topology, shard).filter(HealthReport::leaseHeld).isPresent();
  }

  private boolean is(Topology topology, SlotMove move, String shard, SlotMoveProgress.Stage stage) {
    return progress(topology, move, shard).filter(told -> told.stage() == stage).isPresent();
  }

  /** Returns the migration progress that a shard's master has reported. */
  public Optional<SlotMoveProgress> progress(Topology topology, SlotMove move, String shard) {
    return progress(topology, move.since(), shard);
  }

  private Optional<SlotMoveProgress> progress(
      Topology topology, TopologyVersion move, String shard) {
    return report(topology, shard)
        .flatMap(told -> told.moves().stream().filter(m -> m.move().equals(move)).findFirst());
  }

  /** Returns the appointed master's last report in the current epoch, unless it is down. */
  private Optional<HealthReport> report(Topology topology, String name) {
    Shard shard = topology.shard(name).orElseThrow();
    return monitor
        .copy(name, shard.master())
        .filter(seen -> !seen.isDown())
        .flatMap(CopyFailureDetector::report)
        .filter(told -> shard.isMaster(told.node(), told.incarnation()))
        .filter(told -> told.epoch() == shard.epoch());
  }
}
