package io.vedette.transport;

import java.util.Arrays;
import java.util.concurrent.Executor;

/**
 * Decides how long an idle event loop pauses to let input accumulate, like interrupt coalescing in
 * a network card. Waking up for a request costs about as much as serving it.
 *
 * <p>The loop pauses only if several requests are expected during the pause, and if the pause is
 * short compared with the interval between two requests on one connection. A few clients that send
 * requests back to back are therefore never delayed.
 *
 * <p>A loop that only applies replication streams pauses for longer, unless it has recently seen a
 * request or been asked for an acknowledgment. The unread stream is already in this host's socket
 * buffers, so a failure of the master does not lose it. Does no I/O; confined to the loop's thread.
 */
public final class RequestCoalescing {
  /** The number of reads, or of replicated commands, that are evaluated together. */
  static final int WINDOW = 256;

  /** The kernel's default timer slack, which makes every sleep this much longer than requested. */
  static final long TIMER_SLACK_NS = 50_000;

  /** The pause of a loop whose only input is replication streams. */
  static final long STREAM_PAUSE_NS = 1_000_000;

  /** How long after a client's request the loop does not pause for streams. */
  static final long CLIENTS_ACTIVE_NS = 250_000_000;

  /** A pause is at most this fraction of the interval between a connection's requests. */
  private static final int INTERVAL_DIVISOR = 4;

  /**
   * How many reads per window may come from connections that do not tolerate the chosen pause,
   * because request intervals vary by chance.
   */
  private static final int MAX_OUTLIERS = WINDOW / 16;

  /** A pause must be expected to collect this many reads or replicated commands. */
  private static final int MIN_BATCH = 4;

  /** Pauses are multiples of the timer slack, up to this factor. */
  private static final int MAX_STEPS = 20;

  /**
   * The number of reads in this window, indexed by the longest pause, in steps, that their
   * connection tolerates.
   */
  private final int[] readsBySteps = new int[MAX_STEPS + 1];

  private int allowedSteps;
  private long turnStartNs;

  private int reads;
  private long windowStartNs;
  private long requestPauseNs;
  private boolean hasRequests;
  private long streamsMayPauseAtNs = Long.MIN_VALUE;

  private int streamCommands;
  private long streamWindowStartNs;
  private boolean isStreamBusy;
  private boolean hasStream;

  /** Returns the instance of an event loop, which all of its connections share. */
  public static RequestCoalescing of(Executor loop) {
    return EventLoopThreads.coalescing(loop);
  }

  /** Sets the longest pause for requests; 0 also turns off the pause for streams. */
  public void setMaxPause(long maxNs) {
    allowedSteps = (int) Math.min(MAX_STEPS, maxNs / TIMER_SLACK_NS);
    requestPauseNs = 0;
  }

  /**
   * Records a read of requests from a connection.
   *
   * @param previousNs the result of this method for the connection's previous read
   */
  public long onRequests(long previousNs) {
    hasRequests = true;
    onAwaitedInput();
    long steps = (turnStartNs - previousNs) / (INTERVAL_DIVISOR * TIMER_SLACK_NS);
    readsBySteps[Math.clamp(steps, 0, MAX_STEPS)]++;
    if (++reads == WINDOW) {
      endWindow();
    }
    return turnStartNs;
  }

  /** Records input that a client waits for, such as a master's request for an acknowledgment. */
  public void onAwaitedInput() {
    streamsMayPauseAtNs = turnStartNs + CLIENTS_ACTIVE_NS;
  }

  /** Records commands of a replication stream. */
  public void onStream(int commands) {
    hasStream = true;
    streamCommands += commands;
    if (streamCommands >= WINDOW) {
      isStreamBusy = isWorthwhile(STREAM_PAUSE_NS, streamWindowStartNs);
      streamWindowStartNs = turnStartNs;
      streamCommands = 0;
    }
  }

  private void endWindow() {
    int steps = 0;
    for (int outliers = readsBySteps[0]; outliers <= MAX_OUTLIERS && steps < allowedSteps; ) {
      outliers += readsBySteps[++steps];
    }
    long pauseNs = steps * TIMER_SLACK_NS;
    requestPauseNs = isWorthwhile(pauseNs, windowStartNs) ? pauseNs : 0;
    windowStartNs = turnStartNs;
    reads = 0;
    Arrays.fill(readsBySteps, 0);
  }

  /**
   * Whether the input rate in the current window is high enough for this pause to collect a batch.
   */
  private boolean isWorthwhile(long pauseNs, long startNs) {
    return pauseNs * WINDOW >= MIN_BATCH * (turnStartNs - startNs);
  }

  /** Records that the loop starts to handle input. */
  void startTurn(long nowNs) {
    turnStartNs = nowNs;
  }

  /**
   * Ends a loop iteration. After an iteration without input there is no pause, so an idle loop
   * stays asleep.
   *
   * @return how long to pause if the loop has no work; 0 for no pause
   */
  long endTurn() {
    long pauseNs = 0;
    if (hasRequests) {
      pauseNs = isWorthwhile(requestPauseNs, windowStartNs) ? requestPauseNs : 0;
    } else if (hasStream && isStreamBusy && allowedSteps > 0 && turnStartNs > streamsMayPauseAtNs) {
      pauseNs = isWorthwhile(STREAM_PAUSE_NS, streamWindowStartNs) ? STREAM_PAUSE_NS : 0;
    }
    hasRequests = false;
    hasStream = false;
    return pauseNs;
  }
}
