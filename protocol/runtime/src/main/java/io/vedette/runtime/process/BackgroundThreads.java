package io.vedette.runtime.process;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Runs occasional tasks that may block. They belong to no {@linkplain MemberContext member}. The
 * JVM's common pool does not suit them: it has one thread on two cores, so a hung disk or an
 * embedding application could stop them all.
 */
public final class BackgroundThreads {
  public static final Executor EXECUTOR =
      Executors.newCachedThreadPool(
          Thread.ofPlatform()
              .daemon()
              .name("background")
              .inheritInheritableThreadLocals(false)
              .factory());

  private BackgroundThreads() {}

  public static Executor delayed(long delayMs) {
    return CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS, EXECUTOR);
  }
}
