package io.vedette.cli.importer.replication;

import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cli.importer.destination.KeyWriter;
import io.vedette.cli.importer.destination.TargetPipeline;
import io.vedette.cli.importer.replication.StaleKeys.Key;
import io.vedette.cli.importer.value.ModuleData;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.RequestParser;
import io.vedette.protocol.resp.RespLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Applies the replication stream that follows a master's snapshot to the target. A write that fails
 * or cannot be sent is never repeated; its keys become {@link StaleKeys}. The class performs no I/O
 * of its own.
 */
public final class StreamImport {
  private static final int KEPT_BYTES = 1 << 20;

  /** The server that receives the writes. */
  public interface Target {
    /** Executes commands at most once, as {@link TargetPipeline#execute} does. */
    List<Reply> execute(List<byte[][]> commands);

    /** Executes a command, and repeats it until it succeeds. */
    void executeIdempotent(int database, byte[][] command);

    /** Returns whether the command is within the target's size limits. */
    boolean accepts(byte[][] command);
  }

  /** The master that wrote the stream. */
  public interface Source {
    /** Returns whether it holds all keys of the source, unlike a master of a Redis Cluster. */
    boolean isOnlyMaster();

    /** Returns the keys of a command that is not in the command table. */
    List<String> keysOf(byte[][] command);

    /** Returns how long ago it executed the write that ends at an offset; empty if unknown. */
    OptionalLong ageMs(long offset);
  }

  private record Write(int database, String name, byte[][] command) {}

  private final Source source;
  private final Target target;
  private final StaleKeys staleKeys;
  private final CommandTranslator translator;
  private final RequestParser parser = new RequestParser();
  private final StreamBatch batch = new StreamBatch();

  /** The writes of the master's current command or transaction. */
  private final List<Write> pending = new ArrayList<>();

  private CommandBatch input = new CommandBatch();

  /** Receives the incomplete command at the end of {@link #input}. */
  private CommandBatch nextInput = new CommandBatch();

  private long parsedOffset;
  private long appliedOffset;
  private int database;
  private boolean isInTransaction;

  /**
   * @param offset where the stream begins in the master's history
   * @param database the database that the stream has selected
   */
  public StreamImport(
      Source source,
      Target target,
      StaleKeys staleKeys,
      ModuleData modules,
      long offset,
      int database) {
    this.source = source;
    this.target = target;
    this.staleKeys = staleKeys;
    this.translator = new CommandTranslator(modules, this::addPending);
    this.parsedOffset = offset;
    this.appliedOffset = offset;
    this.database = database;
  }

  /** Applies the next bytes of the stream, and returns the number of writes in them. */
  public int take(byte[] bytes, int from, int length) throws ResyncRequiredException {
    input.append(bytes, from, length);
    try {
      parser.parse(input, RespLimits.AUTHENTICATED);
    } catch (ProtocolException e) {
      throw new ClusterException("cannot parse the replication stream: " + e.getMessage(), e);
    }
    int writes = 0;
    for (int i = 0; i < input.size(); i++) {
      byte[][] command = new byte[input.argumentCount(i)][];
      for (int j = 0; j < command.length; j++) {
        command[j] = input.copy(i, j, Integer.MAX_VALUE);
      }
      parsedOffset += CommandText.length(command);
      String name = Latin1.lowerCase(command[0]);
      switch (name) {
        case "ping", "replconf" -> {}
        case "multi" -> isInTransaction = true;
        case "exec" -> isInTransaction = false;
        case "select" -> database = number(command[1]);
        default -> {
          translator.translate(name, command);
          writes++;
        }
      }
      if (!isInTransaction) {
        applyPending(name.equals("exec"));
      }
    }
    // Moving an unfinished command after every read would take quadratic time.
    if (input.size() > 0) {
      CommandBatch done = input;
      done.movePartialTo(nextInput);
      done.clear(KEPT_BYTES);
      input = nextInput;
      nextInput = done;
    }

    batch.execute(target, staleKeys);
    return writes;
  }

  /** Returns the offset up to which every write was executed or has made its keys stale. */
  public long offset() {
    return appliedOffset;
  }

  private void addPending(byte[][] command) {
    pending.add(new Write(database, Latin1.lowerCase(command[0]), command));
  }

  private void applyPending(boolean isTransaction) throws ResyncRequiredException {
    appliedOffset = parsedOffset;
    for (Write write : pending) {
      switch (write.name) {
        case "flushall", "flushdb", "swapdb", "function", "script", "eval", "evalsha" -> {
          batch.execute(target, staleKeys);
          applyGlobal(write);
        }
        default -> applyToKeys(write, isTransaction);
      }
    }
    batch.endTransaction();
    pending.clear();
  }

  private void applyToKeys(Write write, boolean isTransaction) {
    WriteKeys keys = WriteKeys.of(write.database, write.name, write.command).orElse(null);
    if (keys == null) {
      List<Key> all =
          source.keysOf(write.command).stream().map(key -> new Key(write.database, key)).toList();
      staleKeys.skip(new WriteKeys(all, all, false), appliedOffset);
      return;
    }
    byte[][] command =
        RelativeTtl.adjust(write.name, write.command, () -> source.ageMs(appliedOffset));
    // SORT can read keys that it does not name, and its order depends on the locale.
    if (command == null || write.name.equals("sort") || !target.accepts(command)) {
      staleKeys.skip(keys, appliedOffset);
    } else if (staleKeys.admit(keys, appliedOffset)) {
      batch.add(write.database, write.name, command, keys, isTransaction);
    }
  }

  /** Applies a write that does not name its keys, with no other write in flight. */
  private void applyGlobal(Write write) throws ResyncRequiredException {
    if (write.name.equals("function") || write.name.equals("script")) {
      target.executeIdempotent(write.database, write.command);
    } else if (write.name.startsWith("eval")) {
      if (!staleKeys.areAllCurrent(appliedOffset)) {
        throw new ResyncRequiredException(
            "the source replicated a script while keys had to be copied again");
      }
      executeOnce(write);
    } else if (!source.isOnlyMaster()) {
      // On the target, it would affect the keys of all masters.
      throw new ClusterException(
          "the source executed "
              + write.name
              + " on one of its masters, which cannot be replicated to the target; restart the"
              + " import");
    } else if (write.name.equals("swapdb")) {
      executeOnce(write);
      staleKeys.onSwap(number(write.command[1]), number(write.command[2]), appliedOffset);
    } else {
      target.executeIdempotent(write.database, write.command);
      staleKeys.onFlush(appliedOffset);
    }
  }

  private void executeOnce(Write write) throws ResyncRequiredException {
    Reply reply =
        target.execute(List.of(TargetPipeline.select(write.database), write.command)).getLast();
    if (KeyWriter.isRetryable(reply)) {
      throw new ResyncRequiredException(
          "the result of " + write.name + " on the target is unknown (" + reply.text() + ")");
    }
    if (reply instanceof Reply.Failure(String message)) {
      throw new ClusterException("the target rejected " + write.name + ": " + message);
    }
  }

  private static int number(byte[] argument) {
    return Integer.parseInt(Latin1.text(argument));
  }
}
