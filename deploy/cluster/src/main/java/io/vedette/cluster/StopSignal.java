package io.vedette.cluster;

import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;

/** Lets a command clean up after SIGINT, SIGTERM or SIGHUP, before the JVM exits. */
public final class StopSignal {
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
}
