package io.vedette.drill.load;

import io.vedette.cluster.ClusterException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Runs the clients of a drill, each on its own thread and at a steady rate. */
public final class LoadThreads {
  /** A client. Only its own thread calls it. */
  public interface Client {
    /** Runs one operation. Returns false if the client cannot continue. */
    boolean step() throws InterruptedException;

    /** Releases the connection after the last operation. */
    void finish() throws InterruptedException;
  }

  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean isStopped;

  public void start(Client client, long intervalNanos) {
    threads.add(Thread.ofPlatform().daemon().start(() -> run(client, intervalNanos)));
  }

  private void run(Client client, long intervalNanos) {
    try {
      long nextNanos = System.nanoTime();
      while (!isStopped && client.step()) {
        // A client does not make up for the operations that it missed during a stall.
        nextNanos = Math.max(nextNanos + intervalNanos, System.nanoTime() - intervalNanos);
        LockSupport.parkNanos(nextNanos - System.nanoTime());
      }
      client.finish();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Stops all clients, and waits for the current operation of each. */
  public void stop(Duration timeoutPerClient) {
    isStopped = true;
    try {
      for (Thread thread : threads) {
        thread.join(timeoutPerClient);
      }
    } catch (InterruptedException e) {
      throw ClusterException.interrupted(e);
    }
  }
}
