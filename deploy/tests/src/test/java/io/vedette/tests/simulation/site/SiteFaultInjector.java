package io.vedette.tests.simulation.site;

import io.vedette.protocol.topology.Shard;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.server.SimSentinel;
import io.vedette.tests.simulation.world.FaultScheduler;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.List;

/** Starts faults and their repairs as scheduled events, so that they also hit a round halfway. */
final class SiteFaultInjector {
  private enum Fault {
    KILL_NODE,
    POWER_LOSS,
    KILL_SENTINEL,
    PARTITION,
    HANDOVER,
    RESHARD,
    DESTINATION_DOWN,
    SECOND_JOB,
    BROKEN_CONNECTIONS
  }

  private static final int MAX_START_MS = 1_200;
  private static final int MAX_DURATION_MS = 1_500;
  private static final int OUTAGE_US = 4_000_000;

  private final Scheduler scheduler;
  private final SimNetwork network;
  private final FaultScheduler timing;
  private final boolean hasFiles;
  private int active;

  SiteFaultInjector(SimNetwork network, boolean hasFiles) {
    this.scheduler = network.scheduler();
    this.network = network;
    this.hasFiles = hasFiles;
    this.timing = new FaultScheduler(network);
  }

  boolean isIdle() {
    return active == 0;
  }

  /**
   * Schedules a random fault of a site.
   *
   * @param keepsWrites whether to leave out the faults that may lose acknowledged writes
   */
  void schedule(SimSite site, boolean keepsWrites) {
    List<Fault> choices = new ArrayList<>(List.of(Fault.values()));
    choices.add(Fault.RESHARD);
    if (keepsWrites || !hasFiles) {
      choices.remove(Fault.POWER_LOSS);
    }
    Fault fault = scheduler.pick(choices);
    active++;
    timing.within(
        scheduler.random().nextInt(MAX_START_MS),
        () -> {
          site.log(fault + " begins");
          Runnable repair = begin(fault, site);
          timing.within(
              scheduler.random().nextInt(MAX_DURATION_MS),
              () -> {
                site.log(fault + " ends");
                repair.run();
                active--;
              });
        });
  }

  /** Takes the destination from a site for longer than a forced promotion waits for it. */
  void startOutage(SimSite site) {
    site.log("loses the destination");
    site.setStorageDown(true);
    active++;
    scheduler.after(
        OUTAGE_US,
        () -> {
          site.setStorageDown(false);
          active--;
        });
  }

  /** Returns the repair. */
  private Runnable begin(Fault fault, SimSite site) {
    SimCluster cluster = site.cluster();
    Shard shard = scheduler.pick(cluster.topology().shards());
    SimNode node =
        cluster.node(
            scheduler.random().nextBoolean()
                ? shard.master()
                : scheduler.pick(shard.copies()).node());
    SimSentinel sentinel = scheduler.pick(cluster.sentinels());
    switch (fault) {
      case KILL_NODE -> node.kill();
      case POWER_LOSS -> cluster.processes().forEach(SimProcess::powerOff);
      case KILL_SENTINEL -> sentinel.kill();
      case PARTITION -> {
        return network.partition(node, cluster.processes());
      }
      case HANDOVER -> sentinel.requestFailover(shard.name());
      case RESHARD -> sentinel.requestReshard(scheduler.random().nextInt(1, 5));
      case DESTINATION_DOWN -> {
        site.setStorageDown(true);
        return () -> site.setStorageDown(false);
      }
      case SECOND_JOB -> {
        site.addJob();
        return site::stopOverlappingJobs;
      }
      case BROKEN_CONNECTIONS -> network.reset(_ -> scheduler.random().nextInt(4) == 0);
    }
    return cluster::startAll;
  }
}
