package io.vedette.drill.load;

import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Reads back and deletes the keys of a single-fault drill, after its clients have stopped. It
 * deletes them by name, so it neither scans the database nor touches another key.
 *
 * @param sharedKeys the keys that are in no write log, all with the same hash tag
 */
public record WrittenKeys(
    Address proxy, ClientAccess access, List<WriteLog> logs, List<String> sharedKeys) {
  private static final int BATCH_KEYS = 500;
  private static final int TIMEOUT_MS = 10_000;

  /** An aborted drill may have left a failover in progress. */
  private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(15);

  /** Records in each write what its key holds now. */
  public void readBack() throws IOException {
    try (RespClient client = RespClient.connect(proxy, TIMEOUT_MS, access).readFromMasters()) {
      for (List<Write> batch : batches()) {
        for (Write write : batch) {
          client.send("GET", write.key);
        }
        client.flush();
        for (Write write : batch) {
          Reply value = client.read();
          if (value instanceof Reply.Failure(String message)) {
            throw new IOException("cannot read back " + write.key + ": " + message);
          }
          write.readBack(value.text());
        }
      }
    }
  }

  /** Deletes all keys, including those of writes with an unknown outcome. */
  public void delete() throws IOException {
    LazyConnection connection =
        new LazyConnection(() -> RespClient.connect(proxy, TIMEOUT_MS, access), _ -> {});
    try {
      delete(connection, sharedKeys.stream());
      for (List<Write> batch : batches()) {
        delete(connection, batch.stream().map(write -> write.key));
      }
    } finally {
      connection.close();
    }
  }

  private static void delete(LazyConnection connection, Stream<String> keys) throws IOException {
    String[] command = Stream.concat(Stream.of("DEL"), keys).toArray(String[]::new);
    AtomicReference<IOException> failure = new AtomicReference<>();
    BooleanSupplier attempt =
        () -> {
          try {
            connection.get().require(command);
            return true;
          } catch (IOException e) {
            failure.set(e);
            connection.close();
            return false;
          }
        };
    if (!Await.until(RETRY_TIMEOUT, attempt)) {
      throw failure.get();
    }
  }

  /** The keys of a batch share a hash tag, so deleting them needs no cross-shard transaction. */
  private List<List<Write>> batches() {
    Map<Integer, List<Write>> byShard =
        logs.stream()
            .flatMap(WriteLog::writes)
            .collect(Collectors.groupingBy(write -> write.shard));
    return byShard.values().stream()
        .flatMap(writes -> writes.stream().gather(Gatherers.windowFixed(BATCH_KEYS)))
        .toList();
  }
}
