package io.vedette.runtime.process;

/**
 * Identifies the threads that run the synthetic load after a start. They log nothing and use no
 * TLS. The mark is the thread's name, because a shared thread that one of them starts must not
 * inherit it.
 */
public final class WarmUpThreads {
  /** The prefix of their names. */
  public static final String NAME = "warm-up";

  /** The name of the directory that holds their files, without the process ID at its end. */
  public static final String DIRECTORY_PREFIX = "temp-warm-up-";

  private WarmUpThreads() {}

  /** Runs a task on a new such thread, unless {@code VEDETTE_WARM_UP} is {@code never}. */
  public static void startIfEnabled(Runnable task) {
    if (!"never".equals(System.getenv("VEDETTE_WARM_UP"))) {
      Thread.ofPlatform().daemon().name(NAME).start(task);
    }
  }

  public static boolean isCurrent() {
    return Thread.currentThread().getName().startsWith(NAME);
  }
}
