package io.vedette.bench.load;

import io.vedette.bench.server.BenchServer;
import io.vedette.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

/**
 * Simulates an hour of a busy cache in a short time: values of all sizes are added, replaced,
 * expired and evicted.
 */
public final class Churn {
  private static final Duration SAMPLE_EVERY = Duration.ofMillis(250);
  private static final int CLIENTS = 6;
  private static final int SMALLEST_BYTES = 16;
  private static final int LARGEST_BYTES = 10_000_000;
  private static final int SMALL_BYTES = 2_000;

  /** The batch size for small values, which outnumber the large ones. */
  private static final int GROUP = 100;

  private static final int KEYS = 5_000_000;
  private static final int MAX_TTL_MS = 5_000;
  private static final String TEXT = "v".repeat(LARGEST_BYTES);

  private Churn() {}

  /** Runs the load and samples the server's resident memory every 250 ms. */
  public static List<Long> residentBytes(BenchServer server, int seconds) throws IOException {
    long until = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
    ClientThreads clients =
        ClientThreads.start(
            server,
            Thread.ofPlatform().daemon(),
            CLIENTS,
            (client, number) -> load(client, new Random(number), until));
    List<Long> samples = new ArrayList<>();
    while (clients.isAnyRunning()) {
      samples.add(server.residentBytes());
      LockSupport.parkNanos(SAMPLE_EVERY.toNanos());
    }
    clients.join();
    return samples;
  }

  private static void load(RespClient client, Random random, long until) throws IOException {
    while (System.nanoTime() - until < 0) {
      int group = random.nextBoolean() ? GROUP : 1;
      int maximum = group == 1 ? LARGEST_BYTES : SMALL_BYTES;
      for (int i = 0; i < group; i++) {
        send(client, random, maximum);
      }
      LoadPipeline.awaitReplies(client, group);
    }
  }

  /** Writes a random value. Sizes are log-uniform: 100 to 200 bytes is as likely as 1 to 2 MB. */
  private static void send(RespClient client, Random random, int maximum) throws IOException {
    String key = "key:" + random.nextInt(KEYS);
    double logarithm = random.nextDouble() * Math.log((double) maximum / SMALLEST_BYTES);
    String value = TEXT.substring(0, (int) (SMALLEST_BYTES * Math.exp(logarithm)));
    switch (random.nextInt(10)) {
      case 0, 1 -> client.send("GET", key);
      case 2, 3 -> {
        String ttl = Integer.toString(1 + random.nextInt(MAX_TTL_MS));
        client.send("SET", key, value, "PX", ttl);
      }
      case 4 -> client.send("UNLINK", key);
      default -> client.send("SET", key, value);
    }
  }
}
