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
  private long asked;

  // ---- shard's thread

  /** The disk gets a task that is not waited for. */
  void onAsyncTask() {
    if (disk != null) {
      disk.release();
    }
  }

  /** The disk is about to get a task that is waited for. */
  void begin() {
    waiting = Thread.currentThread();
    asked++;
    if (disk != null) {
      disk.follow();
    }
  }

  /** Waits until that task has been answered, but no longer than this; returns whether it was. */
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

  /** A task that is waited for has been answered; in the order in which they were given. */
  void answered() {
    answered = answered + 1;
    LockSupport.unpark(waiting);
    if (disk == null) {
      disk = CpuAffinity.ofCurrentThread();
    }
  }
}
