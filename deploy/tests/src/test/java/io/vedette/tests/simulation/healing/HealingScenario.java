package io.vedette.tests.simulation.healing;

import io.vedette.tests.simulation.SimSeeds;
import io.vedette.tests.simulation.server.SimClusterLayout;
import io.vedette.tests.simulation.server.SimSentinelSettings;
import io.vedette.tests.simulation.world.Scheduler;
import java.util.ArrayList;
import java.util.List;

/**
 * The configuration of a cluster with an AOF, in which every node hosts a copy of every shard.
 *
 * @param policy the value of {@code confirm-writes}
 * @param appendFsync the value of {@code appendfsync}
 */
record HealingScenario(String policy, int copies, int shards, String appendFsync) {
  private static final int MAX_DISK_LATENCY_US = 5_000;

  HealingScenario(String policy, int copies, int shards) {
    this(policy, copies, shards, "everysec");
  }

  /** One shard with the default policy. */
  static HealingScenario inSync(int copies) {
    return new HealingScenario("in-sync", copies, 1);
  }

  /**
   * Draws a configuration. The properties {@code sim.policies} and {@code sim.fsync} restrict it.
   */
  static HealingScenario draw(Scheduler scheduler) {
    List<String> policies =
        List.of("in-sync", "in-sync", "in-sync", "in-sync", "majority", "majority-disk");
    return new HealingScenario(
        scheduler.pick(SimSeeds.choices("sim.policies", policies)),
        scheduler.pick(List.of(2, 3, 3)),
        scheduler.pick(List.of(1, 1, 2)),
        scheduler.pick(SimSeeds.choices("sim.fsync", List.of("everysec", "always"))));
  }

  /** Whether a write needs a majority of all copies, including those that are out of sync. */
  boolean countsAllCopies() {
    return !policy.equals("in-sync");
  }

  boolean confirmsOnDisk() {
    return policy.equals("majority-disk") || isFsyncAlways();
  }

  boolean isFsyncAlways() {
    return appendFsync.equals("always");
  }

  /** Whether a shard accepts writes while one of its copies is missing. */
  boolean toleratesOneFailure() {
    return copies > 2 || !countsAllCopies();
  }

  SimClusterLayout layout() {
    List<String> directives = new ArrayList<>();
    directives.addAll(List.of("confirm-writes", policy));
    directives.addAll(List.of("appendonly", "yes", "appendfsync", appendFsync, "save", ""));
    directives.addAll(List.of("protected-mode", "no"));
    // The file of lost writes needs an actor, which the simulation does not have.
    directives.addAll(List.of("lost-writes-max-bytes", "0"));
    return new SimClusterLayout(
        copies,
        shards,
        copies - 1,
        directives,
        MAX_DISK_LATENCY_US,
        SimSentinelSettings.NEW_CLUSTER);
  }
}
