package io.vedette.cli.importer.replication;

import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cli.importer.destination.TargetPipeline;
import io.vedette.client.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Collects writes of a replication stream into one pipeline for the target, and reports their
 * results to {@link StaleKeys}.
 */
final class StreamBatch {
  private static final byte[][] MULTI = {Latin1.bytes("MULTI")};
  private static final byte[][] EXEC = {Latin1.bytes("EXEC")};

  /** A master replicates these only if the key exists, so 0 means that it expired on the target. */
  private static final Set<String> TTL_COMMANDS =
      Set.of("expire", "pexpire", "expireat", "pexpireat", "persist");

  /**
   * @param index the position among the commands
   */
  private record Write(int index, String name, WriteKeys keys) {}

  private final List<byte[][]> commands = new ArrayList<>();
  private final List<Write> writes = new ArrayList<>();
  private int selected = -1;
  private boolean isInTransaction;

  /**
   * Adds a write. Earlier proxies reject SELECT inside MULTI, so a transaction over several
   * databases becomes one transaction per database.
   */
  void add(int database, String name, byte[][] command, WriteKeys keys, boolean isTransactional) {
    if (database != selected) {
      endTransaction();
      commands.add(TargetPipeline.select(database));
      selected = database;
    }
    if (isTransactional && !isInTransaction) {
      commands.add(MULTI);
      isInTransaction = true;
    }
    writes.add(new Write(commands.size(), name, keys));
    commands.add(command);
  }

  void endTransaction() {
    if (isInTransaction) {
      commands.add(EXEC);
      isInTransaction = false;
    }
  }

  /** Executes the writes and empties the batch. */
  void execute(StreamImport.Target target, StaleKeys staleKeys) {
    endTransaction();
    if (commands.isEmpty()) {
      return;
    }
    List<Reply> results = results(target.execute(List.copyOf(commands)));
    boolean hasFailed = false;
    for (Write write : writes) {
      Reply result = results.get(write.index);
      if (result instanceof Reply.Failure
          || result instanceof Reply.Number(long n)
              && n == 0
              && TTL_COMMANDS.contains(write.name)) {
        staleKeys.onFailed(write.keys);
        hasFailed = true;
      } else if (hasFailed) {
        staleKeys.onSucceededAfterFailure(write.keys);
      }
    }
    commands.clear();
    writes.clear();
    selected = -1;
  }

  /** Replaces each QUEUED with the command's result in the reply to EXEC. */
  private List<Reply> results(List<Reply> replies) {
    List<Reply> results = new ArrayList<>(replies);
    int first = 0;
    for (int i = 0; i < commands.size(); i++) {
      if (commands.get(i) == MULTI) {
        first = i + 1;
      } else if (commands.get(i) == EXEC) {
        List<Reply> items = replies.get(i).items();
        for (int j = first; j < i; j++) {
          results.set(j, items.size() == i - first ? items.get(j - first) : TargetPipeline.LOST);
        }
      }
    }
    return results;
  }
}
