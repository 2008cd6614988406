package io.vedette.tests.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.workload.SimViolation;
import io.vedette.tests.simulation.world.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Selects the seeds of a simulation from system properties, and describes a failed seed. */
public final class SimSeeds {
  public static final int MAX_REPORTED_FAILURES = 5;

  private static final long FIRST_SEED = 20_261_122;
  private static final int DEFAULT_SEEDS = 100;
  private static final int MAX_STACK_FRAMES = 15;

  private SimSeeds() {}

  /** Returns the seeds that {@link Seeds#range} selects for the calling test. */
  public static LongStream all() {
    return all(DEFAULT_SEEDS);
  }

  public static LongStream all(int defaultCount) {
    return LongStream.of(Seeds.range(FIRST_SEED, defaultCount));
  }

  /**
   * Runs a simulation for each seed, and fails with the reports of the first seeds that throw.
   *
   * @param simulation adds a line to the list for each fault or operation
   */
  public static void run(
      String test, int defaultCount, BiConsumer<Scheduler, List<String>> simulation) {
    List<String> failures = new ArrayList<>();
    for (long seed : all(defaultCount).toArray()) {
      Scheduler scheduler = new Scheduler(seed);
      List<String> log = new ArrayList<>();
      try {
        simulation.accept(scheduler, log);
      } catch (RuntimeException | AssertionError e) {
        String cause = e instanceof AssertionError ? e.getMessage() : describe(e);
        String failure = "at " + scheduler.nowMs() + " ms: " + cause;
        failures.add(report(test, seed, failure, log, List.of()));
      }
      if (failures.size() == MAX_REPORTED_FAILURES) {
        break;
      }
    }
    assertThat(failures).withFailMessage(() -> String.join("\n\n", failures)).isEmpty();
  }

  /** Returns the comma-separated values of a property, or all choices if it is not set. */
  public static List<String> choices(String property, List<String> all) {
    String given = System.getProperty(property, "");
    return given.isEmpty() ? all : List.of(given.split(","));
  }

  /** Describes a run of a test and how to replay it. */
  public static String report(
      String test, long seed, Object scenario, List<String> faults, List<SimViolation> violations) {
    StringBuilder text = new StringBuilder("Seed " + seed + ": " + scenario);
    faults.forEach(fault -> text.append("\n  ").append(fault));
    violations.forEach(violation -> text.append("\n  ").append(violation));
    text.append("\n  Replay: deploy/vedette test ")
        .append(test)
        .append(" -Dvedette.seed=")
        .append(seed);
    for (String property : List.of("sim.faults", "sim.policies", "sim.persistence", "sim.fsync")) {
      Optional.ofNullable(System.getProperty(property))
          .ifPresent(value -> text.append(" -D" + property + "=" + value));
    }
    return text.append(" (-Dsim.trace=true prints all traffic)").toString();
  }

  /** Describes an exception with the top of its root cause's stack. */
  public static String describe(Throwable failure) {
    return failure.getCause() != null
        ? failure.getMessage() + "\n  caused by " + describe(failure.getCause())
        : Stream.of(failure.getStackTrace())
            .limit(MAX_STACK_FRAMES)
            .map(frame -> "\n    at " + frame)
            .collect(Collectors.joining("", failure.toString(), ""));
  }
}
