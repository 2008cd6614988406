package io.vedette.tests.simulation;

import io.vedette.tests.simulation.server.SimClusterLayout;
import io.vedette.tests.simulation.world.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The configuration and the sequence of faults that a seed selects.
 *
 * @param policy the value of {@code confirm-writes}
 * @param isExactlyOnce the value of {@code exactly-once}
 * @param appendFsync the value of {@code appendfsync}, or {@code off} for {@code appendonly no}
 */
record Scenario(
    String policy,
    boolean isExactlyOnce,
    String appendFsync,
    int nodes,
    int shards,
    int replicas,
    int maxNetworkLatencyUs,
    int maxDiskLatencyUs,
    List<SimFault> faults) {
  private static final int FAULTS_PER_RUN = 4;
  private static final String OFF = "off";
  private static final List<SimFault> DISK_FAULTS =
      List.of(SimFault.POWER_LOSS, SimFault.HUNG_DISK);

  /**
   * Draws a scenario. The properties {@code sim.faults}, {@code sim.policies} and {@code sim.fsync}
   * restrict it.
   */
  static Scenario draw(Scheduler scheduler) {
    return draw(
        scheduler,
        SimSeeds.choices(
                "sim.faults",
                Stream.of(SimFault.values())
                    .filter(it -> it != SimFault.AIMED)
                    .map(SimFault::name)
                    .toList())
            .stream()
            .map(SimFault::valueOf)
            .toList());
  }

  static Scenario drawAimed(Scheduler scheduler) {
    return draw(scheduler, List.of(SimFault.AIMED));
  }

  private static Scenario draw(Scheduler scheduler, List<SimFault> faults) {
    List<SimFault> mix = new ArrayList<>(faults);
    String policy =
        scheduler.pick(
            SimSeeds.choices(
                "sim.policies", List.of("no", "in-sync", "in-sync", "majority", "majority-disk")));
    boolean needsDisk = policy.equals("majority-disk") || DISK_FAULTS.containsAll(mix);
    String appendFsync =
        needsDisk || scheduler.random().nextInt(4) > 0
            ? scheduler.pick(SimSeeds.choices("sim.fsync", List.of("no", "everysec", "always")))
            : OFF;
    // These faults threaten atomicity most, so they are drawn more often.
    Stream.of(SimFault.LOST_TAIL, SimFault.POWER_LOSS, SimFault.RESHARD, SimFault.RESHARD)
        .filter(List.copyOf(mix)::contains)
        .forEach(mix::add);
    if (appendFsync.equals(OFF)) {
      mix.removeAll(DISK_FAULTS);
    }
    return new Scenario(
        policy,
        scheduler.random().nextInt(4) < (policy.equals("no") ? 2 : 3),
        appendFsync,
        scheduler.pick(List.of(3, 3, 4)),
        scheduler.pick(List.of(2, 2, 3)),
        policy.equals("in-sync") ? scheduler.pick(List.of(1, 2)) : 2,
        scheduler.pick(List.of(200, 1_000, 4_000)),
        scheduler.pick(List.of(500, 3_000, 10_000)),
        Stream.generate(() -> scheduler.pick(mix)).limit(FAULTS_PER_RUN).toList());
  }

  boolean isAimed() {
    return faults.contains(SimFault.AIMED);
  }

  boolean isAppendOnly() {
    return !appendFsync.equals(OFF);
  }

  /** Whether acknowledged writes survive a failover. */
  boolean confirmsWrites() {
    return !policy.equals("no");
  }

  /** Whether acknowledged writes survive a power loss of all nodes. */
  boolean confirmsOnDisk() {
    return policy.equals("majority-disk") || confirmsWrites() && appendFsync.equals("always");
  }

  SimClusterLayout layout() {
    List<String> directives = new ArrayList<>();
    directives.addAll(List.of("confirm-writes", policy));
    directives.addAll(List.of("exactly-once", isExactlyOnce ? "yes" : "no"));
    directives.addAll(List.of("appendonly", isAppendOnly() ? "yes" : "no"));
    directives.addAll(List.of("appendfsync", isAppendOnly() ? appendFsync : "no"));
    directives.addAll(List.of("protected-mode", "no"));
    // Both features start actors, which the simulation does not have.
    directives.addAll(List.of("save", "", "lost-writes-max-bytes", "0"));
    return new SimClusterLayout(nodes, shards, replicas, directives, maxDiskLatencyUs);
  }

  /** Whether a fault checks keys that no transaction locks, so that such keys must exist. */
  boolean probesUnrelatedKeys() {
    return faults.contains(SimFault.PAUSED_SHARD) || faults.contains(SimFault.FROZEN_PROXY);
  }
}
