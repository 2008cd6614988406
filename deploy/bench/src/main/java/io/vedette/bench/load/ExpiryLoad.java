package io.vedette.bench.load;

import io.vedette.bench.server.BenchServer;
import io.vedette.client.RespClient;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;

/**
 * Makes keys expire on a server, and measures its memory and how long another client waits.
 *
 * @param usedBytes the server's {@code used_memory}
 * @param longestWaitMs the longest round trip of a PING while keys were expiring
 */
public record ExpiryLoad(long usedBytes, double longestWaitMs) {
  private static final int WRITES_PER_MS = 50;
  private static final int STEADY_MS = 5_000;
  private static final int MASS_KEYS = 1_000_000;
  private static final int MASS_OBSERVED_MS = 1_000;

  /** The assumed speed of the load. A load that ends after the expiry time is repeated. */
  private static final int LOADED_KEYS_PER_MS = 200;

  private static final String VALUE = "v".repeat(200);

  /** Writes keys that live for one second, at a fixed rate, and measures the memory at the end. */
  public static ExpiryLoad shortLivedKeys(BenchServer server, int divisor) throws IOException {
    try (RespClient writer = server.connect();
        RespClient other = server.connect()) {
      writer.require("FLUSHALL");
      long startedNs = System.nanoTime();
      long longestNs = 0;
      for (int ms = 0; ms < Math.max(STEADY_MS / divisor, 1_500); ms++) {
        LockSupport.parkNanos(startedNs + ms * 1_000_000L - System.nanoTime());
        try (LoadPipeline load = new LoadPipeline(writer)) {
          for (int i = 0; i < WRITES_PER_MS; i++) {
            load.send("SET", "seen:" + (ms * WRITES_PER_MS + i), VALUE, "EX", "1");
          }
          writer.flush();
          longestNs = Math.max(longestNs, ping(other));
        }
      }
      return new ExpiryLoad(server.info(other, "used_memory"), longestNs / 1e6);
    }
  }

  /** Writes keys that all expire at the same moment, and measures the memory one second later. */
  public static ExpiryLoad massExpiry(BenchServer server, int divisor) throws IOException {
    try (RespClient client = server.connect()) {
      int keys = MASS_KEYS / divisor;
      long expiresAtMs = 0;
      for (long leadMs = keys / LOADED_KEYS_PER_MS;
          System.currentTimeMillis() >= expiresAtMs;
          leadMs *= 2) {
        client.require("FLUSHALL");
        expiresAtMs = System.currentTimeMillis() + leadMs;
        try (LoadPipeline load = new LoadPipeline(client)) {
          for (int i = 0; i < keys; i++) {
            load.send("SET", "seen:" + i, VALUE, "PXAT", Long.toString(expiresAtMs));
          }
        }
      }
      LockSupport.parkUntil(expiresAtMs);
      long longestNs = 0;
      do {
        longestNs = Math.max(longestNs, ping(client));
        LockSupport.parkNanos(1_000_000);
      } while (System.currentTimeMillis() < expiresAtMs + MASS_OBSERVED_MS);
      return new ExpiryLoad(server.info(client, "used_memory"), longestNs / 1e6);
    }
  }

  private static long ping(RespClient client) throws IOException {
    long startedNs = System.nanoTime();
    client.require("PING");
    return System.nanoTime() - startedNs;
  }
}
