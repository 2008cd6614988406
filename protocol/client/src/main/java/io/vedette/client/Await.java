package io.vedette.client;

import java.io.IOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for conditions in other processes. */
public final class Await {
  private static final int MIN_POLL_MS = 20;
  private static final int MAX_POLL_MS = 500;
  private static final int TIMEOUT_MS = 1000;

  private Await() {}

  /**
   * Waits for the condition; returns false on a timeout. A slow check runs less often, because it
   * takes CPU time from the processes that it waits for.
   */
  public static boolean until(Duration bound, BooleanSupplier condition) {
    long deadline = System.nanoTime() + bound.toNanos();
    long checkNanos = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > deadline) {
        return false;
      }
      try {
        long checkMs = (System.nanoTime() - checkNanos) / 1_000_000;
        Thread.sleep(Math.clamp(4 * checkMs, MIN_POLL_MS, MAX_POLL_MS));
        checkNanos = System.nanoTime();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
    return true;
  }

  /** Whether a server answers {@code PING} at this address. */
  public static boolean answersPing(Address at) {
    try (RespClient client = RespClient.connect(at, TIMEOUT_MS)) {
      return client.call("PING").is("PONG");
    } catch (IOException e) {
      return false;
    }
  }
}
