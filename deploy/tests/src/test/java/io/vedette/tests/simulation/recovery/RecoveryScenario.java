package io.vedette.tests.simulation.recovery;

import io.vedette.tests.simulation.SimSeeds;
import io.vedette.tests.simulation.server.SimClusterLayout;
import io.vedette.tests.simulation.world.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The configuration and the rounds of overlapping faults that a seed selects.
 *
 * @param policy the value of {@code confirm-writes}
 * @param savePoints the value of {@code save}
 */
record RecoveryScenario(
    Persistence persistence,
    String policy,
    String appendFsync,
    String savePoints,
    int nodes,
    int shards,
    int replicas,
    List<List<RecoveryFault>> rounds) {
  private static final int ROUNDS = 2;
  private static final int MAX_DISK_LATENCY_US = 5_000;

  /** The files in which the copies store their data. */
  enum Persistence {
    AOF,
    SNAPSHOTS,
    NONE
  }

  /**
   * Draws a scenario. The properties {@code sim.faults}, {@code sim.policies} and {@code
   * sim.persistence} restrict it. The policy {@code majority-disk} always gets an AOF.
   */
  static RecoveryScenario draw(Scheduler scheduler) {
    String policy =
        scheduler.pick(
            SimSeeds.choices(
                "sim.policies",
                List.of(
                    "no", "no", "in-sync", "in-sync", "majority", "majority", "majority-disk")));
    List<String> modes =
        SimSeeds.choices(
            "sim.persistence", List.of("AOF", "AOF", "SNAPSHOTS", "SNAPSHOTS", "NONE"));
    Persistence persistence =
        policy.equals("majority-disk")
            ? Persistence.AOF
            : Persistence.valueOf(scheduler.pick(modes));
    return new RecoveryScenario(
        persistence,
        policy,
        persistence == Persistence.AOF ? scheduler.pick(List.of("no", "everysec", "always")) : "no",
        persistence == Persistence.SNAPSHOTS ? scheduler.pick(List.of("", "3600 1", "2 1")) : "",
        scheduler.pick(List.of(3, 3, 4)),
        scheduler.pick(List.of(1, 1, 2)),
        policy.equals("in-sync") ? scheduler.pick(List.of(1, 2)) : 2,
        Stream.generate(() -> drawRound(scheduler)).limit(ROUNDS).toList());
  }

  private static List<RecoveryFault> drawRound(Scheduler scheduler) {
    List<String> all = new ArrayList<>(Stream.of(RecoveryFault.values()).map(Enum::name).toList());
    // These faults destroy data, so they are drawn more often.
    Stream.of(RecoveryFault.STOPPED_NODES, RecoveryFault.WIPED_NODE, RecoveryFault.WIPED_NODE)
        .forEach(fault -> all.add(fault.name()));
    List<String> mix = SimSeeds.choices("sim.faults", all);
    return Stream.generate(() -> RecoveryFault.valueOf(scheduler.pick(mix)))
        .limit(scheduler.pick(List.of(1, 2, 3, 3, 3)))
        .toList();
  }

  boolean confirmsWrites() {
    return !policy.equals("no");
  }

  SimClusterLayout layout() {
    List<String> directives = new ArrayList<>();
    directives.addAll(List.of("confirm-writes", policy));
    directives.addAll(List.of("appendonly", persistence == Persistence.AOF ? "yes" : "no"));
    directives.addAll(List.of("appendfsync", appendFsync));
    directives.addAll(List.of("save", savePoints));
    directives.addAll(List.of("protected-mode", "no"));
    // The file of lost writes needs an actor, which the simulation does not have.
    directives.addAll(List.of("lost-writes-max-bytes", "0"));
    return new SimClusterLayout(nodes, shards, replicas, directives, MAX_DISK_LATENCY_US);
  }
}
