package io.vedette.runtime.process;

/** Starts and names the threads of the warm-up. */
public final class WarmUpThreads {
  /** The prefix of their names. */
  public static final String NAME = "warm-up";

  /** The name of the directory that holds their files, without the process ID at its end. */
  public static final String DIRECTORY_PREFIX = "temp-warm-up-";

  private WarmUpThreads() {}

  /**
   * Runs a task on a new thread, unless {@code VEDETTE_WARM_UP} is {@code never} or the CPU quota
   * is small.
   */
  public static void startIfEnabled(Runnable task) {
    if (!"never".equals(System.getenv("VEDETTE_WARM_UP")) && !CpuQuota.isSmall()) {
      Thread.ofPlatform().daemon().name(NAME).start(task);
    }
  }
}
