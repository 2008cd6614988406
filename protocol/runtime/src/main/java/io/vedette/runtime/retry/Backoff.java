package io.vedette.runtime.retry;

/**
 * Exponential backoff: the delay doubles with each failure, up to a limit. It uses no clock and no
 * random numbers. The caller counts the failures and does the waiting.
 */
public record Backoff(long firstMs, long maxMs) {
  /** Returns the delay after this many consecutive failures, counted from 1. */
  public long delayMs(long failures) {
    long doublings = Math.max(0, failures - 1);
    return doublings < Long.numberOfLeadingZeros(firstMs)
        ? Math.min(firstMs << doublings, maxMs)
        : maxMs;
  }
}
