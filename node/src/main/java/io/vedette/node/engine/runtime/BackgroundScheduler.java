package io.vedette.node.engine.runtime;

import java.util.ArrayDeque;
import java.util.Locale;
import java.util.Queue;

/**
 * Shares a shard's thread between its clients and its background jobs. Jobs take turns in slices of
 * {@link #SLICE_NS}. One slice runs per iteration of the event loop, so jobs use all idle time. On
 * a busy shard, the time spent on clients also earns slices, at a rate that grows while a job stays
 * unfinished. Confined to the shard's thread.
 */
public final class BackgroundScheduler {
  /** How long a job may run before clients are served again. */
  public static final long SLICE_NS = 100_000;

  /** A job that has been unfinished for this long gets its maximum share of the shard's time. */
  private static final long FULL_SHARE_AFTER_NS = 1_000_000_000;

  /** Limits the slices that run in a row after one long client batch. */
  private static final long MAX_CREDIT_NS = 10 * SLICE_NS;

  /**
   * The kinds of background job, each with its maximum time share relative to client work. A job
   * whose work is caused by clients may take as much time as the clients do.
   */
  public enum Kind {
    EXPIRY(1),
    EVICTION(1),
    FULL_RESYNC(1),
    SLOT_IMPORT(1),
    SNAPSHOT(0.25),
    SLOT_CLEANUP(0.25),
    SLOT_SCAN(0.25);

    private final double maxShare;

    Kind(double maxShare) {
      this.maxShare = maxShare;
    }

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the INFO field that reports {@link #backlogMs}. */
    public String infoField() {
      return "backlog_" + label() + "_ms";
    }
  }

  /** Work that is done in slices. A slice that leaves work undone calls {@link #request}. */
  public final class Job {
    private final Kind kind;
    private final Runnable slice;
    private boolean isQueued;
    private long behindSinceNs;

    private Job(Kind kind, Runnable slice) {
      this.kind = kind;
      this.slice = slice;
    }

    /** Asks for one more slice. */
    public void request() {
      if (!isQueued) {
        isQueued = true;
        behindSinceNs = running == this ? behindSinceNs : clock.monotonicNs();
        queue.add(this);
        armTimer();
      }
    }

    /** Asks for a slice after a delay, for a job that cannot make progress now. */
    public void requestAfter(long delayMs) {
      timer.schedule(delayMs, new Wake(this));
    }
  }

  public sealed interface Message extends SubsystemMessage {
    @Override
    default boolean accessesData() {
      return true;
    }
  }

  private enum NextSlice implements Message {
    INSTANCE
  }

  private record Wake(Job job) implements Message {}

  private final ShardClock clock;
  private final ShardRuntime.Timer timer;
  private final Queue<Job> queue = new ArrayDeque<>();
  private Job running;
  private boolean isTimerArmed;
  private long creditNs;

  public BackgroundScheduler(ShardClock clock, ShardRuntime.Timer timer, MessageRouter messages) {
    this.clock = clock;
    this.timer = timer;
    messages.register(Message.class, this::on);
  }

  /** Creates a job. It does not run until it is requested. */
  public Job newJob(Kind kind, Runnable slice) {
    return new Job(kind, slice);
  }

  private void on(Message message) {
    if (message instanceof Wake(Job job)) {
      job.request();
      return;
    }
    isTimerArmed = false;
    if (hasWork()) {
      // Deduct the slice from the earned time, but not below 0: slices that run while the shard is
      // idle must not reduce later ones.
      creditNs = Math.max(0, creditNs - SLICE_NS);
      runSlice();
      armTimer();
    }
  }

  private void armTimer() {
    if (!isTimerArmed && hasWork()) {
      isTimerArmed = true;
      timer.schedule(0, NextSlice.INSTANCE);
    }
  }

  public boolean hasWork() {
    return !queue.isEmpty();
  }

  /**
   * Runs background slices after a client batch, in proportion to the time that the batch took.
   *
   * @return whether any slice ran
   */
  public boolean afterClientWork(long startedNs) {
    long nowNs = clock.monotonicNs();
    double share = 0;
    for (Job job : queue) {
      double lag = Math.min(1, (double) (nowNs - job.behindSinceNs) / FULL_SHARE_AFTER_NS);
      share = Math.max(share, lag * job.kind.maxShare);
    }
    creditNs = Math.min(MAX_CREDIT_NS, creditNs + (long) (share * (nowNs - startedNs)));
    boolean hasRun = false;
    while (creditNs >= SLICE_NS && hasWork()) {
      runSlice();
      long endNs = clock.monotonicNs();
      creditNs -= Math.max(SLICE_NS, endNs - nowNs);
      nowNs = endNs;
      hasRun = true;
    }
    return hasRun;
  }

  private void runSlice() {
    running = queue.remove();
    running.isQueued = false;
    running.slice.run();
    running = null;
  }

  /** Returns for how long a job of this kind has had unfinished work; 0 if none has. */
  public long backlogMs(Kind kind) {
    long longestNs = 0;
    for (Job job : queue) {
      if (job.kind == kind) {
        longestNs = Math.max(longestNs, clock.monotonicNs() - job.behindSinceNs);
      }
    }
    return longestNs / 1_000_000;
  }
}
