package io.vedette.tests.simulation.invariant;

import io.vedette.control.message.Fence;
import io.vedette.control.message.ReplicationProgress;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.protocol.topology.Retention;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.tests.simulation.server.CopyInspector;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.world.ProtocolEvent;
import io.vedette.tests.simulation.world.SimProcess;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Finds the elections in which a cache has stopped waiting for the copy with its newest data. Only
 * they may leave part of a transaction, and only of one that had started and used that shard.
 */
public final class CacheElections {
  private record Loss(SlotSet slots, long atUs) {}

  private final SimCluster cluster;
  private final List<Loss> losses = new ArrayList<>();
  private final Map<String, Long> epochs = new HashMap<>();

  /** The slots that each shard has ever had, because a commit record outlives a slot migration. */
  private final Map<String, SlotSet> slots = new HashMap<>();

  /** For each shard and epoch, when its first fence was sent. */
  private final Map<List<Object>, Long> fencedAtMs = new HashMap<>();

  private Topology topology = Topology.none();

  public CacheElections(SimCluster cluster) {
    this.cluster = cluster;
  }

  /** Call this before the cluster starts. */
  public void start() {
    cluster.network().observe(this::onEvent);
  }

  /** Returns whether such an election may have lost part of a transaction on these keys. */
  public boolean mayHaveTorn(Collection<String> keys, long startUs) {
    return keys.stream()
        .map(key -> topology.placement().slotOf(key.getBytes(StandardCharsets.US_ASCII)))
        .anyMatch(
            slot -> losses.stream().anyMatch(it -> startUs <= it.atUs && it.slots.contains(slot)));
  }

  private void onEvent(ProtocolEvent event) {
    if (event.message() instanceof Fence fence) {
      fencedAtMs.putIfAbsent(
          List.of(fence.shard(), fence.epoch()), event.sender().scheduler().nowMs());
    } else if (event.message() instanceof TopologyUpdate update
        && update.topology().version().isNewerThan(topology.version())) {
      topology = update.topology();
      for (Shard shard : topology.shards()) {
        slots.merge(shard.name(), shard.slots(), SlotSet::with);
        if (!Objects.equals(epochs.put(shard.name(), shard.epoch()), shard.epoch())
            && hasTimedOut(shard, event.sender())) {
          losses.add(new Loss(slots.get(shard.name()), event.sender().scheduler().nowUs()));
        }
      }
    }
  }

  /**
   * Recognizes the verdict {@code TIMED_OUT}. Every verdict without half of the trusted voters
   * resets the replicas' processes, but only this one passes over a running copy with newer data.
   */
  private boolean hasTimedOut(Shard shard, SimProcess leader) {
    if (shard.retention() != Retention.CACHE
        || !shard.voters().equals(shard.withUntrustedReplicas().voters())) {
      return false;
    }
    long sinceMs = fencedAtMs.getOrDefault(List.of(shard.name(), shard.epoch()), Long.MAX_VALUE);
    ShardCopies copies = ShardCopies.of(cluster, topology);
    ReplicationProgress elected =
        copies
            .of(shard.name())
            .filter(copies::isAppointed)
            .map(CopyInspector::progress)
            .findAny()
            .orElse(ReplicationProgress.EMPTY);
    return copies
        .of(shard.name())
        .filter(copy -> cluster.network().lastImpairedMs(leader, copy.node()) >= sinceMs)
        .anyMatch(copy -> copy.progress().isAheadOf(elected));
  }
}
