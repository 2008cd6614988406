package io.vedette.node.proxy.sample;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.slot.SampledName;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keeps a uniform sample of a proxy's recent transactions and scripts. Each period of five minutes
 * has a reservoir, and the last two are reported. A call that is not sampled costs one atomic
 * increment. Thread-safe and lock-free.
 */
public final class KeySampler {
  static final int SAMPLES_PER_PERIOD = 512;
  static final long PERIOD_MS = 300_000;

  private record Reservoir(
      long period, AtomicLong calls, AtomicReferenceArray<List<String>> samples) {
    Reservoir(long period) {
      this(period, new AtomicLong(), new AtomicReferenceArray<>(SAMPLES_PER_PERIOD));
    }
  }

  /** The reservoirs of the last even and the last odd period with a call. */
  private final AtomicReferenceArray<Reservoir> reservoirs = new AtomicReferenceArray<>(2);

  /** Counts a transaction or script. Returns the sample to fill, or null if it is not sampled. */
  public KeySample tryBegin(long nowMs) {
    Reservoir reservoir = reservoirOf(Math.floorDiv(nowMs, PERIOD_MS));
    long earlierCalls = reservoir.calls.getAndIncrement();
    long index =
        earlierCalls < SAMPLES_PER_PERIOD ? earlierCalls : pseudoRandomBelow(earlierCalls + 1);
    return index < SAMPLES_PER_PERIOD
        ? new KeySample(names -> reservoir.samples.set((int) index, names))
        : null;
  }

  private Reservoir reservoirOf(long period) {
    int index = Math.floorMod(period, 2);
    Reservoir found = reservoirs.get(index);
    if (found == null || found.period < period) {
      reservoirs.compareAndSet(index, found, new Reservoir(period));
      return reservoirs.get(index);
    }
    return found;
  }

  /** Hashes the bound, which differs for each call, so the event loops share no generator. */
  private static long pseudoRandomBelow(long bound) {
    long goldenRatio = 0x9E3779B97F4A7C15L;
    long hash = bound * goldenRatio;
    hash = (hash ^ hash >>> 32) * goldenRatio;
    return Math.unsignedMultiplyHigh(hash, bound);
  }

  /**
   * Writes the reply to {@code CLIENT KEY-SAMPLES}. For each period, it has the number of calls and
   * the samples, each of which is an array of {@linkplain SampledName names}.
   */
  public void report(ReplyBuffer out, long nowMs) {
    long oldestPeriod = Math.floorDiv(nowMs, PERIOD_MS) - 1;
    List<Reservoir> recent = present(reservoirs).filter(it -> it.period >= oldestPeriod).toList();
    out.array(recent.size());
    for (Reservoir reservoir : recent) {
      List<List<String>> samples = present(reservoir.samples).toList();
      out.array(2);
      out.integer(reservoir.calls.get());
      out.array(samples.size());
      for (List<String> names : samples) {
        out.array(names.size());
        names.forEach(name -> out.bulk(name.getBytes(StandardCharsets.ISO_8859_1)));
      }
    }
  }

  private static <T> Stream<T> present(AtomicReferenceArray<T> array) {
    return IntStream.range(0, array.length()).mapToObj(array::get).filter(Objects::nonNull);
  }
}
