package io.vedette.transport;

import java.util.Arrays;
import java.util.concurrent.Executor;

/**
 * Decides how long an idle event loop pauses to let requests accumulate, like interrupt coalescing
 * in a network card. Waking up for a request costs about as much as serving it.
 *
 * <p>The loop pauses only if several requests are expected during the pause, and if the pause is
 * short compared with the interval between two requests on one connection. A few clients that send
 * requests back to back are therefore never delayed. Does no I/O; confined to the loop's thread.
 */
public final class RequestCoalescing {
  /** So many requests are judged together. */
  static final int WINDOW = 256;

  /** The kernel lets a sleep last so much longer than it was asked to: there is no shorter one. */
  static final long SHORTEST_NS = 50_000;

  /** A pause is at most this part of the time between two requests of a connection. */
  private static final int PART_OF_INTERVAL = 4;

  /** That need not hold for so many of a window: some follow each other closely by chance. */
  private static final int MAX_HASTY = WINDOW / 16;

  /** A pause must be expected to gather so many. */
  private static final int MIN_GATHERED = 4;

  /** Pauses are multiples of the shortest, up to this one. */
  private static final int MAX_STEPS = 20;

  /** Requests of this window, by how many steps of a pause their connections can afford. */
  private final int[] affording = new int[MAX_STEPS + 1];

  private int allowedSteps;
  private int requests;
  private long windowSinceNs;
  private long nowNs;
  private long pauseNs;
  private boolean hasHeard;

  /** That of an event loop, which all of its ports share. */
  public static RequestCoalescing of(Executor loop) {
    return EventLoopThreads.coalescing(loop);
  }

  /** Sets the longest pause; 0: there are none. */
  public void setMaxPause(long longestNs) {
    allowedSteps = (int) Math.min(MAX_STEPS, longestNs / SHORTEST_NS);
    pauseNs = 0;
  }

  /**
   * A connection has brought requests.
   *
   * @param formerNs what this answered when it did so the last time
   */
  public long onRequests(long formerNs) {
    hasHeard = true;
    affording[Math.clamp((nowNs - formerNs) / (PART_OF_INTERVAL * SHORTEST_NS), 0, MAX_STEPS)]++;
    if (++requests == WINDOW) {
      judge();
    }
    return nowNs;
  }

  private void judge() {
    int steps = 0;
    for (int hasty = affording[0]; hasty <= MAX_HASTY && steps < allowedSteps; ) {
      hasty += affording[++steps];
    }
    pauseNs = isWorthwhile(steps * SHORTEST_NS) ? steps * SHORTEST_NS : 0;
    windowSinceNs = nowNs;
    requests = 0;
    Arrays.fill(affording, 0);
  }

  /** Whether this window may still turn out to be so crowded that such a pause gathers enough. */
  private boolean isWorthwhile(long ns) {
    return ns * WINDOW >= MIN_GATHERED * (nowNs - windowSinceNs);
  }

  /** The loop has done a turn; answers for how long to pause before the next, or 0. */
  long pauseNs(long atNs) {
    nowNs = atNs;
    // Where nothing came the crowd may be gone, and the loop sleeps until it is woken.
    boolean pauses = hasHeard && isWorthwhile(pauseNs);
    hasHeard = false;
    return pauses ? pauseNs : 0;
  }
}
