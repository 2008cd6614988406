package io.vedette.cluster;

import io.vedette.runtime.process.ProcessSignals;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/** Lets a command clean up after SIGINT, SIGTERM or SIGHUP, before the JVM exits. */
public final class StopSignal {
  /** Programs such as {@code timeout} send their signal twice, which must not skip the cleanup. */
  private static final long FORCED_EXIT_DELAY_MS = 3_000;

  private StopSignal() {}

  /**
   * Runs a command and returns its exit status.
   *
   * @param stop called on another thread after a signal; it must make the command return or throw
   */
  public static int run(IntSupplier command, Runnable stop) {
    // The JVM exits when its shutdown hooks return.
    CompletableFuture<Void> finished = new CompletableFuture<>();
    Runnable onSignal =
        () -> {
          if (!finished.isDone()) {
            CompletableFuture.delayedExecutor(FORCED_EXIT_DELAY_MS, TimeUnit.MILLISECONDS)
                .execute(() -> allowForcedExit(finished));
            stop.run();
            finished.join();
          }
        };
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(onSignal));
    try {
      return command.getAsInt();
    } catch (ClusterException e) {
      // After a signal, the JVM could exit before a caller has reported it.
      return e.report();
    } finally {
      finished.complete(null);
    }
  }

  private static void allowForcedExit(CompletableFuture<Void> finished) {
    ProcessSignals.listen(_ -> finished.complete(null));
    System.err.println("vedette: still cleaning up; press Ctrl-C again to exit without that");
  }
}
