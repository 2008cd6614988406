package io.vedette.node.proxy.client.shared;

import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;

/** Records the one SAVE or BGSAVE that a proxy coordinates at a time. Thread-safe. */
public final class RunningSave {
  private final AtomicBoolean isRunning = new AtomicBoolean();
  private volatile OptionalLong heldLastSaveSeconds = OptionalLong.empty();

  public boolean tryBegin() {
    return isRunning.compareAndSet(false, true);
  }

  /**
   * Fixes the reply to LASTSAVE until the end, because a new master would report an unrelated time.
   */
  public void holdLastSave(long unixSeconds) {
    heldLastSaveSeconds = OptionalLong.of(unixSeconds);
  }

  public OptionalLong heldLastSaveSeconds() {
    return heldLastSaveSeconds;
  }

  public void end() {
    heldLastSaveSeconds = OptionalLong.empty();
    isRunning.set(false);
  }
}
