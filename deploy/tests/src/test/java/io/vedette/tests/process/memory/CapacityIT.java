package io.vedette.tests.process.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.process.Launcher;
import io.vedette.testkit.Checkout;
import io.vedette.tests.process.memory.CapacityTarget.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that large operations still work at the sizes that earlier releases reached, which {@code
 * capacity.txt} lists. {@code -Dcapacity.release=DIRECTORY} runs another built checkout. {@code
 * -Dcapacity.write=true} measures instead, and raises the sizes in the table.
 */
class CapacityIT {
  private static final Path TABLE = Checkout.resolve("deploy/tests/capacity.txt");
  private static final boolean WRITES_TABLE = Boolean.getBoolean("capacity.write");
  private static final int MAX_MEGABYTES = 2000;

  /** The largest size varies with the timing of garbage collections. */
  private static final int TESTED_PERCENT = 75;

  /** Faults of a replica or a restart show only near the limit of the master. */
  private static final int LARGEST_WRITES_PERCENT = 90;

  /** A size enters the table only if it leaves room for the socket buffers that a cgroup counts. */
  private static final long MARGIN_BYTES = WRITES_TABLE ? 16L << 20 : 0;

  private static final Launcher LAUNCHER =
      Launcher.of(
          Path.of(System.getProperty("capacity.release", Launcher.checkout().toString()))
              .toAbsolutePath());
  private static final CapacityTarget SERVER =
      new CapacityTarget(LAUNCHER, Kind.SERVER, MARGIN_BYTES);
  private static final CapacityTarget PROXY =
      new CapacityTarget(LAUNCHER, Kind.PROXY, MARGIN_BYTES);
  private static final CapacityTarget DURABLE =
      new CapacityTarget(LAUNCHER, Kind.DURABLE, MARGIN_BYTES);

  @AfterAll
  static void stopProcesses() {
    SERVER.close();
    PROXY.close();
    DURABLE.close();
  }

  @ParameterizedTest
  @EnumSource
  void worksAtTheSizeOfEarlierReleases(LargeOperation operation) throws Exception {
    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      Future<?> atServer = thread.submit(() -> run(SERVER, operation, TESTED_PERCENT));
      run(PROXY, operation, TESTED_PERCENT);
      atServer.get();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"SCRIPT_WRITES", "SET_AND_GET"})
  void theLargestWritesReachAReplicaAndSurviveARestart(LargeOperation operation)
      throws IOException {
    run(DURABLE, operation, LARGEST_WRITES_PERCENT);
  }

  @Tag("release")
  @ParameterizedTest
  @EnumSource(
      names = {"SCRIPT_WRITES", "SET_AND_GET"},
      mode = EnumSource.Mode.EXCLUDE)
  void otherOperationsReachAReplicaAndSurviveARestart(LargeOperation operation) throws IOException {
    run(DURABLE, operation, TESTED_PERCENT);
  }

  /** Tests or measures a cell of the table, and returns its size. */
  private static int run(CapacityTarget target, LargeOperation operation, int percent)
      throws IOException {
    int knownSize = raise(operation, target.kind(), 0);
    if (WRITES_TABLE) {
      return raise(operation, target.kind(), measure(target, operation, knownSize));
    }
    assertThat(target.attempt(operation, knownSize * percent / 100)).isEmpty();
    return knownSize;
  }

  /** Raises a cell of the table to at least this size, and returns the cell. */
  private static synchronized int raise(LargeOperation operation, Kind kind, int size)
      throws IOException {
    List<String> lines = new ArrayList<>(Files.readAllLines(TABLE));
    int row = lines.stream().map(line -> line.split(" ")[0]).toList().indexOf(operation.name());
    assertThat(row).as("the row of %s in %s", operation, TABLE).isNotNegative();
    String[] cells = lines.get(row).split(" +");
    int knownSize = Integer.parseInt(cells[kind.ordinal() + 1]);
    if (size > knownSize) {
      cells[kind.ordinal() + 1] = Integer.toString(size);
      lines.set(row, String.format(Locale.ROOT, "%-22s %6s %6s %8s", (Object[]) cells));
      Files.write(TABLE, lines);
    }
    return Math.max(size, knownSize);
  }

  /** Returns the largest size that works, to within a tenth, but at least the known size. */
  private static int measure(CapacityTarget target, LargeOperation operation, int knownSize)
      throws IOException {
    int working = knownSize;
    int failing = MAX_MEGABYTES;
    // Most sizes do not change between releases, so the first step is small.
    int size = working + working / 10 + 1;
    while (failing > working + working / 10 + 1) {
      if (target.attempt(operation, size).isEmpty()) {
        working = size;
      } else {
        failing = size;
      }
      size = (int) Math.round(Math.sqrt((double) working * failing));
    }
    return working;
  }
}
