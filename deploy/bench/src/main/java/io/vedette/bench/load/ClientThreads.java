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
  /** The workload of one client. */
  public interface Work {
    void run(RespClient client, int number) throws IOException;
  }

  private final List<Thread> threads = new ArrayList<>();
  private final AtomicReference<Exception> failure = new AtomicReference<>();

  private ClientThreads() {}

  /** Connects and starts {@code count} clients, numbered from 0. */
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

  /** Returns whether any client is still running. */
  boolean isAnyRunning() {
    return threads.stream().anyMatch(Thread::isAlive);
  }

  /** Waits for all clients and rethrows the first failure. */
  public void join() {
    try {
      for (Thread thread : threads) {
        thread.join();
      }
    } catch (InterruptedException e) {
      throw ClusterException.interrupted(e);
    }
    Exception first = failure.get();
    if (first != null) {
      throw new ClusterException("a client failed: " + first.getMessage(), first);
    }
  }
}
