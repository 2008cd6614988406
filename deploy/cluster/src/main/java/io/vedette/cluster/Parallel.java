package io.vedette.cluster;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs blocking queries concurrently, on virtual threads. */
public final class Parallel {
  private Parallel() {}

  /** Waits for all calls and returns their results in input order. */
  public static <T, R> List<R> each(List<T> asked, Function<T, R> question) {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<R>> answers =
          asked.stream().map(one -> threads.submit(() -> question.apply(one))).toList();
      return answers.stream().map(Parallel::answer).toList();
    }
  }

  /** Starts a call in the background. The returned supplier waits for its result. */
  public static <R> Supplier<R> start(Callable<R> question) {
    FutureTask<R> task = new FutureTask<>(question);
    Thread.startVirtualThread(task);
    return () -> answer(task);
  }

  private static <R> R answer(Future<R> future) {
    try {
      return future.get();
    } catch (ExecutionException e) {
      throw new ClusterException("cannot query the cluster: " + e.getCause(), e);
    } catch (InterruptedException e) {
      throw ClusterException.interrupted(e);
    }
  }
}
