package io.vedette.bench.load;

import io.vedette.bench.server.BenchServer;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** Runs load clients, each on its own thread. A failure in any of them fails the measurement. */
public final class ClientThreads {
  /** What one client does. */
  public interface Work {
    void run(RespClient client, int number) throws IOException;
  }

  private final List<Thread> threads = new ArrayList<>();
  private final AtomicReference<Exception> failure = new AtomicReference<>();

  private ClientThreads() {}

  /** Connects so many clients, numbered from 0, and lets them work. */
  public static ClientThreads start(BenchServer server, Thread.Builder kind, int count, Work work) {
    ClientThreads clients = new ClientThreads();
    for (int i = 0; i < count; i++) {
      int number = i;
      clients.threads.add(kind.start(() -> clients.run(server, number, work)));
    }
    return clients;
  }

  private void run(BenchServer server, int number, Work work) {
    try (RespClient client = server.connect()) {
      work.run(client, number);
    } catch (IOException | RuntimeException e) {
      failure.compareAndSet(null, e);
    }
  }

  /** Whether one of them still works. */
  boolean areWorking() {
    return threads.stream().anyMatch(Thread::isAlive);
  }

  /** Waits until all have ended; throws what failed first. */
  public void join() {
    try {
      for (Thread thread : threads) {
        thread.join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClusterException("interrupted", e);
    }
    Exception first = failure.get();
    if (first != null) {
      throw new ClusterException("a client failed: " + first.getMessage(), first);
    }
  }
}
