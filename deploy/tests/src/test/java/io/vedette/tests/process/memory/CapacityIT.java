package io.vedette.tests.process.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.process.Launcher;
import io.vedette.testkit.Checkout;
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

  /** A size enters the table only if it leaves room for the socket buffers that a cgroup counts. */
  private static final long MARGIN_BYTES = WRITES_TABLE ? 16L << 20 : 0;

  private static final Launcher LAUNCHER =
      Launcher.of(
          Path.of(System.getProperty("capacity.release", Launcher.checkout().toString()))
              .toAbsolutePath());
  private static final CapacityTarget SERVER = new CapacityTarget(LAUNCHER, false, MARGIN_BYTES);
  private static final CapacityTarget PROXY = new CapacityTarget(LAUNCHER, true, MARGIN_BYTES);

  @AfterAll
  static void stopProcesses() {
    SERVER.close();
    PROXY.close();
  }

  @ParameterizedTest
  @EnumSource
  void worksAtTheSizeOfEarlierReleases(LargeOperation operation) throws Exception {
    List<String> lines = new ArrayList<>(Files.readAllLines(TABLE));
    int row = lines.stream().map(line -> line.split(" ")[0]).toList().indexOf(operation.name());
    assertThat(row).as("the row of %s in %s", operation, TABLE).isNotNegative();
    String[] cells = lines.get(row).split(" +");
    int serverSize = Integer.parseInt(cells[1]);
    int proxySize = Integer.parseInt(cells[2]);
    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      Future<Integer> atServer = thread.submit(() -> run(SERVER, operation, serverSize));
      int atProxy = run(PROXY, operation, proxySize);
      lines.set(
          row, String.format(Locale.ROOT, "%-22s %6s %6s", operation, atServer.get(), atProxy));
    }
    if (WRITES_TABLE) {
      Files.write(TABLE, lines);
    }
  }

  /** Tests or measures a cell of the table, and returns its size. */
  private static int run(CapacityTarget target, LargeOperation operation, int knownSize)
      throws IOException {
    if (WRITES_TABLE) {
      return measure(target, operation, knownSize);
    }
    assertThat(target.attempt(operation, knownSize * TESTED_PERCENT / 100)).isEmpty();
    return knownSize;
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
