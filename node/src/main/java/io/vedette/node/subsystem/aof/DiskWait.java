package io.vedette.node.subsystem.aof;

import io.vedette.transport.CpuAffinity;
import java.util.concurrent.locks.LockSupport;

/**
 * Lets the shard's thread wait briefly for a task of the disk thread. The disk thread is pinned to
 * the waiting thread's CPU, where it starts sooner than on a busy or idle one.
 */
final class DiskWait {
  private volatile CpuAffinity disk;
  private volatile Thread waiting;
  private volatile long answered;
  private volatile long finished;
  private long asked;
  private long submitted;

  // ---- shard's thread

  /** Called when a task is submitted without waiting for it. */
  void onAsyncTask() {
    submitted++;
    if (disk != null) {
      disk.release();
    }
  }

  /** Called before submitting a task that will be awaited. */
  void begin() {
    waiting = Thread.currentThread();
    asked++;
    submitted++;
    if (disk != null) {
      disk.follow();
    }
  }

  /** Whether the disk thread has finished all tasks, and the work that follows their results. */
  boolean isIdle() {
    return finished == submitted;
  }

  /** Waits at most {@code maxNs} for the task; returns whether it has finished. */
  boolean await(long maxNs) {
    long endNs = System.nanoTime() + maxNs;
    long leftNs = maxNs;
    while (answered < asked && leftNs > 0) {
      LockSupport.parkNanos(this, leftNs);
      leftNs = endNs - System.nanoTime();
    }
    return answered == asked;
  }

  // ---- disk's thread

  /** Called when an awaited task has finished, in submission order. */
  void answered() {
    answered = answered + 1;
    LockSupport.unpark(waiting);
    if (disk == null) {
      disk = CpuAffinity.ofCurrentThread();
    }
  }

  void onFinished() {
    finished = finished + 1;
  }
}
