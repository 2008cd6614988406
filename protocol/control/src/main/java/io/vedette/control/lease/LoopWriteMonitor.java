package io.vedette.control.lease;

/**
 * Measures how long an event loop has been blocked in a write to a file. The loop marks each write,
 * and the control thread samples the mark. Only sampled time counts, so that a pause of the whole
 * process is not blamed on the disk.
 */
public final class LoopWriteMonitor {
  /** The most that one sample adds. Heartbeats arrive more often. */
  private static final long MAX_STEP_MS = 400;

  private static final ThreadLocal<LoopWriteMonitor> OF_THREAD =
      ThreadLocal.withInitial(LoopWriteMonitor::new);

  private record Sample(long write, long atMs, long blockedMs) {}

  /** Odd during a write. Only the loop changes it. */
  private volatile long write;

  private volatile Sample last = new Sample(0, 0, 0);

  /** Returns the monitor that all shard copies on the calling event loop share. */
  public static LoopWriteMonitor ofCurrentThread() {
    return OF_THREAD.get();
  }

  public void onWriteStarted() {
    write = write + 1;
  }

  /** Returns for how long the control thread has seen this write block. */
  public long onWriteEnded() {
    long ended = write;
    write = ended + 1;
    Sample sample = last;
    return sample.write == ended ? sample.blockedMs : 0;
  }

  /** Returns for how long the running write has blocked; 0 if there is none. */
  synchronized long sampleBlockedMs(long nowMs) {
    long running = write;
    if (running % 2 == 0) {
      return 0;
    }
    long blockedMs =
        running == last.write ? last.blockedMs + Math.clamp(nowMs - last.atMs, 0, MAX_STEP_MS) : 0;
    last = new Sample(running, nowMs, blockedMs);
    return blockedMs;
  }
}
