package io.vedette.cli.importer.destination;

import io.vedette.cli.importer.connection.ImportEndpoint;
import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cli.importer.connection.ReconnectingClient;
import io.vedette.cli.importer.connection.RetryTimer;
import io.vedette.cli.importer.value.DumpedKey;
import io.vedette.cli.importer.value.ValueCommands;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.protocol.resp.ErrorCode;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * Overwrites whole keys on the target over one connection. That is idempotent, so a write is
 * repeated after a lost connection or a temporary error. A value that RESTORE cannot deliver is
 * written element by element. Not thread-safe.
 */
public final class KeyWriter implements Closeable {
  private static final Set<String> VARIADIC = Set.of("RPUSH", "SADD", "HSET", "ZADD");
  private static final int MAX_MERGED_ARGUMENTS = 512;
  private static final int BATCH_BYTES = 256 * 1024;

  /** Bounds the time for which one MSET occupies a shard. */
  private static final int MAX_MSET_BYTES = 16 * 1024;

  /** A target is out of memory for a moment while its replication log waits for a replica. */
  private static final int OOM_RETRY_TIMEOUT_MS = 10_000;

  private static final byte[] MSET = Latin1.bytes("MSET");

  private final ImportEndpoint target;
  private final TargetLimits limits;
  private final TargetPipeline pipeline;

  KeyWriter(ImportEndpoint target, TargetLimits limits, ImportConfirmation confirmation) {
    this.target = target;
    this.limits = limits;
    this.pipeline = new TargetPipeline(target, confirmation);
  }

  /** Returns whether a write that got this reply may succeed later. */
  public static boolean isRetryable(Reply reply) {
    return ReconnectingClient.isTemporaryError(reply)
        || reply instanceof Reply.Failure failure
            && Set.of("NOREPLICAS", "READONLY", "UNBLOCKED").contains(failure.code());
  }

  void write(int database, List<DumpedKey> values) {
    List<DumpedKey> inPieces = new ArrayList<>();
    List<DumpedKey> remaining = new ArrayList<>();
    values.forEach(value -> (fitsOneCommand(value) ? remaining : inPieces).add(value));
    RetryTimer retries = new RetryTimer();
    RetryTimer oomRetries = new RetryTimer(OOM_RETRY_TIMEOUT_MS);
    for (boolean isFirst = true; !remaining.isEmpty(); isFirst = false) {
      List<DumpedKey> sent = List.copyOf(remaining);
      remaining.clear();
      List<Reply> replies =
          isFirst
              ? executeMerged(database, sent)
              : execute(database, sent.stream().map(this::command).toList());
      String failure = null;
      boolean isOutOfMemory = false;
      for (int i = 0; i < sent.size(); i++) {
        if (!(replies.get(i) instanceof Reply.Failure error)) {
          continue;
        }
        isOutOfMemory |= error.is(ErrorCode.OOM);
        // A target can reject an MSET and still accept its keys one by one.
        if (isRetryable(error) || error.is(ErrorCode.OOM) || isFirst && isMergeable(sent.get(i))) {
          remaining.add(sent.get(i));
          failure = failure == null ? rejection(sent.get(i).key(), error) : failure;
        } else if (sent.get(i).content() instanceof DumpedKey.Payload) {
          inPieces.add(sent.get(i));
        } else {
          throw new ClusterException(rejection(sent.get(i).key(), error));
        }
      }
      if (remaining.size() < sent.size()) {
        retries = new RetryTimer();
        oomRetries = new RetryTimer(OOM_RETRY_TIMEOUT_MS);
      }
      if (failure != null) {
        (isOutOfMemory ? oomRetries : retries).backOff(failure);
      }
    }
    inPieces.forEach(value -> writeInPieces(database, value));
  }

  /** Writes consecutive short strings with MSET, and returns one reply per key. */
  private List<Reply> executeMerged(int database, List<DumpedKey> values) {
    List<byte[][]> commands = new ArrayList<>();
    int[] commandOf = new int[values.size()];
    for (int next = 0; next < values.size(); ) {
      int first = next;
      if (isMergeable(values.get(next))) {
        List<byte[]> arguments = new ArrayList<>(List.of(MSET));
        for (int bytes = 0;
            bytes < MAX_MSET_BYTES && next < values.size() && isMergeable(values.get(next));
            next++) {
          arguments.add(Latin1.bytes(values.get(next).key()));
          arguments.add(((DumpedKey.Text) values.get(next).content()).bytes());
          bytes += values.get(next).key().length() + arguments.getLast().length;
        }
        commands.add(arguments.toArray(byte[][]::new));
      } else {
        commands.add(command(values.get(next++)));
      }
      Arrays.fill(commandOf, first, next, commands.size() - 1);
    }
    List<Reply> replies = execute(database, commands);
    return Arrays.stream(commandOf).mapToObj(replies::get).toList();
  }

  private static boolean isMergeable(DumpedKey value) {
    return value.content() instanceof DumpedKey.Text(byte[] bytes)
        && value.key().length() + bytes.length < MAX_MSET_BYTES
        && value.expiry().isNever();
  }

  /** Executes an idempotent command that has no keys. */
  void executeIdempotent(int database, byte[][] command) {
    String prefix = target + " rejected " + Latin1.text(command[0]) + ": ";
    RetryTimer retries = new RetryTimer();
    while (true) {
      Reply reply = execute(database, List.<byte[][]>of(command)).getFirst();
      // An earlier attempt, or another master of a Redis Cluster, may have deleted the library.
      if (!(reply instanceof Reply.Failure(String message))
          || message.contains("Library not found")) {
        return;
      }
      if (!isRetryable(reply)) {
        throw new ClusterException(prefix + message);
      }
      retries.backOff(prefix + message);
    }
  }

