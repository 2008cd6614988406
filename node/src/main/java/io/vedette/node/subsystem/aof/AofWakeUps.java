package io.vedette.node.subsystem.aof;

import java.util.function.LongConsumer;

/**
 * Requests the wake-ups of an {@link AppendOnlyFile} that no pending one covers. An immediate
 * wake-up leaves the timer in place, so that all writes before an fsync share one timer. Confined
 * to the shard's thread.
 */
final class AofWakeUps {
  private final LongConsumer wakeAfterNs;
  private boolean isQueued;
  private long timerAtNs = FsyncScheduler.NEVER;

  /**
   * @param wakeAfterNs see {@link AofDisk#wakeAfter}
   */
  AofWakeUps(LongConsumer wakeAfterNs) {
    this.wakeAfterNs = wakeAfterNs;
  }

  /** Requests a wake-up after the commands that have already arrived. */
  void requestNow() {
    if (!isQueued) {
      isQueued = true;
      wakeAfterNs.accept(0);
    }
  }

  void requestAfter(long nowNs, long delayNs) {
    if (delayNs <= 0) {
      requestNow();
    } else if (!isQueued && nowNs + delayNs < timerAtNs) {
      timerAtNs = nowNs + delayNs;
      wakeAfterNs.accept(delayNs);
    }
  }

  /** Records a wake-up. If both kinds are on their way, it does not matter which arrives first. */
  void onWakeUp() {
    if (isQueued) {
      isQueued = false;
    } else {
      timerAtNs = FsyncScheduler.NEVER;
    }
  }

  boolean isPending() {
    return isQueued || timerAtNs != FsyncScheduler.NEVER;
  }
}
