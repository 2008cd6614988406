package io.vedette.bench;

import io.vedette.bench.load.ClientThreads;
import io.vedette.bench.result.Latencies;
import io.vedette.bench.server.BenchServer;
import io.vedette.client.RespClient;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The cost of a BGSAVE under random writes.
 *
 * @param addedShare additional memory, as a fraction of the server's memory before
 * @param stallMs maximum client latency during the save, minus the maximum before it
 * @param tookMs duration of the save
 */
record SnapshotCost(double addedShare, double stallMs, double tookMs) {
  private static final int WRITERS = 8;
  private static final long BASELINE_NS = TimeUnit.SECONDS.toNanos(3);
  private static final long MAX_SAVE_NS = TimeUnit.MINUTES.toNanos(3);
  private static final long PROBE_EVERY_NS = 1_000_000;
  private static final long MEMORY_EVERY_NS = 50_000_000;
  private static final int VALUE_BYTES = 64;

  /** Measures one BGSAVE. The keys {@code key:0}, {@code key:1} ... must already exist. */
  static SnapshotCost measure(BenchServer server, int keys) throws IOException {
    try (Writers _ = new Writers(server, keys);
        RespClient probe = server.connect()) {
      double baselineMs = worstWait(probe, System.nanoTime() + BASELINE_NS, () -> true);
      long before = server.residentBytes();
      Growth growth = new Growth(server, before);
      long start = System.nanoTime();
      try (RespClient admin = server.connect()) {
        admin.require("BGSAVE");
        double worstMs =
            worstWait(
                probe,
                start + MAX_SAVE_NS,
                () -> !growth.trySample() || server.info(admin, "rdb_bgsave_in_progress") == 1);
        double tookMs = (System.nanoTime() - start) / 1e6;
        checkSaved(admin);
        // Redis forks, so use the copy-on-write size that it reports.
        long added =
            server.name().equals("redis")
                ? server.info(admin, "rdb_last_cow_size")
                : growth.maximum();
        return new SnapshotCost((double) added / before, Math.max(0, worstMs - baselineMs), tookMs);
      }
    }
  }

  private static void checkSaved(RespClient admin) throws IOException {
    String info = admin.require("INFO", "persistence").text();
    if (!info.contains("rdb_bgsave_in_progress:0") || !info.contains("rdb_last_bgsave_status:ok")) {
      throw new IOException("BGSAVE failed or timed out");
    }
  }

  private interface Condition {
    boolean goesOn() throws IOException;
  }

  private static double worstWait(RespClient probe, long until, Condition condition)
      throws IOException {
    Latencies waits = new Latencies();
    long next = System.nanoTime();
    do {
      long before = System.nanoTime();
      probe.require("PING");
      waits.add(System.nanoTime() - before);
      next += PROBE_EVERY_NS;
      LockSupport.parkNanos(next - System.nanoTime());
    } while (System.nanoTime() < until && condition.goesOn());
    return waits.maxMs();
  }

  /** Tracks the peak growth of a server's resident memory. */
  private static final class Growth {
    private final BenchServer server;
    private final long before;
    private long maximum;
    private long nextCheckAt;

    Growth(BenchServer server, long before) {
      this.server = server;
      this.before = before;
    }

    /** Samples the memory if a sample is due, and returns whether it was. */
    boolean trySample() throws IOException {
      if (System.nanoTime() < nextCheckAt) {
        return false;
      }
      nextCheckAt = System.nanoTime() + MEMORY_EVERY_NS;
      maximum = Math.max(maximum, server.residentBytes() - before);
      return true;
    }

    long maximum() {
      return maximum;
    }
  }

  /** Clients that overwrite random keys, until this is closed. */
  private static final class Writers implements AutoCloseable {
    private final ClientThreads clients;
    private volatile boolean stopped;

    Writers(BenchServer server, int keys) {
      String value = "v".repeat(VALUE_BYTES);
      clients =
          ClientThreads.start(
              server,
              Thread.ofPlatform().daemon(),
              WRITERS,
              (client, number) -> {
                SplittableRandom random = new SplittableRandom(number);
                while (!stopped) {
                  client.require("SET", "key:" + random.nextInt(keys), value);
                }
              });
    }

    @Override
    public void close() {
      stopped = true;
      clients.join();
    }
  }
}
