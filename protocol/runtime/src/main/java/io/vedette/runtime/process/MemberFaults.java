package io.vedette.runtime.process;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** The faults that a test has injected into one run of an embedded member. Thread-safe. */
public final class MemberFaults {
  private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();
  private volatile boolean isIsolated;
  private volatile long delayNs;
  private volatile AtomicBoolean isDropPending = new AtomicBoolean();

  MemberFaults() {}

  public void isolate() {
    isIsolated = true;
  }

  public boolean isIsolated() {
    return isIsolated;
  }

  /** Sets the delay of all output, including the output that is already waiting. */
  public void delay(Duration delay) {
    delayNs = delay.toNanos();
    listeners.forEach(Runnable::run);
  }

  public long delayNs() {
    return delayNs;
  }

  /**
   * Makes a proxy drop its next reply to a write.
   *
   * @param isPending true until a reply is dropped; proxies that share it drop one reply in all
   */
  public void dropNextReply(AtomicBoolean isPending) {
    isDropPending = isPending;
  }

  public boolean isDropPending() {
    return isDropPending.get();
  }

  /** Returns true to the one caller that must drop its reply. */
  public boolean tryTakeDrop() {
    return isDropPending.compareAndSet(true, false);
  }

  /** Ends all faults of this member. */
  public void heal() {
    isDropPending = new AtomicBoolean();
    isIsolated = false;
    delay(Duration.ZERO);
  }

  /** Adds a listener that runs, on any thread, when traffic that waits may be due earlier. */
  public void addListener(Runnable listener) {
    listeners.add(listener);
  }

  public void removeListener(Runnable listener) {
    listeners.remove(listener);
  }
}
