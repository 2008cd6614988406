package io.vedette.bench.load;

import io.vedette.bench.result.Latencies;
import io.vedette.bench.server.BenchServer;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/**
 * Sends SET followed by {@code WAITAOF 1 1 0}, which waits until the write is on the local disk and
 * on one replica's disk.
 */
public final class DurableWrites {
  private static final int WARM_UP = 200;

  private DurableWrites() {}

  /** Measures the WAITAOF latency of a single client. */
  public static Latencies oneClient(BenchServer master, int pairs) throws IOException {
    Latencies latencies = new Latencies();
    try (RespClient client = master.connect()) {
      for (int i = -WARM_UP; i < pairs; i++) {
        client.require("SET", "key:" + i, "value");
        long before = System.nanoTime();
        waitAof(client);
        if (i >= 0) {
          latencies.add(System.nanoTime() - before);
        }
      }
    }
    return latencies;
  }

  private static void waitAof(RespClient client) throws IOException {
    List<Reply> copies = client.require("WAITAOF", "1", "1", "0").items();
    if (!copies.equals(List.of(new Reply.Number(1), new Reply.Number(1)))) {
      throw new IOException("WAITAOF 1 1 returned " + copies);
    }
  }

  /** Measures the total throughput of SET and WAITAOF pairs. */
  public static double pairsPerSecond(BenchServer master, int clients, int seconds) {
    LongAdder pairs = new LongAdder();
    long until = System.nanoTime() + seconds * 1_000_000_000L;
    ClientThreads.start(
            master,
            Thread.ofVirtual(),
            clients,
            (client, number) -> {
              while (System.nanoTime() < until) {
                client.require("SET", "client:" + number, "value");
                waitAof(client);
                pairs.increment();
              }
            })
        .join();
    return pairs.sum() / (double) seconds;
  }
}
