package io.vedette.auth.login;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Limits failed logins per source address with a token bucket of {@link #PER_SECOND} failures per
 * second. While the bucket is empty, every attempt is rejected, even with the correct password.
 * Redis has no such limit, but without one a dictionary attack on a fast server takes seconds.
 *
 * <p>Thread-safe: all event loops of a port share one instance.
 */
public final class AuthRateLimiter {
  /** The failures allowed per address and second, which is also the burst size. */
  static final int PER_SECOND = 100;

  /** The maximum number of tracked addresses. The one with the oldest failure is evicted first. */
  static final int MAX_ADDRESSES = 4096;

  private static final double PER_MS = PER_SECOND / 1000.0;

  private record Left(double guesses, long atMs) {}

  private final Map<String, Left> byAddress = new LinkedHashMap<>();

  /** Whether the address may attempt a login now. */
  synchronized boolean allows(String address, long nowMs) {
    Left left = byAddress.get(address);
    return left == null || refilled(left, nowMs) >= 1;
  }

  synchronized void recordFailure(String address, long nowMs) {
    Left left = byAddress.remove(address);
    double guesses = left == null ? PER_SECOND : refilled(left, nowMs);
    if (byAddress.size() >= MAX_ADDRESSES) {
      byAddress.remove(byAddress.keySet().iterator().next());
    }
    byAddress.put(address, new Left(Math.max(0, guesses - 1), nowMs));
  }

  private static double refilled(Left left, long nowMs) {
    double gained = Math.max(0, nowMs - left.atMs) * PER_MS;
    return Math.min(PER_SECOND, left.guesses + gained);
  }
}
