package io.vedette.drill.workload;

import io.vedette.drill.check.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures write stalls with single-key writes to each shard in turn. Transfers are unsuitable,
 * because they also wait for each other's locks.
 */
final class StallProbe implements ChaosClient {
  private final List<String> keys;
  private final AtomicLong longestNs = new AtomicLong();
  private int next;

  StallProbe(ChaosKeys placement) {
    this.keys = placement.keys("probe", 1);
  }

  /** Returns the highest latency since the previous call. Thread-safe. */
  double takeLongestMs() {
    return longestNs.getAndSet(0) / 1e6;
  }

  @Override
  public ChaosWorkload workload() {
    return ChaosWorkload.SINGLE_KEY;
  }

  @Override
  public List<String> keys() {
    return keys;
  }

  @Override
  public Optional<Outcome> step(ChaosConnection session) {
    next = (next + 1) % keys.size();
    long startNs = System.nanoTime();
    Outcome outcome = session.call("INCR", keys.get(next)).outcome();
    longestNs.accumulateAndGet(System.nanoTime() - startNs, Math::max);
    return Optional.of(outcome);
  }
}
