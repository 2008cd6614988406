package io.vedette.sentinel.placement;

import io.vedette.control.message.Announce;
import io.vedette.control.message.HealthReport;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.config.AgreedSetting;
import io.vedette.sentinel.monitor.HealthMonitor;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Computes the next steps toward the desired placement of shard copies. It adds missing copies,
 * moves copies off leaving or lost nodes, and rebalances copies over zones and nodes. {@link
 * CopySpread} chooses the nodes.
 *
 * <p>A new copy starts as a learner, and only one at a time receives its data. When it has caught
 * up, {@link VoterChanges} makes it a voter in place of the old copy.
 */
public final class CopyPlacement {

  /**
   * @param shards the shards that change, by name
   * @param causes why their copies change, by shard and node
   */
  public record Plan(
      Map<String, Shard> shards,
      Map<String, Map<String, String>> causes,
      Optional<HandOver> handover) {}

  /** A master that must move before its copy can be removed. */
  public record HandOver(String shard, CopyLocation successor) {}

  /** How long after a rebalance request new nodes may receive copies without the usual delay. */
  private static final int REBALANCE_WINDOW_MS = 60_000;

  private final HealthMonitor monitor;

  /** The nodes at the last evaluation, and since when they and all copies have been healthy. */
  private List<String> known = List.of();

  private long stableSinceMs = Long.MIN_VALUE;

  /** Whether rebalancing has begun, after which it continues without a further delay. */
  private boolean isSpreading;

  private long rebalanceRequestedUntilMs = Long.MIN_VALUE;

  public CopyPlacement(HealthMonitor monitor) {

    this.monitor = monitor;
  }

  /** Rebalances copies onto the nodes that have joined, without a delay. */
  public void spread(long nowMs) {
    rebalanceRequestedUntilMs = nowMs + REBALANCE_WINDOW_MS;
  }

  /**
   * @param forgotten nodes whose copies are removed even if nothing replaces them
   */
  public Plan next(Topology topology, Set<String> forgotten, long nowMs) {
    return new Evaluation(topology, nowMs).next(forgotten);
  }

  /** Returns why a node's copies cannot be moved away; empty if they can. */
  public Optional<Refusal> refusal(Topology topology, String name, long nowMs) {
    Evaluation current = new Evaluation(topology, nowMs);
    for (Shard shard : topology.shardsOn(name)) {
      long others =
          current.copies.staying(shard).stream().filter(it -> !it.node().equals(name)).count();
      if (others < current.copies.wanted()
          && current.home(shard, node -> !node.name().equals(name)).isEmpty()) {
        return Optional.of(
            Refusal.error(
                "removing "
                    + name
                    + " would leave too few nodes for "
                    + monitor.desiredState().replicas()
                    + " replicas per shard: add a node first, or run CONFIG SET replicas "
                    + (others - 1)));
      }
    }
    return Optional.empty();
  }

  /** The placement as of one moment. */
  private final class Evaluation {
    private final Topology topology;
    private final long nowMs;
    private final CopyStates copies;
    private final List<Announce> nodes;
    private final CopySpread spread;

    Evaluation(Topology topology, long nowMs) {
      this.topology = topology;
      this.nowMs = nowMs;
      this.copies = new CopyStates(monitor, nowMs);
      this.nodes =
          monitor.members().availableNodes(nowMs).stream()
              .filter(node -> !monitor.isLeaving(node.name()))
              .toList();
      this.spread = new CopySpread(topology);
    }

    Plan next(Set<String> forgotten) {
      Map<String, Shard> changed = changeVoters(forgotten);
      List<String> names = nodes.stream().map(Announce::name).toList();
      boolean isSettled = changed.isEmpty() && isSettled();
      if (!isSettled || !names.equals(known)) {
        known = names;
        stableSinceMs = nowMs;
      }
      if (topology.shards().stream().noneMatch(copies::hasSyncingCopy) && !isZoneChangePending()) {
        lacking(changed.keySet())
            .or(() -> isSettled ? spreading() : Optional.empty())
            .ifPresent(shard -> changed.put(shard.name(), shard));
      }
      topology.shards().stream()
          .filter(shard -> copies.isDown(shard, shard.master()))
          .flatMap(shard -> withReturningCopy(shard).stream())
          .forEach(shard -> changed.putIfAbsent(shard.name(), shard));
      return new Plan(changed, explain(changed, forgotten), handover(changed.keySet()));
    }

    private Map<String, Map<String, String>> explain(
        Map<String, Shard> changed, Set<String> forgotten) {
      PlacementCauses causes = new PlacementCauses(copies, forgotten);
      Map<String, Map<String, String>> byShard = new HashMap<>();
      changed.forEach(
          (name, next) -> byShard.put(name, causes.of(topology.shard(name).orElseThrow(), next)));
      return byShard;
    }

