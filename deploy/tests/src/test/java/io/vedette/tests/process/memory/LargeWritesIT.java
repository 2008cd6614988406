package io.vedette.tests.process.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.RespClient;
import io.vedette.cluster.process.Launcher;
import io.vedette.testkit.Seeds;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDirectory;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends seeded mixes of writes of 20 to 210 MB, and deletions, to a server with a memory limit. The
 * server may refuse a write, but must stay within the limit. {@code -Dsim.seeds=N} runs more mixes,
 * and {@code -Dcapacity.release=DIRECTORY} runs another built checkout.
 */
class LargeWritesIT {
  private static final long LIMIT_BYTES = 512L << 20;
  private static final int MB = 1_000_000;
  private static final int WRITES = 10;
  private static final int KEYS = 2;

  private static final Launcher LAUNCHER =
      Launcher.of(
          Path.of(System.getProperty("capacity.release", Launcher.checkout().toString()))
              .toAbsolutePath());

  @AutoClose
  private static final TestServer SERVER =
      TestServer.startIn(
          LAUNCHER.withJvmOptions("-XX:MaxRAM=" + LIMIT_BYTES),
          TestDirectory.of("large-writes"),
          "--save",
          "");

  private enum Write {
    SET,
    HSET,
    APPEND,
    RPUSH
  }

  static long[] seeds() {
    return Seeds.range(2);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theServerStaysWithinItsLimit(long seed) throws IOException {
    Random random = new Random(new Random(seed).nextLong());
    List<String> steps = new ArrayList<>();
    int accepted = 0;
    try (RespClient client = SERVER.connect().withBytes()) {
      client.require("FLUSHALL");
      // An append-only file copies each command once more.
      client.require("CONFIG", "SET", "appendonly", seed % 2 == 0 ? "no" : "yes");
      Servers.resetPeakResidentBytes(SERVER.process());
      for (int i = 0; i < WRITES; i++) {
        if (random.nextInt(3) == 0) {
          client.require("FLUSHALL");
          steps.add("FLUSHALL");
        }
        Write write = Write.values()[random.nextInt(Write.values().length)];
        // Only SET can be larger than a third of the heap.
        int megabytes = random.nextInt(20, write == Write.SET ? 211 : 111);
        long startNs = System.nanoTime();
        boolean isAccepted = attempt(client, write, write + ":" + random.nextInt(KEYS), megabytes);
        accepted += isAccepted ? 1 : 0;
        long peakBytes = SERVER.peakResidentBytes() - Servers.mappedFileBytes(SERVER.process());
        steps.add(
            (write + " " + megabytes + " MB" + (isAccepted ? "" : " refused"))
                + (" in " + (System.nanoTime() - startNs) / 1_000_000 + " ms")
                + (", peak " + (peakBytes >> 20) + " MiB"));
        assertThat(peakBytes).as("seed %d: %s", seed, steps).isLessThan(LIMIT_BYTES);
      }
    }
    System.out.println("seed " + seed + ": " + steps);
    assertThat(accepted).as("seed %d: %s", seed, steps).isPositive();
    assertThat(SERVER.log()).doesNotContain("OutOfMemoryError");
  }

  /** Returns false if the server refuses the write for lack of memory. */
  private static boolean attempt(RespClient client, Write write, String key, int megabytes) {
    try {
      switch (write) {
        case SET, APPEND -> LargeOperation.callWithValue(client, megabytes * MB, write.name(), key);
        case HSET -> {
          client.require("DEL", key);
          LargeOperation.callWithValue(client, megabytes * MB, "HSET", key, "field");
        }
        case RPUSH -> LargeOperation.pushAtOnce(client, megabytes * MB, key);
      }
      return true;
    } catch (IOException e) {
      assertThat(e).hasMessageStartingWith("-OOM");
      return false;
    }
  }
}
