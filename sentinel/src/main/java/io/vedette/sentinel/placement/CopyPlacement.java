package io.vedette.sentinel.placement;

import io.vedette.control.message.Announce;
import io.vedette.control.message.HealthReport;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.monitor.CopyFailureDetector;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.Members.Member;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Computes the next step toward the desired placement of shard copies. It adds missing copies,
 * moves copies off leaving or lost nodes, and rebalances copies over zones and nodes. {@link
 * CopySpread} chooses the nodes.
 *
 * <p>Copies move one at a time, and each step waits until all other copies have their data. A shard
 * gains the new copy before it loses the old one, so it never has too few. A copy without data does
 * not count in a failover, so adding it cannot cause lost writes.
 */
public final class CopyPlacement {
  /** What is to be done next. */
  public sealed interface Step {
    /** Of the shard that it concerns. */
    String shard();
  }

  /** The shard gets one more copy. */
  public record Add(String shard, CopyLocation copy) implements Step {}

  /** The shard's master is to go to another node first. */
  public record HandOver(String shard, String successor) implements Step {}

  /** The shard is to lose this replica. */
  public record Drop(String shard, CopyLocation copy) implements Step {}

  /** After a copy could not be dropped. */
  private static final int PAUSE_MS = 5_000;

  private final SentinelConfig config;
  private final HealthMonitor monitor;

  /** How long after a rebalance request new nodes may receive copies without the usual delay. */
  private static final int ASKED_MS = 60_000;

  private long pausedUntilMs = Long.MIN_VALUE;

  /** Which nodes there were at the last look, and since when they and all copies have been well. */
  private List<String> known = List.of();

  private long stableSinceMs = Long.MIN_VALUE;

  /** Copies go on to spread once they have begun. */
  private boolean isSpreading;

  private long askedUntilMs = Long.MIN_VALUE;

  public CopyPlacement(SentinelConfig config, HealthMonitor monitor) {
    this.config = config;
    this.monitor = monitor;
  }

  /** A copy could not be dropped: others are not ready for it, and need some time. */
  public void onRemovalFailed(long nowMs) {
    pausedUntilMs = nowMs + PAUSE_MS;
  }

  /** Copies are to spread over nodes that have joined, without a wait. */
  public void spread(long nowMs) {
    askedUntilMs = nowMs + ASKED_MS;
  }

  /** The next step; empty if copies are where they should be, or some have not all data yet. */
  public Optional<Step> next(Topology topology, long nowMs) {
    return new Look(topology, nowMs).next();
  }

  /**
   * Why a node can't be rid of its copies; empty if it can.
   *
   * @param name of the node
   */
  public Optional<String> rejectionReason(Topology topology, String name, long nowMs) {
    Look look = new Look(topology, nowMs);
    for (Shard shard : topology.shardsOn(name)) {
      long others =
          shard.copies().stream()
              .filter(copy -> !copy.node().equals(name) && look.stays(copy, shard))
              .count();
      Predicate<Announce> isAnother = node -> !node.name().equals(name);
      if (others < look.wanted && look.home(shard, isAnother).isEmpty()) {
        return Optional.of(
            "ERR removing "
                + name
                + " would leave too few nodes for "
                + monitor.desiredState().replicas()
                + " replicas per shard: add a node first, or run CONFIG SET replicas "
                + (others - 1));
      }
    }
    return Optional.empty();
  }

  /** Things as they are at one moment. */
  private final class Look {
    private final Topology topology;
    private final long nowMs;
    private final int wanted = monitor.desiredState().replicas() + 1;
    private final List<Announce> nodes;
    private final CopySpread spread;

    Look(Topology topology, long nowMs) {
      this.topology = topology;
      this.nowMs = nowMs;
      this.nodes =
          monitor.members().nodes().stream()
              .filter(node -> node.isFresh(nowMs))
              .map(Member::announce)
              .filter(node -> !monitor.isLeaving(node.name()))
              .toList();
      this.spread = new CopySpread(topology, doAllSentinelsKnowZones());
    }

    /** A sentinel of an earlier release would undo the moves that spread copies over zones. */
    private boolean doAllSentinelsKnowZones() {
      return monitor.peers().stream()
          .filter(peer -> peer.isFresh(nowMs))
          .flatMap(peer -> peer.last().stream())
          .allMatch(heartbeat -> heartbeat.zone().isPresent());
    }

    /** Returns whether a node reports a zone that the leader has yet to record in the topology. */
    private boolean isZoneChangePending() {
      return topology.copies().stream()
          .anyMatch(
              copy ->
                  monitor
                      .members()
                      .node(copy.node())
                      .filter(
                          node ->
                              node.isFresh(nowMs) && !node.announce().zone().equals(copy.zone()))
                      .isPresent());
    }

    Optional<Step> next() {
      List<String> names = nodes.stream().map(Announce::name).toList();
      boolean isSettled = isSettled();
      if (!isSettled || !names.equals(known)) {
        known = names;
        stableSinceMs = nowMs;
      }
      if (!isSettled) {
        return useless();
      }
      if (isZoneChangePending()) {
        return Optional.empty();
      }
      return lacking().or(this::leaving).or(this::surplus).or(this::spreading);
    }

