package io.vedette.drill.load;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs concurrent reads and writes on a few shared keys during a drill, and checks the history for
 * linearizability.
 */
public final class RegisterWorkload {
  private static final int KEYS = 4;
  private static final int CLIENTS = 3;
  private static final long INTERVAL_NANOS = 5_000_000;

  /**
   * The result of the check.
   *
   * @param operations the number of confirmed operations and writes with an unknown outcome
   * @param contradictions one per key whose history is not linearizable
   */
  public record Verdict(int keys, int operations, List<String> contradictions) {
    public boolean isLinearizable() {
      return contradictions.isEmpty();
    }

    public Map<String, Object> stats() {
      Map<String, Object> json = new LinkedHashMap<>();
      json.put("keys", keys);
      json.put("operations", operations);
      json.put("contradictions", contradictions);
      return json;
    }
  }

  private final List<RegisterClient> clients = new ArrayList<>();
  private final List<String> names;

  /**
   * Creates the clients.
   *
   * @param run distinguishes the keys from those of other drills
   * @param replicas the shard's replica count
   * @param databaseConfirms whether every reply implies confirmation
   */
  public RegisterWorkload(
      Address proxy,
      ClientAccess access,
      ShardKeys keys,
      int shard,
      String run,
      int replicas,
      boolean databaseConfirms) {
    names = keys(keys, shard, run);
    int confirming = databaseConfirms ? 0 : (replicas + 1) / 2;
    for (int i = 0; i < CLIENTS; i++) {
      clients.add(new RegisterClient("c" + i, proxy, access, names, confirming));
    }
  }

  public void start(LoadThreads threads) {
    clients.forEach(client -> threads.start(client, INTERVAL_NANOS));
  }

  /** Returns every key that the clients may write. */
  public List<String> writtenKeys() {
    return names.stream().flatMap(key -> Stream.of(key, key + RegisterClient.READ_SUFFIX)).toList();
  }

  public static List<String> keys(ShardKeys keys, int shard, String run) {
    return IntStream.range(0, KEYS).mapToObj(i -> keys.key(shard, run + ":register:" + i)).toList();
  }

  /**
   * Checks the history. The clients must have stopped.
   *
   * @param others stopped clients that have read the same keys
   */
  public Verdict check(List<PinnedClient> others) {
    List<LinearizabilityChecker> histories =
        Stream.generate(LinearizabilityChecker::new).limit(KEYS).toList();
    for (RegisterClient client : clients) {
      for (RegisterClient.Operation one : List.copyOf(client.operations())) {
        LinearizabilityChecker history = histories.get(one.key());
        if (one.isWrite()) {
          history.wrote(one.value(), one.callNanos(), one.answerNanos());
        } else {
          history.read(one.value(), one.callNanos(), one.answerNanos());
        }
      }
    }
    for (PinnedClient other : others) {
      for (RegisterClient.Operation one : other.reads()) {
        histories.get(one.key()).read(one.value(), one.callNanos(), one.answerNanos());
      }
    }
    return new Verdict(
        KEYS,
        histories.stream().mapToInt(LinearizabilityChecker::operations).sum(),
        histories.stream().flatMap(history -> history.contradiction().stream()).toList());
  }
}
