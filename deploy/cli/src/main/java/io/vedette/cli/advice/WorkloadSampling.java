package io.vedette.cli.advice;

import io.vedette.cli.importer.connection.Latin1;
import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterInventory.Entry;
import io.vedette.protocol.resp.EscapedText;
import io.vedette.protocol.slot.SampledName;
import io.vedette.runtime.MonotonicClock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Fetches samples of the calls from the proxies, and of the data from the masters. It reports a
 * process that fails or is late, and continues without it. Blocking and not thread-safe.
 */
public final class WorkloadSampling {
  private static final int KEYS_PER_SHARD = 200;
  private static final Pattern DATABASE_LINE = Pattern.compile("(?m)^db(\\d+):keys=([1-9]\\d*)");

  private interface SampleQuery<T> {
    T run(RespClient client) throws IOException;
  }

  private final ClusterInventory inventory;
  private final int timeoutMs;
  private final Consumer<String> notes;

  /**
   * @param timeoutMs the limit of each method as a whole
   */
  public WorkloadSampling(ClusterInventory inventory, int timeoutMs, Consumer<String> notes) {
    this.inventory = inventory;
    this.timeoutMs = timeoutMs;
    this.notes = notes;
  }

  /** Returns the samples of all proxies that answer; empty if none does. */
  public Optional<List<SampledCall>> fetchCalls() {
    long deadlineMs = MonotonicClock.nowMs() + timeoutMs;
    Map<Entry, Future<List<SampledCall>>> queries = new LinkedHashMap<>();
    for (Entry proxy : inventory.members(ProcessRole.PROXY)) {
      if (proxy.condition() != ClusterInventory.Condition.ENDED) {
        queries.put(proxy, start(proxy.address(), WorkloadSampling::readCalls));
      } else {
        notes.accept("no samples from " + proxy.name() + ": it is down");
      }
    }
    List<List<SampledCall>> replies = new ArrayList<>();
    queries.forEach((proxy, query) ->
        await(query, deadlineMs, "no samples from " + proxy.name()).ifPresent(replies::add));
    return replies.isEmpty()
        ? Optional.empty()
        : Optional.of(replies.stream().flatMap(List::stream).toList());
  }

  /**
   * Returns random keys or their hash tags, with the bytes of data that each represents. It asks
   * the masters, because a proxy's RANDOMKEY chooses a small shard as often as a large one.
   */
  public Optional<Map<String, Double>> fetchSizes(List<Address> masters) {
    long deadlineMs = MonotonicClock.nowMs() + timeoutMs;
    Map<String, Double> bytesByName = new HashMap<>();
    for (var query : masters.stream().map(at -> start(at, WorkloadSampling::readSizes)).toList()) {
      var sizes = await(query, deadlineMs, "the sizes of the groups were not checked");
      if (sizes.isEmpty()) {
        return sizes;
      }
      bytesByName.putAll(sizes.get());
    }
    return Optional.of(bytesByName);
  }

  private <T> Future<T> start(Address at, SampleQuery<T> query) {
    FutureTask<T> task =
        new FutureTask<>(() -> {
          try (RespClient client = RespClient.connect(at, timeoutMs, inventory.access())) {
            return query.run(client.withBytes());
          }
        });
    Thread.startVirtualThread(task);
    return task;
  }

  private <T> Optional<T> await(Future<T> query, long deadlineMs, String consequence) {
    try {
      return Optional.of(query.get(deadlineMs - MonotonicClock.nowMs(), TimeUnit.MILLISECONDS));
    } catch (ExecutionException e) {
      notes.accept(consequence + ": " + e.getCause().getMessage());
    } catch (TimeoutException _) {
      query.cancel(true);
      notes.accept(consequence + ": no reply within " + timeoutMs + " ms");
    } catch (InterruptedException e) {
      throw ClusterException.interrupted(e);
    }
    return Optional.empty();
  }

  private static List<SampledCall> readCalls(RespClient proxy) throws IOException {
    List<SampledCall> calls = new ArrayList<>();
    for (Reply period : proxy.require("CLIENT", "KEY-SAMPLES").items()) {
      List<Reply> samples = period.items().get(1).items();
      double weight = Double.parseDouble(period.items().getFirst().text()) / samples.size();
      for (Reply sample : samples) {
        calls.add(new SampledCall(sample.items().stream().map(Reply::text).toList(), weight));
      }
    }
    return calls;
  }

  private static Map<String, Double> readSizes(RespClient master) throws IOException {
    Map<String, Long> keysByDatabase =
        DATABASE_LINE
            .matcher(master.require("INFO", "keyspace").text())
            .results()
            .collect(Collectors.toMap(line -> line.group(1), line -> Long.valueOf(line.group(2))));
    long totalKeys = keysByDatabase.values().stream().mapToLong(Long::longValue).sum();
    Map<String, Double> bytesByName = new HashMap<>();
    for (var database : keysByDatabase.entrySet()) {
      master.require("SELECT", database.getKey());
      int count = (int) Math.ceilDiv(KEYS_PER_SHARD * database.getValue(), totalKeys);
      double weight = (double) database.getValue() / count;
      List<String> keys =
          requireAll(master, Collections.nCopies(count, List.of("RANDOMKEY"))).stream()
              .map(Reply::text)
              .toList();
      List<Reply> sizes =
          requireAll(master, keys.stream().map(key -> List.of("MEMORY", "USAGE", key)).toList());
      for (int i = 0; i < count; i++) {
        if (sizes.get(i) instanceof Reply.Number(long bytes)) {
          byte[] key = Latin1.bytes(keys.get(i));
          bytesByName.merge(SampledName.of(key, 0, key.length), weight * bytes, Double::sum);
        }
      }
    }
    return bytesByName;
  }

  private static List<Reply> requireAll(RespClient master, List<List<String>> commands)
      throws IOException {
    List<Reply> replies = master.callAll(commands);
    for (Reply reply : replies) {
      if (reply instanceof Reply.Failure(String message)) {
        // The error can quote a key.
        throw new IOException(EscapedText.of(message));
      }
    }
    return replies;
  }
}
