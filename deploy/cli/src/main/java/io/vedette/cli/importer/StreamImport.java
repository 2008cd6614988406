package io.vedette.cli.importer;

import io.vedette.cluster.ClusterException;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.RequestParser;
import io.vedette.protocol.resp.RespLimits;

/** Applies the replication stream that follows a master's snapshot to the target. */
final class StreamImport {
  private static final int KEPT_BYTES = 1 << 20;
  private static final byte[] SELECT = SnapshotImport.word("SELECT");
  private static final byte[] MULTI = SnapshotImport.word("MULTI");
  private static final byte[] EXEC = SnapshotImport.word("EXEC");

  private final CommandSink database;
  private final CommandTranslator translation;
  private final boolean isAlone;
  private final RequestParser parser = new RequestParser();

  /** The one that has bytes, and the one that gets the incomplete command at its end. */
  private CommandBatch batch = new CommandBatch();

  private CommandBatch next = new CommandBatch();
  private long offset;

  /** Whether the master is in a transaction, and whether the database is in the same. */
  private boolean isTransaction;

  private boolean isOpen;

  /**
   * @param isAlone whether all keys of the source are this master's
   * @param offset where the stream begins in the master's history
   * @param index the database that the stream has selected
   */
  StreamImport(CommandSink database, ModuleData modules, boolean isAlone, long offset, int index) {
    this.database = database;
    this.translation = new CommandTranslator(modules, this::write);
    this.isAlone = isAlone;
    this.offset = offset;
    database.send(SELECT, SnapshotImport.word(Integer.toString(index)));
  }

  /** Takes the next bytes; the result is how many commands wrote something. */
  int take(byte[] bytes, int from, int length) {
    batch.append(bytes, from, length);
    try {
      parser.parse(batch, RespLimits.AUTHENTICATED);
    } catch (ProtocolException e) {
      throw new ClusterException("cannot parse the replication stream: " + e.getMessage(), e);
    }
    int writes = 0;
    for (int i = 0; i < batch.size(); i++) {
      byte[][] words = new byte[batch.argumentCount(i)][];
      for (int j = 0; j < words.length; j++) {
        words[j] = batch.copy(i, j, Integer.MAX_VALUE);
      }
      // As the master wrote it, and so as long as there.
      offset += CommandText.length(words);
      String name = CommandTranslator.lowerCase(words[0]);
      if (isForUs(name) && !bounds(name)) {
        if (name.equals("select")) {
          database.send(words);
        } else {
          translation.translate(name, words);
          writes++;
        }
      }
    }
    CommandBatch done = batch;
    done.movePartialTo(next);
    done.clear(KEPT_BYTES);
    batch = next;
    next = done;
    database.flush();
    return writes;
  }

  private void write(byte[][] words) {
    if (isTransaction && !isOpen) {
      database.send(MULTI);
      isOpen = true;
    }
    database.send(words);
  }

  /**
   * Masters select a database within a transaction, which earlier proxies refuse: it begins after
   * that, and one over several databases becomes several.
   */
  private boolean bounds(String name) {
    boolean isSelect = name.equals("select");
    if (isOpen && (isSelect || name.equals("exec"))) {
      database.send(EXEC);
      isOpen = false;
    }
    if (name.equals("multi") || name.equals("exec")) {
      isTransaction = name.equals("multi");
      return true;
    }
    return false;
  }

  private boolean isForUs(String name) {
    return switch (name) {
      case "ping", "replconf" -> false;
      case "flushall", "flushdb", "swapdb" -> {
        if (!isAlone) {
          // It concerns the keys of one master, and would do so to those of all.
          throw new ClusterException(
              "the source executed "
                  + name
                  + " on one of its masters, which cannot be replicated to the target; restart"
                  + " the import");
        }
        yield true;
      }
      default -> true;
    };
  }

  /** Up to where in the master's history everything was sent to the database. */
  long offset() {
    return offset;
  }
}
