package io.vedette.backup;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Overlaps the latency of many small requests to a destination, with bounded memory. */
public final class ParallelRequests {
  /**
   * The maximum number of parallel requests in a restore, which holds up to this many segments in
   * memory.
   */
  public static final int MAX_FOR_RESTORE = 32;

  /**
   * The maximum number of parallel requests in a sentinel, which has little memory and must stay
   * responsive.
   */
  public static final int MAX_IN_BACKGROUND = 4;

  public interface Request<T, R> {
    R send(T item) throws IOException;
  }

  public interface Receiver<T, R> {
    void accept(T item, R result) throws IOException;
  }

  private ParallelRequests() {}

  /**
   * Passes the results to the receiver in order, on the calling thread. A failure cancels the rest.
   */
  public static <T, R> void run(
      List<T> items, int maxParallel, Request<T, R> request, Receiver<T, R> receiver)
      throws IOException {
    if (items.size() == 1 || maxParallel == 1) {
      for (T item : items) {
        receiver.accept(item, request.send(item));
      }
      return;
    }
    Deque<FutureTask<R>> running = new ArrayDeque<>();
    Iterator<T> waiting = items.iterator();
    try {
      for (T item : items) {
        while (running.size() < maxParallel && waiting.hasNext()) {
          T next = waiting.next();
          running.add(new FutureTask<>(() -> request.send(next)));
          Thread.startVirtualThread(running.getLast());
        }
        receiver.accept(item, running.getFirst().get());
        running.removeFirst();
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the requests were canceled");
    } finally {
      running.forEach(task -> task.cancel(true));
    }
  }
}
