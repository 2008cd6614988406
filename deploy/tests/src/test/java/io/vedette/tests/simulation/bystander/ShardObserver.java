package io.vedette.tests.simulation.bystander;

import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.Topology;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.server.SimProxy;
import io.vedette.tests.simulation.world.SimNetwork;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Records when the shard of a key last had each {@link Impairment}. It inspects the simulated
 * machines instead of a list of faults, so it works with any injector and with overlapping faults.
 */
final class ShardObserver {
  private final SimCluster cluster;
  private final SimProxy proxy;
  private final SimNetwork network;
  private final byte[] key;
  private final Map<Impairment, Long> lastSeenMs = new EnumMap<>(Impairment.class);
  private Shard shard;

  /**
   * When the master was last without a lease or in a new epoch, or has since been unable to
   * confirm.
   */
  private long unconfirmedAtMs = Long.MIN_VALUE;

  ShardObserver(SimCluster cluster, SimProxy proxy, String key) {
    this.cluster = cluster;
    this.proxy = proxy;
    network = proxy.network();
    this.key = key.getBytes(StandardCharsets.US_ASCII);
    shard = shardIn(cluster.newestTopologyEver());
  }

  private Shard shardIn(Topology topology) {
    return topology.shardOfSlot(topology.placement().slotOf(key)).orElseThrow();
  }

  Shard shard() {
    return shard;
  }

  /** Returns the impairments that the shard has had at or after this time. */
  Set<Impairment> since(long sinceMs) {
    Set<Impairment> found = EnumSet.noneOf(Impairment.class);
    lastSeenMs.forEach((impairment, atMs) -> {
      if (atMs >= sinceMs) {
        found.add(impairment);
      }
    });
    return found;
  }

  void observe() {
    Topology topology = cluster.newestTopologyEver();
    Shard previous = shard;
    shard = shardIn(topology);
    SimNode master = cluster.node(shard.master());
    if (shard.epoch() != previous.epoch()
        || topology.site().role() != SiteRole.PRIMARY
        || !master.holdsLease(shard)
        || !proxy.knowsMasterOf(shard)) {
      record(Impairment.NO_MASTER);
      unconfirmedAtMs = network.scheduler().nowMs();
    } else if (master.hasWholeShardLock(shard)) {
      record(Impairment.WHOLE_SHARD_LOCK);
    }
    record(Impairment.NO_MASTER, network.lastImpairedMs(proxy, master));
    record(Impairment.CONNECTION_RESET, network.lastResetMs(proxy, master));
    record(Impairment.MASTER_DISK, master.lastDiskFaultMs());
    for (SlotMove move : topology.moves()) {
      if (move.from().equals(shard.name()) || move.to().equals(shard.name())) {
        record(Impairment.SLOT_MIGRATION);
      }
    }
    observeReplicas(master);
    observeFirstConfirmation();
  }

  private void observeFirstConfirmation() {
    long blockedAtMs =
        Math.max(
            lastSeenMs.getOrDefault(Impairment.NO_QUORUM, 0L),
            lastSeenMs.get(Impairment.MASTER_DISK));
    if (blockedAtMs > unconfirmedAtMs
        && network.scheduler().nowMs() <= unconfirmedAtMs + Bystanders.RECOVERY_MS) {
      unconfirmedAtMs = blockedAtMs;
      record(Impairment.UNCONFIRMED_MASTER, blockedAtMs);
    }
  }

  private void observeReplicas(SimNode master) {
    List<Long> votersImpairedMs = new ArrayList<>();
    List<Long> membersImpairedMs = new ArrayList<>();
    for (CopyLocation copy : shard.copies()) {
      SimNode node = cluster.node(copy.node());
      if (node.disk().isLimited()) {
        record(Impairment.FULL_DISK);
      }
      if (node != master) {
        long impairedMs = lastImpairedMs(master, node);
        record(Impairment.REPLICA, impairedMs);
        if (shard.voters().contains(copy.node())) {
          votersImpairedMs.add(impairedMs);
        }
        if (shard.voters().isMember(copy.node())) {
          membersImpairedMs.add(impairedMs);
        }
      }
    }
    // During a change of the voters, a write needs two majorities, and so possibly every replica.

    if (shard.voters().isChanging()) {
      record(Impairment.NO_QUORUM, lastSeenMs.getOrDefault(Impairment.REPLICA, 0L));
    }
    recordMajority(votersImpairedMs);
    if (cluster.layout().directives().stream().anyMatch(it -> it.startsWith("majority"))) {
      // These policies also count the copies that are out of sync.
      recordMajority(membersImpairedMs);
    }
  }

  private void recordMajority(List<Long> replicasImpairedMs) {
    if (!replicasImpairedMs.isEmpty()) {
      Collections.sort(replicasImpairedMs);
      record(Impairment.NO_QUORUM, replicasImpairedMs.get((replicasImpairedMs.size() - 1) / 2));
    }
  }

  private long lastImpairedMs(SimNode master, SimNode replica) {
    if (!cluster.isInSync(shard, replica)) {
      return network.scheduler().nowMs();
    }
    long linkMs =
        Math.max(network.lastImpairedMs(master, replica), network.lastResetMs(master, replica));
    return Math.max(linkMs, replica.lastDiskFaultMs());
  }

  void record(Impairment impairment) {
    record(impairment, network.scheduler().nowMs());
  }

  private void record(Impairment impairment, long atMs) {
    lastSeenMs.merge(impairment, atMs, Math::max);
  }
}
