package io.vedette.drill.workload;

import io.vedette.client.Reply;
import io.vedette.drill.check.Check;
import io.vedette.drill.check.Findings;
import io.vedette.drill.check.Outcome;
import io.vedette.drill.check.Violation;
import io.vedette.drill.workload.ChaosConnection.Result;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/**
 * Increments shared counters and reads them from replicas. On one connection, a counter must never
 * be lower than a value that the client has written or read before.
 */
final class ReplicaReadClient implements ChaosClient {
  private final ChaosKeys placement;
  private final List<String> counters;
  private final Random random;
  private final Findings findings;
  private final Map<String, Long> highest = new HashMap<>();
  private boolean isModeSet;

  ReplicaReadClient(ChaosKeys placement, Random random, Findings findings) {
    this.placement = placement;
    this.counters = placement.keys("session", 2);
    this.random = random;
    this.findings = findings;
  }

  @Override
  public ChaosWorkload workload() {
    return ChaosWorkload.REPLICA_READ;
  }

  @Override
  public List<String> keys() {
    return counters;
  }

  @Override
  public Optional<Outcome> step(ChaosConnection session) {
    if (!isModeSet) {

      session.call("CLIENT", "READ-FROM", "replica");
      isModeSet = true;
    }
    List<String> pair = placement.pair(counters, random);
    List<List<String>> increments = commands("INCR", pair);
    Outcome outcome =
        switch (random.nextInt(8)) {
          case 0 -> check(pair, session.transaction(increments));
          case 1, 2 -> check(pair, session.pipeline(increments));
          default -> Outcome.CONFIRMED;
        };
    if (outcome == Outcome.CONFIRMED) {
      outcome = check(pair, session.pipeline(commands("GET", pair)));
    }
    return Optional.of(outcome);
  }

  private static List<List<String>> commands(String name, List<String> keys) {
    return keys.stream().map(key -> List.of(name, key)).toList();
  }

  private Outcome check(List<String> keys, Result result) {
    if (!result.isConfirmed()) {
      // The connection may be lost, and the guarantees end with it.
      highest.clear();
      isModeSet = false;
      return result.outcome();
    }
    List<Reply> replies = result.reply().items();
    for (int i = 0; i < keys.size(); i++) {
      long value = ReceiptClient.number(replies.get(i));
      Long before = highest.put(keys.get(i), value);
      if (before != null && value < before) {
        findings.add(
            new Violation(
                Check.SESSION_GUARANTEES,
                keys.get(i) + " was " + value + " after this connection had seen " + before));
      }
    }
    return Outcome.CONFIRMED;
  }
}
