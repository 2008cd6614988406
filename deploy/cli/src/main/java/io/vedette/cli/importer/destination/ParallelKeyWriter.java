package io.vedette.cli.importer.destination;

import io.vedette.cli.importer.connection.ImportEndpoint;
import io.vedette.cli.importer.value.DumpedKey;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/**
 * Distributes keys over several {@link KeyWriter}s, preserving the order for each key. Each writer
 * sends one batch in the background while its next batch fills. Not thread-safe.
 */
public final class ParallelKeyWriter implements AutoCloseable {
  private static final int CONNECTIONS = 4;
  private static final int BATCH_BYTES = 512 * 1024;

  /** A batch of this size is sent alone, so that several huge values do not exhaust the heap. */
  private static final int LARGE_BATCH_BYTES = 32 << 20;

  /** An estimate of what a command needs besides its key and value. */
  private static final int COMMAND_OVERHEAD_BYTES = 64;

  private static final class Connection {
    private final KeyWriter writer;
    private List<DumpedKey> batch = new ArrayList<>();
    private int database;
    private long batchBytes;
    private CompletableFuture<Void> inFlight = CompletableFuture.completedFuture(null);

    Connection(KeyWriter writer) {
      this.writer = writer;
    }

    void flush() {
      if (!batch.isEmpty()) {
        join(inFlight);
        List<DumpedKey> values = batch;
        int index = database;
        inFlight =
            CompletableFuture.runAsync(
                () -> writer.write(index, values), Thread::startVirtualThread);
        batch = new ArrayList<>();
        batchBytes = 0;
      }
    }
  }

  private final List<Connection> connections;

  public ParallelKeyWriter(
      ImportEndpoint target, TargetLimits limits, ImportConfirmation confirmation) {
    connections =
        Stream.generate(() -> new Connection(new KeyWriter(target, limits, confirmation)))
            .limit(CONNECTIONS)
            .toList();
  }

  /** Waits for a task, and rethrows its failure. */
  public static <T> T join(CompletableFuture<T> task) {
    try {
      return task.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException failure ? failure : e;
    }
  }

  /** Queues a key to be overwritten, or to be deleted if it does not exist. */
  public void write(int database, DumpedKey value) {
    Connection connection = connections.get(Math.floorMod(value.key().hashCode(), CONNECTIONS));
    if (connection.database != database) {
      connection.flush();
      connection.database = database;
    }
    connection.batch.add(value);
    connection.batchBytes +=
        COMMAND_OVERHEAD_BYTES
            + value.key().length()
            + switch (value.content()) {
              case DumpedKey.Missing _ -> 0;
              case DumpedKey.Text(byte[] bytes) -> bytes.length;
              case DumpedKey.Payload(byte[] bytes) -> bytes.length;
              case DumpedKey.Elements _ -> BATCH_BYTES;
            };
    if (connection.batchBytes >= LARGE_BATCH_BYTES) {
      drain();
    } else if (connection.batchBytes >= BATCH_BYTES) {
      connection.flush();
    }
  }

  /** Executes an idempotent command that has no keys, after all queued writes. */
  public void executeIdempotent(int database, byte[]... command) {
    drain();
    connections.getFirst().writer.executeIdempotent(database, command);
  }

  /**
   * Executes idempotent commands atomically, after all queued writes. Returns false if the target
   * refuses that.
   */
  public boolean tryTransaction(int database, List<byte[][]> commands) {
    drain();
    return connections.getFirst().writer.tryTransaction(database, commands);
  }

  /** Returns when the target has executed all queued writes. */
  public void drain() {
    connections.forEach(Connection::flush);
    connections.forEach(connection -> join(connection.inFlight));
  }

  @Override
  public void close() {
    connections.forEach(connection -> connection.writer.close());
  }
}
