package io.vedette.bench.load;

import io.vedette.bench.server.BenchServer;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import java.io.IOException;
import java.util.Arrays;
import java.util.Random;

/**
 * Simulates a cache-aside client, which stores a value after each miss. Key popularity follows a
 * Zipf distribution.
 */
public final class CacheLoad {
  private static final int GROUP = 100;
  private static final double EXPONENT = 0.99;
  private static final int VALUE_BYTES = 200;

  /** The first {@code 1 / WARM_UP_PART} of the requests fill the cache and are not counted. */
  private static final int WARM_UP_PART = 2;

  private final double[] cumulated;

  /**
   * @param keys the number of distinct keys
   */
  public CacheLoad(int keys) {
    cumulated = new double[keys];
    double sum = 0;
    for (int i = 0; i < keys; i++) {
      sum += 1 / Math.pow(i + 1.0, EXPONENT);
      cumulated[i] = sum;
    }
  }

  /** Returns the cache hit ratio. Every server gets the same requests. */
  public double hitRatio(BenchServer server, int requests) throws IOException {
    Random random = new Random(1);
    String value = "v".repeat(VALUE_BYTES);
    String[] keys = new String[GROUP];
    long hits = 0;
    long counted = 0;
    try (RespClient client = server.connect()) {
      for (int done = 0; done < requests; done += GROUP) {
        for (int i = 0; i < GROUP; i++) {
          keys[i] = "page:" + next(random);
          client.send("GET", keys[i]);
        }
        client.flush();
        int missed = 0;
        for (int i = 0; i < GROUP; i++) {
          if (client.read() instanceof Reply.Nil) {
            keys[missed++] = keys[i];
          }
        }
        try (LoadPipeline pipeline = new LoadPipeline(client)) {
          for (int i = 0; i < missed; i++) {
            pipeline.send("SET", keys[i], value);
          }
        }
        if (done >= requests / WARM_UP_PART) {
          hits += GROUP - missed;
          counted += GROUP;
        }
      }
    }
    return (double) hits / counted;
  }

  private int next(Random random) {
    double at = random.nextDouble() * cumulated[cumulated.length - 1];
    int found = Arrays.binarySearch(cumulated, at);
    return found >= 0 ? found : -found - 1;
  }
}
