package io.vedette.tests.process.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import io.vedette.client.RespClient;
import io.vedette.testkit.Seeds;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.memory.PressurePhase.Type;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs a seeded mix of all types, sizes and kinds of clients against a small {@code maxmemory}. The
 * processes must survive, keep serving, and stay within the memory that the manual tells operators
 * to plan for.
 *
 * <p>Each case of the release tier runs every phase once, and then repeats the phases in random
 * order until it has run for {@code -Dmemory.seconds=N}.
 */
@Timeout(value = 24, unit = TimeUnit.HOURS)
@Isolated("its clients time out when other tests share the CPUs and the disk")
class MemoryPressureIT {
  private static final int KB = 1024;
  private static final int MB = 1024 * KB;
  private static final Duration DURATION = Duration.ofSeconds(Long.getLong("memory.seconds", 450));

  /** The time after which a phase with small values ends, even if it has not replaced all data. */
  private static final Duration PHASE_LIMIT = Duration.ofSeconds(DURATION.isZero() ? 1 : 15);

  /**
   * Allows for a busy machine. A process that runs out of memory stalls for ten seconds or more.
   */
  private static final Duration MAX_BYSTANDER_WAIT = Duration.ofSeconds(5);

  /** Reads never wait for the budget, so only a memory limit bounds the garbage of large ones. */
  private static final long LARGE_READ_BYTES = 64 * MB;

  private static final List<PressurePhase> PHASES =
      List.of(
          new PressurePhase("small strings", 1, KB, Type.STRING),
          new PressurePhase("large strings", 100 * KB, 3 * MB, Type.STRING, Type.BITMAP),
          new PressurePhase("small collections", 1, 200, Type.values()),
          new PressurePhase("large hash fields", 50 * KB, MB, Type.HASH, Type.EXPIRING_HASH),
          new PressurePhase(
              "large elements", 50 * KB, 3 * MB, Type.LIST, Type.STREAM, Type.SET, Type.SORTED_SET),
          new PressurePhase("everything", 1, 3 * MB, Type.values()));

  @ParameterizedTest
  @ValueSource(ints = {1, 8})
  void aFullCacheKeepsItsKeysAndServesEveryClient(int shards) throws Exception {
    String name = "buffers-" + shards;
    // The limit gives the proxy the heap that it has in the Helm chart.
    try (PressureTarget cache =
            shards == 1
                ? PressureTarget.server(name, 96 * MB, "")
                : PressureTarget.cluster(name, shards, 96 * MB, "-XX:MaxRAM=512m");
        RespClient client = Servers.connect(cache.address());
        RespClient bystander = Servers.connect(cache.address())) {
      cache.reset("allkeys-lru");
      for (int batch = 0; batch < 100; batch++) {
        String prefix = batch + ":";
        assertThat(
                client.callAll(
                    IntStream.range(0, 100)
                        .mapToObj(i -> List.of("SET", prefix + i, "v".repeat(10_000)))
                        .toList()))
            .allMatch(reply -> reply.is("OK"));
      }
      long keys = Long.parseLong(client.call("DBSIZE").text());
      AtomicLong longestNs = new AtomicLong();
      BufferLoads loads = new BufferLoads(cache);
      PressureRun run = new PressureRun(cache, true);
      try (run) {
        run.repeat(
            "bystander",
            () -> {
              long startNs = System.nanoTime();
              bystander.require("EXISTS", "upload", "{upload}2");
              longestNs.accumulateAndGet(System.nanoTime() - startNs, Math::max);
            });
        loads.upload(5 * MB, 1);
        Thread resync =
            Thread.startVirtualThread(
                () -> run.attempt("the operator", new PressureOperations(run)::resyncReplicas));
        loads.upload(1_100_000, 4);
        resync.join();
        loads.download();
        loads.publishToIdleSubscribers();
        run.awaitEveryClient();
      }
      long keptKeys = Long.parseLong(client.call("DBSIZE").text());
      run.report(
          keptKeys
              + " of "
              + keys
              + " keys kept, longest wait "
              + longestNs.get() / 1_000_000
              + " ms");
      assertThat(run.problems()).isEmpty();
      assertThat(cache.problemsInLogs()).isEmpty();
      assertThat(keys * 10_000).isGreaterThan(75L * MB);
      assertThat(keptKeys).isGreaterThan(keys * 8 / 10);
      assertThat(Duration.ofNanos(longestNs.get())).isLessThan(MAX_BYSTANDER_WAIT);
      loads.awaitEmptyLedger();
    }
  }

  @Tag("release")
  @ParameterizedTest
  @CsvSource({
    "1, allkeys-lru, true",
    "1, noeviction, true",
    "8, allkeys-lru, true",
    "8, noeviction, true",
    "1, allkeys-lru, false"
  })
  void staysWithinItsMemory(int shards, String policy, boolean isLimited) throws IOException {
    String name = "pressure-" + shards + "-" + policy + (isLimited ? "" : "-unlimited");
    long maxMemoryBytes = (shards == 1 ? 64 : 96) * MB;
    long plannedBytes = plannedBytes(maxMemoryBytes, shards);
    String limit = isLimited ? "-XX:MaxRAM=" + plannedBytes : "";
    try (PressureTarget target =
        shards == 1
            ? PressureTarget.server(name, maxMemoryBytes, limit)
            // The C2 compiler's memory counts toward the size of a process.
            : PressureTarget.cluster(
                name, shards, maxMemoryBytes, "-XX:TieredStopAtLevel=4 " + limit)) {
      target.reset(policy);
      check(target, policy, plannedBytes + (isLimited ? 0 : LARGE_READ_BYTES));
    }
  }

  /** Returns the upper end of the "plan for" column in the Memory section of CONFIGURATION.md. */
  private static long plannedBytes(long maxMemoryBytes, int shards) {
    return maxMemoryBytes / 8 * 9 + 128L * MB + 200L * MB + 2L * MB * shards;
  }

  private static void check(PressureTarget target, String policy, long plannedBytes)
      throws IOException {
    long seed = Seeds.one();
    Random random = new Random(seed);
    PressureRun run = new PressureRun(target, !policy.equals("noeviction"));
    try (run) {
      run.watchProcesses();
      PressureWriters writers = new PressureWriters(run, PHASES.getFirst(), random);
      PressureClients.start(run, writers, random);
      run.attempt("the operator", () -> runPhases(run, writers, random));
      if (run.evicts() && writers.rejectedShare() > 0) {
        run.addProblem("a cache rejects writes: " + writers.statistics());
      }
    }
    List<String> problems = new ArrayList<>(run.problems());
    problems.addAll(target.problemsInLogs());
    run.peakPssBytes()
        .forEach((name, bytes) -> {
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
    PressureOperations operator = new PressureOperations(run);
    List<PressurePhase> phases = new ArrayList<>(PHASES);
    List<Named<PressureRun.Action>> operations =
        new ArrayList<>(
            List.of(
                named("no snapshot", () -> {}),
                named("BGREWRITEAOF", operator::rewriteAof),
                named("no snapshot", () -> {}),
                named("BGSAVE", operator::save),
                named("full resync", operator::resyncReplicas),
                named("FLUSHALL during BGSAVE", () -> operator.flushDuringSave(writers))));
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
