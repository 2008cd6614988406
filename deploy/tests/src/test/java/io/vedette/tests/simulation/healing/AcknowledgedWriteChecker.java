package io.vedette.tests.simulation.healing;

import io.vedette.protocol.topology.Shard;
import io.vedette.tests.simulation.recovery.NumberedWrites;
import io.vedette.tests.simulation.recovery.WriteLocator;
import io.vedette.tests.simulation.recovery.WriteLocator.Holder;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Checks that the master of one shard has every acknowledged write.
 *
 * <p>A write may be missing only if a crash or power failure took it from a copy that had not
 * synced it. In addition, the topology must report a loss, unless no voter still had the write and
 * all of them ran during the election. Under {@code majority-disk}, no write may be missing.
 */
final class AcknowledgedWriteChecker {
  /** A voter that ran this shortly before a new master was committed may have answered. */
  private static final long MAX_ELECTION_MS = 3_000;

  private static final int MAX_NUMBERS_SHOWN = 8;

  private final HealingScenario scenario;
  private final SimCluster cluster;
  private final Scheduler scheduler;
  private final NumberedWrites writes;
  private final WriteLocator locator;
  private final Map<String, Long> lastRunningMs = new HashMap<>();
  private final BitSet lostByAnyCopy = new BitSet();
  private final BitSet lostByAllVoters = new BitSet();
  private final BitSet exempt = new BitSet();
  private Shard shard;

  AcknowledgedWriteChecker(
      HealingScenario scenario,
      SimCluster cluster,
      Scheduler scheduler,
      NumberedWrites writes,
      Shard shard) {
    this.scenario = scenario;
    this.cluster = cluster;
    this.scheduler = scheduler;
    this.writes = writes;
    this.locator = new WriteLocator(cluster, writes.keys());
    this.shard = shard;
  }

  /** Call this before a crash or power failure, and run the returned action after it. */
  Runnable beforeUncleanStop(List<? extends SimProcess> victims) {
    Map<Holder, BitSet> held = new HashMap<>();
    for (Holder copy : locator.copiesOf(shard)) {
      if (victims.contains(copy.node()) && !scenario.confirmsOnDisk()) {
        held.put(copy, locator.inFiles(copy));
        held.get(copy).or(locator.inMemory(copy));
      }
    }
    return () -> held.forEach(this::recordUnsynced);
  }

  private void recordUnsynced(Holder copy, BitSet held) {
    held.andNot(locator.inFiles(copy));
    lostByAnyCopy.or(held);
    List<Holder> voters =
        locator.copiesOf(shard).stream()
            .filter(it -> shard.voters().contains(it.node().host()))
            .toList();
    lostByAllVoters.or(locator.missingFrom(voters, held));
  }

  /** Follows the committed topology, and checks each new master. */
  void observe(Shard current) {
    for (SimNode node : cluster.nodes()) {
      if (node.isAlive()) {
        lastRunningMs.put(node.host(), scheduler.nowMs());
      }
    }
    Shard previous = shard;
    shard = current;
    if (!current.dataLoss().equals(previous.dataLoss())) {
      exempt.or(lostByAnyCopy);
    }
    if (current.epoch() != previous.epoch()) {
      if (previous.voters().nodes().stream().allMatch(this::hasRunRecently)) {
        exempt.or(lostByAllVoters);
      }
      check();
    }
  }

  private boolean hasRunRecently(String node) {
    return scheduler.nowMs() - lastRunningMs.getOrDefault(node, 0L) < MAX_ELECTION_MS;
  }

  /** Checks the appointed master, if its process still runs. */
  void check() {
    SimNode master = cluster.node(shard.master());
    if (!shard.isMaster(master.host(), master.incarnation())) {
      return;
    }
    BitSet missing = writes.acknowledged(shard.name());
    missing.andNot(locator.inMemory(new Holder(master, shard.name())));
    missing.andNot(exempt);
    if (!missing.isEmpty()) {
      throw new AssertionError(
          String.format(
              Locale.ROOT,
              "LOST_WRITE: the master of %s, %s, lacks %d acknowledged writes, starting with %s; %s",
              shard.name(),
              master.host(),
              missing.cardinality(),
              missing.stream().limit(MAX_NUMBERS_SHOWN).boxed().toList(),
              shard.dataLoss().isEmpty() ? "no loss is reported" : shard.dataLoss()));
    }
  }
}
