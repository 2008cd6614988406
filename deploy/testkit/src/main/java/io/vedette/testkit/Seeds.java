package io.vedette.testkit;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;

/**
 * Supplies the seeds of randomized tests. They are fixed, so that a commit gives the same result in
 * every run. {@code -Dvedette.seed=N} replaces them with one seed, and {@code -Dsim.seeds=N} runs
 * that many consecutive seeds.
 *
 * <p>Exploration changes the seed between runs in one JVM, so do not keep it in a static field.
 */
public final class Seeds {
  public static final String SEED_PROPERTY = "vedette.seed";

  /** The share of a loop's fixed seeds that runs. The quick tier sets it. */
  public static final String PERCENT_PROPERTY = "sim.percent";

  private static final String COUNT_PROPERTY = "sim.seeds";
  private static final long DEFAULT_SEED = 20_261_122;
  private static final AtomicInteger LARGEST_REQUEST = new AtomicInteger();

  private Seeds() {}

  /** Returns the seed of a test that runs once. */
  public static long one() {
    return one(DEFAULT_SEED);
  }

  /** Returns the seed of a test that runs once and has its own fixed seed. */
  public static long one(long fixed) {
    LARGEST_REQUEST.accumulateAndGet(1, Math::max);
    return number(SEED_PROPERTY).orElse(fixed);
  }

  /** Returns the seeds of a loop, starting at 0. See {@link #range(long, int)}. */
  public static long[] range(int count) {
    return range(0, count);
  }

  /**
   * Returns the seeds of a loop: consecutive ones, and then those that {@code regression-seeds.txt}
   * lists for the calling test class.
   */
  public static long[] range(long first, int count) {
    LARGEST_REQUEST.accumulateAndGet(count, Math::max);
    Optional<Long> chosen = number(SEED_PROPERTY);
    long from = chosen.orElse(first);
    long share = Math.ceilDiv(count * number(PERCENT_PROPERTY).orElse(100L), 100);
    long length = number(COUNT_PROPERTY).orElse(chosen.isPresent() ? 1L : share);
    LongStream regressions =
        chosen.isPresent() ? LongStream.empty() : RegressionSeeds.ofCallingTest();
    return LongStream.concat(LongStream.range(from, from + length), regressions)
        .distinct()
        .toArray();
  }

  /**
   * Returns the largest number of fixed seeds that a test has requested since the last call, or 0
   * if none.
   */
  public static int takeLargestRequest() {
    return LARGEST_REQUEST.getAndSet(0);
  }

  /** Unlike {@link Long#getLong}, this does not replace a mistyped value with the default. */
  private static Optional<Long> number(String property) {
    String value = System.getProperty(property);
    try {
      return Optional.ofNullable(value).map(Long::valueOf);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("-D" + property + " must be an integer: " + value, e);
    }
  }
}
