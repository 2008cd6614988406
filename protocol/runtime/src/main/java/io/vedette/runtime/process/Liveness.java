package io.vedette.runtime.process;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Checks that threads are responsive by running an empty task on each of them. */
public final class Liveness {
  private Liveness() {}

  /** Completes when every thread has run a task, on the last thread to do so. */
  public static CompletableFuture<Void> of(List<? extends Executor> threads) {
    return CompletableFuture.allOf(
        threads.stream()
            .map(thread -> CompletableFuture.runAsync(() -> {}, thread))
            .toArray(CompletableFuture[]::new));
  }
}
