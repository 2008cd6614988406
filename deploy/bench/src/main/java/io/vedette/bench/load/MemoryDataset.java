package io.vedette.bench.load;

import io.vedette.bench.server.BenchServer;
import io.vedette.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;

/** The data sets whose memory use is measured. */
public enum MemoryDataset {
  /** Many keys, each a small hash. */
  SMALL_HASHES("%,d hashes of 5 fields"),
  LIST("a list of %,d"),
  SET("a set of %,d"),
  HASH("a hash of %,d fields"),
  SORTED_SET("a sorted set of %,d");

  private static final Duration SETTLE = Duration.ofSeconds(3);

  private final String title;

  MemoryDataset(String title) {
    this.title = title;
  }

  public String title(int size) {
    return String.format(Locale.ROOT, title, size);
  }

  private void add(LoadPipeline to, int i) throws IOException {
    switch (this) {
      case SMALL_HASHES ->
          to.send(
              "HSET",
              "user:" + i,
              "name",
              "name-" + i,
              "age",
              "42",
              "city",
              "Rome",
              "visits",
              Integer.toString(i),
              "mail",
              i + "@mail");
      case LIST -> to.send("RPUSH", "list", "element:" + i);
      case SET -> to.send("SADD", "set", "member:" + i);
      case HASH -> to.send("HSET", "hash", "field:" + i, "value:" + i);
      case SORTED_SET -> to.send("ZADD", "zset", Integer.toString(i), "member:" + i);
    }
  }

  /** Loads the data set into an empty server and returns its memory use, excluding garbage. */
  public double memoryMib(BenchServer server, int size) throws IOException {
    try (RespClient client = server.connect()) {
      long before = used(server, client);
      try (LoadPipeline pipeline = new LoadPipeline(client)) {
        for (int i = 0; i < size; i++) {
          add(pipeline, i);
        }
      }
      return (double) (used(server, client) - before) / (1 << 20);
    }
  }

  /**
   * Requests a concurrent garbage collection and returns the lowest memory use after it. Excludes
   * the replication backlog, which Redis allocates only when a replica connects.
   */
  private static long used(BenchServer server, RespClient client) throws IOException {
    client.require("MEMORY", "PURGE");
    long minimum = Long.MAX_VALUE;
    long until = System.nanoTime() + SETTLE.toNanos();
    while (System.nanoTime() < until) {
      long backlog = server.info(client, "repl_backlog_histlen");
      minimum = Math.min(minimum, server.info(client, "allocator_allocated") - backlog);
      LockSupport.parkNanos(SETTLE.toNanos() / 20);
    }
    return minimum;
  }
}
