package io.vedette.backup.storage;

import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Abandons a request that hangs, but only while its caller cannot wait. Each request runs on its
 * own thread, because a file system may ignore interrupts. {@link #create} has no deadline.
 *
 * @param isUrgent whether the timeout applies at the moment, also to requests in flight
 */
public record DeadlineStorage(BackupStorage storage, long timeoutMs, BooleanSupplier isUrgent)
    implements BackupStorage {
  private static final long POLL_MS = 100;
  private static final int BUFFER_BYTES = 64 << 10;

  /** A virtual thread that hangs in a file system would block the others. */
  private static final ExecutorService THREADS =
      Executors.newCachedThreadPool(
          Thread.ofPlatform()
              .name("destination")
              .daemon()
              .inheritInheritableThreadLocals(false)
              .factory());

  /** How long the caller of the current thread's request has waited. */
  private static final ScopedValue<AtomicLong> WAITED_MS = ScopedValue.newInstance();

  /** Restarts the timeout, if there is one. A listing calls it after each page. */
  static void restartTimeout() {
    if (WAITED_MS.isBound()) {
      WAITED_MS.get().set(0);
    }
  }

  @Override
  public BackupStorage directory(String name) {
    return new DeadlineStorage(storage.directory(name), timeoutMs, isUrgent);
  }

  @Override
  public Upload create(String name) throws IOException {
    return storage.create(name);
  }

  @Override
  public InputStream open(String name) throws IOException {
    InputStream file =
        new FilterInputStream(await(() -> storage.open(name))) {
          @Override
          public int read(byte[] bytes, int offset, int length) throws IOException {
            return await(() -> in.read(bytes, offset, length));
          }
        };
    return new BufferedInputStream(file, BUFFER_BYTES);
  }

  @Override
  public SortedMap<String, Long> sizes() throws IOException {
    return await(storage::sizes);
  }

  @Override
  public SortedMap<String, Long> sizesAfter(String start) throws IOException {
    return await(() -> storage.sizesAfter(start));
  }

  @Override
  public void write(String name, byte[] content) throws IOException {
    await(() -> {
      storage.write(name, content);
      return null;
    });
  }

  @Override
  public void delete(String name) throws IOException {
    await(() -> {
      storage.delete(name);
      return null;
    });
  }

  private <T> T await(Callable<T> request) throws IOException {
    AtomicLong waitedMs = new AtomicLong();
    Future<T> task =
        THREADS.submit(() -> ScopedValue.where(WAITED_MS, waitedMs).call(request::call));
    try {
      while (waitedMs.get() < timeoutMs || !isUrgent.getAsBoolean()) {
        try {
          return task.get(POLL_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
          waitedMs.addAndGet(POLL_MS);
        }
      }
      throw new IOException(storage + " does not respond");
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the request was canceled");
    } finally {
      task.cancel(true);
    }
  }

  @Override
  public String toString() {
    return storage.toString();
  }
}
