package io.vedette.backup.site;

import io.vedette.backup.ParallelRequests;
import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.ReplayStep;
import io.vedette.backup.archive.catalog.StreamPosition;
import io.vedette.client.Reply;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Sends {@code VEDETTE SITE} to the copies in one topology. A master in another epoch refuses. */
record SiteMasters(SiteCluster cluster, Topology topology) {
  /**
   * The data of a master.
   *
   * @param path its histories with their end offsets, the current one last
   * @param isDurable whether a majority of its shard's voters has all of it
   * @param memoryPercent its size relative to the memory limit
   */
  record Data(List<StreamPosition> path, boolean isDurable, long memoryPercent) {}

  private static final int TIMEOUT_MS = 2_000;

  /** A failed feed repeats its whole snapshot, so it waits for a busy master. */
  private static final int FEED_TIMEOUT_MS = 10_000;

  private static final int MAX_BACKPRESSURE_MS = 60_000;
  private static final int BACKPRESSURE_POLL_MS = 10;

  /** Small enough for a master to apply it in a few milliseconds. */
  private static final int CHUNK_BYTES = 128 << 10;

  /** Returns the data of every master, by shard. */
  Map<String, Data> read() throws IOException {
    Map<String, Data> all = new TreeMap<>();
    ParallelRequests.run(
        topology.shards(),
        cluster.maxParallelCalls(),
        shard -> call(shard, TIMEOUT_MS, "STATE").items(),
        (shard, state) ->
            all.put(
                shard.name(),
                new Data(
                    parsePath(state.getFirst().text()),
                    isOne(state.get(1)),
                    Long.parseLong(state.get(2).text()))));
    return all;
  }

  private static List<StreamPosition> parsePath(String path) {
    return Stream.of(path.split(","))
        .map(part -> part.split(":"))
        .map(part -> new StreamPosition(part[0], Long.parseLong(part[1])))
        .toList();
  }

  private static boolean isOne(Reply reply) {
    return reply.equals(new Reply.Number(1));
  }

  /** Whether each shard of a cut has exactly the cut's data. */
  static boolean areAt(ArchivedCut cut, Map<String, Data> masters) {
    return IntStream.range(0, cut.shards().size())
        .allMatch(i -> {
          Data data = masters.get(cut.shards().get(i).name());
          return data != null && data.path().getLast().equals(cut.position(i));
        });
  }

  /**
   * Renews {@code max-archive-lag}. Replicas need it only if a limit is set, so that a failover
   * does not wait for the next renewal.
   */
  void reportArchived(long untilMs) throws IOException {
    List<CopyLocation> replicas = new ArrayList<>();
    ParallelRequests.run(
        topology.shards(),
        cluster.maxParallelCalls(),
        shard ->
            mayHaveLimit(shard.masterCopy(), untilMs) ? shard.replicas() : List.<CopyLocation>of(),
        (_, found) -> replicas.addAll(found));
    ParallelRequests.run(
        replicas, cluster.maxParallelCalls(), copy -> mayHaveLimit(copy, untilMs), (_, _) -> {});
  }

  /** Sends the renewal. A copy that misses it refuses writes sooner, which is safe. */
  private boolean mayHaveLimit(CopyLocation copy, long untilMs) {
    try {
      String lagMs = Long.toString(cluster.nowMs() - untilMs);
      return isOne(cluster.call(copy.endpoint(), TIMEOUT_MS, "VEDETTE", "SITE", "ARCHIVED", lagMs));
    } catch (IOException _) {
      return true;
    }
  }

  /**
   * Opens a feed to a shard's master. It takes the step's snapshot followed by the replication ID,
   * if the step has one, and then its stream. Flush it at the end.
   *
   * @param appliedBytes counts what the master has accepted
   */
  OutputStream openFeed(ReplayStep step, AtomicLong appliedBytes) throws IOException {
    Shard shard = topology.shard(step.shard().name()).orElseThrow();
    String history = step.shard().history();
    String from = Long.toString(step.from());
    Reply feed =
        step.base().isPresent()
            ? call(shard, FEED_TIMEOUT_MS, "LOAD", history, from, Long.toString(step.sharedBytes()))
            : call(shard, FEED_TIMEOUT_MS, "CONTINUE", history, from);
    return new BufferedOutputStream(
        new OutputStream() {
          @Override
          public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
          }

          @Override
          public void write(byte[] bytes, int offset, int length) throws IOException {
            for (int done = 0; done < length; done += CHUNK_BYTES) {
              int count = Math.min(CHUNK_BYTES, length - done);
              append(
                  shard,
                  feed.text(),
                  new String(bytes, offset + done, count, StandardCharsets.ISO_8859_1));
              appliedBytes.addAndGet(count);
            }
          }
        },
        CHUNK_BYTES);
  }

  private void append(Shard shard, String feed, String chunk) throws IOException {
    for (int waitedMs = 0;
        !isOne(call(shard, FEED_TIMEOUT_MS, "APPEND", feed, chunk));
        waitedMs += BACKPRESSURE_POLL_MS) {
      if (waitedMs > MAX_BACKPRESSURE_MS) {
        throw new ShardUnavailableException(shard.name(), "the master lacks memory or disk speed");
      }
      cluster.sleep(BACKPRESSURE_POLL_MS);
    }
  }

  private Reply call(Shard shard, int timeoutMs, String subcommand, String... arguments)
      throws ShardUnavailableException {
    String[] command =
        Stream.concat(
                Stream.of("VEDETTE", "SITE", subcommand, Long.toString(shard.epoch())),
                Stream.of(arguments))
            .toArray(String[]::new);
    Reply reply;
    try {
      reply = cluster.call(shard.masterCopy().endpoint(), timeoutMs, command);
    } catch (IOException e) {
      throw new ShardUnavailableException(shard.name(), e.getMessage());
    }
    if (reply instanceof Reply.Failure(String message)) {
      throw new ShardUnavailableException(shard.name(), message);
    }
    return reply;
  }
}