  /** Executes idempotent commands as one transaction. Returns false if the target refuses it. */
  boolean tryTransaction(int database, List<byte[][]> commands) {
    List<byte[][]> batch = new ArrayList<>(commands);
    batch.addFirst(Latin1.command(List.of("MULTI")));
    batch.addLast(Latin1.command(List.of("EXEC")));
    RetryTimer retries = new RetryTimer();
    while (true) {
      List<Reply> replies = new ArrayList<>(execute(database, batch));
      List<Reply> results = replies.getLast().items();
      replies.addAll(results);
      List<Reply> failures = replies.stream().filter(Reply.Failure.class::isInstance).toList();
      if (failures.isEmpty() || !isRetryable(failures.getFirst())) {
        return failures.isEmpty() && results.size() == commands.size();
      }
      retries.backOff(target + " rejected a transaction: " + failures.getFirst().text());
    }
  }

  private List<Reply> execute(int database, List<byte[][]> commands) {
    List<byte[][]> batch = new ArrayList<>(commands.size() + 1);
    batch.add(TargetPipeline.select(database));
    batch.addAll(commands);
    return pipeline.execute(batch).subList(1, batch.size());
  }

  private boolean fitsOneCommand(DumpedKey value) {
    return switch (value.content()) {
      case DumpedKey.Missing _, DumpedKey.Text _ -> true;
      case DumpedKey.Payload(byte[] bytes) -> bytes.length <= limits.maxPayloadBytes();
      case DumpedKey.Elements _ -> false;
    };
  }

  private byte[][] command(DumpedKey value) {
    DumpedKey.Expiry expiry = value.expiry();
    Object[] arguments =
        switch (value.content()) {
          case DumpedKey.Text(byte[] bytes) when expiry.isNever() ->
              new Object[] {"SET", value.key(), bytes};
          case DumpedKey.Text(byte[] bytes) ->
              new Object[] {
                "SET", value.key(), bytes, expiry.isUnixTime() ? "PXAT" : "PX", expiry.argument()
              };
          case DumpedKey.Payload(byte[] bytes) when expiry.isNever() ->
              new Object[] {"RESTORE", value.key(), "0", bytes, "REPLACE"};
          case DumpedKey.Payload(byte[] bytes) when expiry.isUnixTime() ->
              new Object[] {"RESTORE", value.key(), expiry.argument(), bytes, "REPLACE", "ABSTTL"};
          case DumpedKey.Payload(byte[] bytes) ->
              new Object[] {"RESTORE", value.key(), expiry.argument(), bytes, "REPLACE"};
          case DumpedKey.Missing _, DumpedKey.Elements _ -> new Object[] {"DEL", value.key()};
        };
    byte[][] command = new byte[arguments.length][];
    Arrays.setAll(
        command,
        i -> arguments[i] instanceof byte[] bytes ? bytes : Latin1.bytes((String) arguments[i]));
    return checkSize(value.key(), command);
  }

  private byte[][] checkSize(String key, byte[][] command) {
    if (!limits.accepts(command)) {
      throw ClusterException.format(
          "key %s holds a string or element of more than %,d bytes; raise proto-max-bulk-len"
              + " on %s",
          Latin1.quoted(key), limits.maxArgumentBytes(), target);
    }
    return command;
  }

  private String rejection(String key, Reply error) {
    return target + " rejected a write to key " + Latin1.quoted(key) + ": " + error.text();
  }

  /** The pieces are not idempotent, so every attempt begins by deleting the key. */
  private void writeInPieces(int database, DumpedKey value) {
    RetryTimer retries = new RetryTimer();
    while (true) {
      Pieces pieces = new Pieces(database, value.key());
      pieces.add(List.of("DEL", value.key()));
      try {
        value.emit(new ValueCommands(value.key(), pieces::add));
      } catch (RdbException e) {
        throw new ClusterException(
            target
                + " does not accept the value of "
                + Latin1.quoted(value.key())
                + ": "
                + e.getMessage(),
            e);
      }
      DumpedKey.Expiry expiry = value.expiry();
      if (!expiry.isNever()) {
        pieces.add(
            List.of(expiry.isUnixTime() ? "PEXPIREAT" : "PEXPIRE", value.key(), expiry.argument()));
      }
      pieces.flush();
      if (pieces.error == null) {
        return;
      }
      if (!isRetryable(pieces.error)) {
        throw new ClusterException(rejection(value.key(), pieces.error));
      }
      retries.backOff(rejection(value.key(), pieces.error));
    }
  }

  /** Merges the commands of one value and sends them in batches, up to the first error. */
  private final class Pieces {
    private final int database;
    private final String key;
    private final List<List<String>> batch = new ArrayList<>();
    private long batchBytes;
    private Reply error;

    Pieces(int database, String key) {
      this.database = database;
      this.key = key;
    }

    void add(List<String> command) {
      if (!batch.isEmpty()
          && VARIADIC.contains(command.getFirst())
          && batch.getLast().getFirst().equals(command.getFirst())
          && batch.getLast().size() < MAX_MERGED_ARGUMENTS) {
        batch.getLast().addAll(command.subList(2, command.size()));
      } else {
        batch.add(new ArrayList<>(command));
      }
      command.forEach(argument -> batchBytes += argument.length());
      if (batchBytes >= BATCH_BYTES) {
        flush();
      }
    }

    void flush() {
      if (error == null) {
        List<byte[][]> commands =
            batch.stream().map(command -> checkSize(key, Latin1.command(command))).toList();
        error =
            execute(database, commands).stream()
                .filter(Reply.Failure.class::isInstance)
                .findFirst()
                .orElse(null);
      }
      batch.clear();
      batchBytes = 0;
    }
  }

  @Override
  public void close() {
    pipeline.close();
  }
}
