package io.vedette.tests.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import io.vedette.testkit.Seeds;
import io.vedette.tests.process.PressurePhase.Type;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs a seeded mix of all types, sizes and kinds of clients against a small {@code maxmemory}. The
 * processes must survive, keep serving, and stay within the memory that the manual tells operators
 * to plan for.
 *
 * <p>Each case runs every phase once, and then repeats the phases in random order until it has run
 * for {@code -Dmemory.seconds=N}.
 */
@Timeout(value = 24, unit = TimeUnit.HOURS)
@Tag("release")
@Isolated("its clients time out when other tests share the CPUs and the disk")
class MemoryPressureIT {
  private static final int KB = 1024;
  private static final int MB = 1024 * KB;
  private static final Duration DURATION = Duration.ofSeconds(Long.getLong("memory.seconds", 450));

  /** The time after which a phase with small values ends, even if it has not replaced all data. */
  private static final Duration PHASE_LIMIT = Duration.ofSeconds(DURATION.isZero() ? 1 : 15);

  /** A cache refuses writes only while logs, clients or uncounted memory fill the heap. */
  private static final double MAX_CACHE_REJECTED_SHARE = 0.02;

  private static final List<PressurePhase> PHASES =
      List.of(
          new PressurePhase("small strings", 1, KB, Type.STRING),
          new PressurePhase("large strings", 100 * KB, 3 * MB, Type.STRING, Type.BITMAP),
          new PressurePhase("small collections", 1, 200, Type.values()),
          new PressurePhase("large hash fields", 50 * KB, MB, Type.HASH, Type.EXPIRING_HASH),
          new PressurePhase(
              "large elements", 50 * KB, 3 * MB, Type.LIST, Type.STREAM, Type.SET, Type.SORTED_SET),
          new PressurePhase("everything", 1, 3 * MB, Type.values()));

  /** The cases of a topology share its processes, whose startup and JIT compilation are slow. */
  private static PressureTarget target;

  private static int targetShards;

  @AfterAll
  static void stopTarget() {
    if (target != null) {
      target.close();
      target = null;
    }
  }

  @ParameterizedTest
  @CsvSource({"1, allkeys-lru", "1, noeviction", "8, allkeys-lru", "8, noeviction"})
  void staysWithinItsMemory(int shards, String policy) throws IOException {
    if (target == null || shards != targetShards) {
      stopTarget();
      String name = "pressure-" + shards + "-" + policy;
      target =
          shards == 1
              ? PressureTarget.server(name, 64 * MB)
              : PressureTarget.cluster(name, shards, 96 * MB);
      targetShards = shards;
    }
    try {
      target.reset(policy);
      check(policy);
    } catch (IOException | RuntimeException | AssertionError e) {
      stopTarget();
      throw e;
    }
  }

  /** Returns the upper end of the "plan for" column in the Memory section of CONFIGURATION.md. */
  private static long plannedBytes(long maxMemoryBytes) {
    return maxMemoryBytes / 8 * 9 + 80L * MB + 200L * MB + 2L * MB * targetShards;
  }

  private static void check(String policy) throws IOException {
    long seed = Seeds.one();
    Random random = new Random(seed);
    PressureRun run = new PressureRun(target, !policy.equals("noeviction"));
    try (run) {
      run.watchProcesses();
      PressureWriters writers = new PressureWriters(run, PHASES.getFirst(), random);
      PressureClients.start(run, writers, random);
      run.attempt("the operator", () -> runPhases(run, writers, random));
      if (run.evicts() && writers.rejectedShare() > MAX_CACHE_REJECTED_SHARE) {
        run.addProblem("a cache rejects too many writes: " + writers.statistics());
      }
    }
    List<String> problems = new ArrayList<>(run.problems());
    problems.addAll(target.problemsInLogs());
    long plannedBytes = plannedBytes(target.maxMemoryBytes());
    run.peakPssBytes()
        .forEach(
            (name, bytes) -> {
              String text =
                  String.format(
                      Locale.ROOT,
                      "%s: peak PSS %d MB, planned %d MB",
                      name,
                      bytes / MB,
                      plannedBytes / MB);
              System.out.println(text);
              if (bytes > plannedBytes) {
                problems.add(text);
              }
            });
    assertThat(problems).as("seed %d, logs in %s", seed, target.logDirectories()).isEmpty();
  }

  private static void runPhases(PressureRun run, PressureWriters writers, Random random)
      throws IOException {
    PressureOperations operator = new PressureOperations(run, writers);
    List<PressurePhase> phases = new ArrayList<>(PHASES);
    List<Named<PressureRun.Action>> operations =
        new ArrayList<>(
            List.of(
                named("no snapshot", () -> {}),
                named("BGREWRITEAOF", operator::rewriteAof),
                named("no snapshot", () -> {}),
                named("BGSAVE", operator::save),
                named("full resync", operator::resyncReplicas),
                named("FLUSHALL during BGSAVE", operator::flushDuringSave)));
    long startNs = System.nanoTime();
    do {
      for (int i = 0; i < phases.size(); i++) {
        run.beginStep(phases.get(i).name());
        writers.fill(phases.get(i), PHASE_LIMIT);
        run.beginStep(phases.get(i).name() + ", " + operations.get(i).getName());
        operations.get(i).getPayload().run();
        run.report(writers.statistics());
      }
      Collections.shuffle(phases, random);
      Collections.shuffle(operations, random);
    } while (System.nanoTime() - startNs < DURATION.toNanos());
    run.awaitEveryClient();
    operator.awaitReplicas();
  }
}