    /**
     * Starts at most one removal, because each changes the copy counts that the next depends on.
     */
    private Map<String, Shard> changeVoters(Set<String> forgotten) {
      VoterChanges changes = new VoterChanges(copies, spread, forgotten);
      Map<String, Shard> changed = new HashMap<>();
      boolean hasRemoval = false;
      for (Shard shard : topology.shards()) {
        Shard next = changes.next(shard, topology.version());
        boolean isRemoval = next.voters().hasRemoval();
        if (next != shard && !(isRemoval && hasRemoval)) {
          changed.put(shard.name(), next);
          hasRemoval |= isRemoval;
        }
      }
      return changed;
    }

    private boolean isSettled() {
      return topology.shards().stream()
          .allMatch(shard ->
              shard.isSettled()
                  && copies.staying(shard).stream()
                      .allMatch(it -> copies.hasData(shard, it.node())));
    }

    /** Returns whether a node reports a zone that the leader has yet to record in the topology. */
    private boolean isZoneChangePending() {
      return topology.copies().stream()
          .anyMatch(copy ->
              monitor
                  .members()
                  .node(copy.node())
                  .filter(
                      node -> node.isFresh(nowMs) && !monitor.members().isForeign(node.announce()))
                  .filter(node -> !node.announce().zone().equals(copy.zone()))
                  .isPresent());
    }

    /** Returns the shards that have a master and no change of their voters. */
    private Stream<Shard> steadyShards(Set<String> changing) {
      return topology.shards().stream()
          .filter(shard -> !changing.contains(shard.name()) && !shard.voters().isChanging())
          .filter(shard -> copies.hasData(shard, shard.master()));
    }

    private Optional<Shard> lacking(Set<String> changing) {
      return steadyShards(changing)
          .filter(shard -> copies.staying(shard).size() < copies.wanted())
          .flatMap(shard -> home(shard, _ -> true).map(shard::withCopy).stream())
          .findFirst();
    }

    /**
     * Adds a learner to a shard that has lost its master and has too few copies. The chosen node
     * may still have the files of a copy that the operator gave up, and an election sees those
     * files only if the node hosts a copy again.
     */
    private Optional<Shard> withReturningCopy(Shard shard) {
      return shard.copies().size() < copies.wanted() && !shard.slots().isEmpty()
          ? home(shard, _ -> true).map(shard::withCopy)
          : Optional.empty();
    }

    /**
     * Chooses the node for a missing copy. Nodes that have joined the membership are preferred, but
     * restoring redundancy does not wait for that.
     */
    private Optional<CopyLocation> home(Shard shard, Predicate<Announce> isAllowed) {
      return spread.missing(
          shard,
          copies.staying(shard),
          nodes.stream().filter(isAllowed).toList(),
          node -> monitor.members().isAdmitted(node, nowMs));
    }

    /**
     * Plans the handover of a master whose node is leaving, once its shard has enough other voters.
     */
    private Optional<HandOver> handover(Set<String> changing) {
      return steadyShards(changing)
          .filter(shard -> !copies.isStaying(shard, shard.master()))
          .filter(shard -> shard.voters().members().size() == shard.copies().size())
          .filter(shard -> copies.staying(shard).size() >= copies.wanted())
          .flatMap(shard -> successor(shard).map(node -> new HandOver(shard.name(), node)).stream())
          .findFirst();
    }

    /** Chooses the eligible node with the fewest masters. Its disk must work. */
    private Optional<CopyLocation> successor(Shard shard) {
      ToLongFunction<String> masters =
          node -> topology.shards().stream().filter(s -> s.master().equals(node)).count();
      return copies.staying(shard).stream()
          .filter(copy -> shard.voters().contains(copy.node()))
          .flatMap(copy -> monitor.liveReport(shard, copy.node()).stream())
          .filter(it -> it.linkUp() && it.priority() != 0 && it.progress().isSyncedWith(shard))
          .filter(it -> it.condition().disk().isWorking())
          .map(HealthReport::node)
          .min(Comparator.comparingLong(masters).thenComparing(Comparator.naturalOrder()))
          .flatMap(shard::copy);
    }

    /**
     * Returns the next step of rebalancing. It waits for a period of stability, so that a
     * short-lived node receives no copies.
     */
    private Optional<Shard> spreading() {
      boolean isDue = nowMs - stableSinceMs >= spreadAfterMs();
      Optional<Shard> step =
          isDue || isSpreading || nowMs < rebalanceRequestedUntilMs ? uneven() : Optional.empty();
      isSpreading = step.isPresent();
      return step;
    }

    /**
     * Adds a copy on a node that improves the balance. Does nothing while slots migrate or
     * rebalancing is off.
     */
    private Optional<Shard> uneven() {
      if (spreadAfterMs() == 0 || !topology.moves().isEmpty()) {
        return Optional.empty();
      }
      List<Announce> targets =
          nodes.stream()
              .filter(node -> node.problem().isEmpty())
              .filter(node -> monitor.members().isAdmitted(node.name(), nowMs))
              .toList();
      return spread.nextMove(targets).map(move -> move.shard().withCopy(move.to()));
    }
  }

  private int spreadAfterMs() {
    return monitor.desiredState().get(AgreedSetting.SPREAD_AFTER_MS);
  }
}