    /**
     * One copy too many, which does not come to have data: its node has gone, or no port for it.
     */
    private Optional<Step> useless() {
      for (Shard shard : topology.shards()) {
        if (staying(shard) > wanted) {
          Optional<CopyLocation> copy =
              shard.replicas().stream()
                  .filter(
                      replica ->
                          monitor
                              .copy(shard.name(), replica.node())
                              .filter(CopyFailureDetector::isDown)
                              .isPresent())
                  .findFirst();
          if (copy.isPresent()) {
            return drop(shard, copy.get());
          }
        }
      }
      return Optional.empty();
    }

    /** Waits for a period of stability, so that a short-lived node receives no copies. */
    private Optional<Step> spreading() {
      boolean isDue = nowMs - stableSinceMs >= config.spreadAfterMs();
      Optional<Step> step =
          isDue || isSpreading || nowMs < askedUntilMs ? uneven() : Optional.empty();
      isSpreading = step.isPresent();
      return step;
    }

    /** A copy of a node that does not leave, and is not lost. */
    private boolean stays(CopyLocation copy, Shard shard) {
      return !isAskedToLeave(copy.node()) && !isLost(copy, shard);
    }

    /** Who only ends for a moment keeps its copies. */
    private boolean isAskedToLeave(String node) {
      return monitor.desiredState().leaving().incarnations().containsKey(node)
          && monitor.isLeaving(node);
    }

    private boolean isLost(CopyLocation copy, Shard shard) {
      return config.replaceAfterMs() > 0
          && monitor
              .copy(shard.name(), copy.node())
              .filter(
                  seen -> seen.isDown() && nowMs - seen.downSinceMs() >= config.replaceAfterMs())
              .isPresent();
    }

    private long staying(Shard shard) {
      return shard.copies().stream().filter(copy -> stays(copy, shard)).count();
    }

    private boolean isSettled() {
      return topology.shards().stream()
          .allMatch(
              shard ->
                  shard.copies().stream()
                      .allMatch(copy -> !stays(copy, shard) || hasData(copy, shard)));
    }

    private boolean hasData(CopyLocation copy, Shard shard) {
      return monitor
          .copy(shard.name(), copy.node())
          .filter(seen -> !seen.isDown())
          .flatMap(CopyFailureDetector::report)
          .filter(told -> hasData(told, shard))
          .isPresent();
    }

    private static boolean hasData(HealthReport told, Shard shard) {
      return told.progress().intact() && told.progress().dataEpoch() == shard.epoch();
    }

    private Optional<Step> lacking() {
      for (Shard shard : topology.shards()) {
        if (staying(shard) < wanted) {
          Optional<CopyLocation> home = home(shard, _ -> true);
          if (home.isPresent()) {
            return Optional.of(new Add(shard.name(), home.get()));
          }
        }
      }
      return Optional.empty();
    }

    /** Prefers members, but redundancy does not wait for a node to become a member. */
    private Optional<CopyLocation> home(Shard shard, Predicate<Announce> isAllowed) {
      return spread.missing(
          shard,
          shard.copies().stream().filter(copy -> stays(copy, shard)).toList(),
          nodes.stream().filter(isAllowed).toList(),
          node -> monitor.members().isAdmitted(node, nowMs));
    }

    /** Copies go only from shards that have enough others. */
    private Optional<Step> leaving() {
      for (Shard shard : topology.shards()) {
        if (staying(shard) < wanted) {
          continue;
        }
        if (!stays(shard.masterCopy(), shard)) {
          if (hasData(shard.masterCopy(), shard)) {
            return successor(shard).map(node -> new HandOver(shard.name(), node));
          }
          continue;
        }
        Optional<CopyLocation> gone =
            shard.replicas().stream().filter(copy -> !stays(copy, shard)).findFirst();
        if (gone.isPresent()) {
          return drop(shard, gone.get());
        }
      }
      return Optional.empty();
    }

    /** Where the fewest masters are. */
    private Optional<String> successor(Shard shard) {
      ToLongFunction<String> masters =
          node -> topology.shards().stream().filter(s -> s.master().equals(node)).count();
      return shard.replicas().stream()
          .filter(copy -> stays(copy, shard) && mayBeMaster(copy, shard))
          .map(CopyLocation::node)
          .min(Comparator.comparingLong(masters).thenComparing(Comparator.naturalOrder()));
    }

    private boolean mayBeMaster(CopyLocation copy, Shard shard) {
      return monitor
          .copy(shard.name(), copy.node())
          .flatMap(CopyFailureDetector::report)
          .filter(told -> told.linkUp() && told.priority() != 0)
          .isPresent();
    }

    private Optional<Step> drop(Shard shard, CopyLocation copy) {
      return nowMs >= pausedUntilMs ? Optional.of(new Drop(shard.name(), copy)) : Optional.empty();
    }

    private Optional<Step> surplus() {
      for (Shard shard : topology.shards()) {
        if (staying(shard) > wanted) {
          return spread.surplus(shard).flatMap(copy -> drop(shard, copy));
        }
      }
      return Optional.empty();
    }

    /**
     * Adds a copy in a better place; {@link #surplus} then drops the old copy. Does nothing while
     * slots migrate or rebalancing is off.
     */
    private Optional<Step> uneven() {
      if (config.spreadAfterMs() == 0 || !topology.moves().isEmpty() || nowMs < pausedUntilMs) {
        return Optional.empty();
      }
      List<Announce> targets =
          nodes.stream()
              .filter(node -> node.trouble().isEmpty())
              .filter(node -> monitor.members().isAdmitted(node.name(), nowMs))
              .toList();
      return spread.nextMove(targets).map(move -> new Add(move.shard().name(), move.to()));
    }
  }
}
