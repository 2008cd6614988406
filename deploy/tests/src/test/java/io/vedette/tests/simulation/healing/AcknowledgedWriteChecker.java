package io.vedette.tests.simulation.healing;

import io.vedette.protocol.topology.Shard;
import io.vedette.tests.simulation.recovery.NumberedWrites;
import io.vedette.tests.simulation.recovery.WriteLocator;
import io.vedette.tests.simulation.recovery.WriteLocator.Holder;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Checks that the master of one shard has every acknowledged write.
 *
 * <p>A write may be missing only if a power failure took it from a copy that had not synced it, and
 * the topology reports a loss. No crash of processes may lose one. Under {@code majority-disk} or
 * {@code appendfsync always}, no write may be missing.
 */
final class AcknowledgedWriteChecker {
  private static final int MAX_NUMBERS_SHOWN = 8;

  private final HealingScenario scenario;
  private final SimCluster cluster;
  private final NumberedWrites writes;
  private final WriteLocator locator;
  private final BitSet lostByAnyCopy = new BitSet();
  private final BitSet exempt = new BitSet();
  private Shard shard;

  AcknowledgedWriteChecker(
      HealingScenario scenario, SimCluster cluster, NumberedWrites writes, Shard shard) {
    this.scenario = scenario;
    this.cluster = cluster;
    this.writes = writes;
    this.locator = new WriteLocator(cluster, writes.keys());
    this.shard = shard;
  }

  /** Call this before a power failure, and run the returned action after it. */
  Runnable beforePowerFailure(List<? extends SimProcess> victims) {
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
  }

  /** Follows the committed topology, and checks each new master. */
  void observe(Shard current) {
    Shard previous = shard;
    shard = current;
    if (!current.dataLoss().equals(previous.dataLoss())) {
      exempt.or(lostByAnyCopy);
    }
    if (current.epoch() != previous.epoch()) {
      check();
    }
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
