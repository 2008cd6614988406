package io.vedette.node.subsystem.recovery;

import io.vedette.node.engine.execution.AofReplayer;
import io.vedette.protocol.aof.AofAnnotation;
import io.vedette.protocol.aof.AofException;
import io.vedette.protocol.aof.AofVisitor;
import io.vedette.protocol.resp.CommandAssembler;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProtocolException;
import java.nio.charset.StandardCharsets;

/**
 * Replays the commands of the incremental AOF files in order and tracks their replication history.
 */
final class IncrAofVisitor implements AofVisitor {
  /** Bytes parsed at a time: they stay in the processor's cache until they are executed. */
  private static final int SLICE_BYTES = 64 * 1024;

  private static final int LOOK_AHEAD_COMMANDS = 64;

  private static final long NOT_KNOWN = -1;

  private final AofReplayer executor;
  private final int databases;
  private final CommandAssembler assembler = new CommandAssembler().enableLargeValues();

  /** The commands that are being executed. */
  private CommandBatch batch;

  /** The bytes that were received of the incomplete command. */
  private long partialBytes;

  private int database;
  private long executed;
  private AofAnnotation.History history;

  /** The stream offset at the start of the current file, or {@link #NOT_KNOWN}. */
  private long expectedOffset = NOT_KNOWN;

  private boolean atHead;

  IncrAofVisitor(AofReplayer executor, int databases) {
    this.executor = executor;
    this.databases = databases;
  }

  /** Starts the next file, with database 0 selected. */
  void beginFile(long streamOffset, boolean offsetIsKnown) {
    database = 0;
    atHead = true;
    history = null;
    expectedOffset = offsetIsKnown ? streamOffset : NOT_KNOWN;
  }

  @Override
  public void onCommands(byte[] bytes, int offset, int length, long filePosition, long streamOffset)
      throws AofException {
    long start = filePosition - partialBytes;
    for (int done = 0; done < length; done += SLICE_BYTES) {
      try {
        batch = assembler.append(bytes, offset + done, Math.min(SLICE_BYTES, length - done));
      } catch (ProtocolException e) {
        throw new AofException(e.getMessage() + ", in the commands starting at byte " + start);
      }
      start = executeBatch(start);
      assembler.dropComplete();
    }
    partialBytes = filePosition + length - start;
  }

  /** Executes the commands that begin at a file position, and returns the position after them. */
  private long executeBatch(long start) throws AofException {
    long position = start;
    int commands = batch.size();
    for (int i = 0; i < commands; i++) {
      if (i % LOOK_AHEAD_COMMANDS == 0) {
        executor.lookAhead(batch, i, Math.min(commands, i + LOOK_AHEAD_COMMANDS), database);
      }
      if (!executeOne(i)) {
        throw new AofException("Unknown command '" + text(i) + "' at byte " + position);
      }
      position += batch.wireBytes(i);
      executed++;
    }
    return position;
  }

  private boolean executeOne(int command) throws AofException {
    switch (StreamControlCommand.of(batch, command)) {
      case SELECT -> database = selected(command);
      case REPLCONF -> {
        if (batch.argumentCount(command) == 3) {
          executor.replconf(batch, command);
        }
      }
      case MULTI, EXEC, PING -> {
        // Nothing to execute: the scanner delivers only complete transactions, and PING is a
        // heartbeat for replicas.
      }
      case OTHER -> {
        return executor.executeIfKnown(batch, command, database);
      }
    }
    return true;
  }

  private int selected(int command) throws AofException {
    int number = -1;
    if (batch.argumentCount(command) == 2 && batch.length(command, 1) < 10) {
      number = 0;
      for (int i = 0; i < batch.length(command, 1); i++) {
        int digit = batch.bytes()[batch.offset(command, 1) + i] - '0';
        number = digit < 0 || digit > 9 ? Integer.MAX_VALUE : number * 10 + digit;
        if (number >= databases) {
          break;
        }
      }
    }
    if (number < 0 || number >= databases) {
      throw new AofException("SELECT index is out of range; 'databases' is " + databases);
    }
    return number;
  }

  private String text(int command) {
    return new String(
        batch.bytes(),
        batch.offset(command, 0),
        Math.min(batch.length(command, 0), 128),
        StandardCharsets.UTF_8);
  }

  @Override
  public void onHistory(AofAnnotation.History line) throws AofException {
    if (atHead && expectedOffset != NOT_KNOWN && !line.follows(expectedOffset)) {
      throw new AofException(
          "the file starts at replication offset "
              + line.streamOffset()
              + ", but the preceding data ends at "
              + expectedOffset);
    }
    if (line.database() >= databases) {
      throw new AofException(
          "database " + line.database() + " is out of range; 'databases' is " + databases);
    }
    atHead = false;
    history = line;
    database = line.database();
  }

  /** Returns the current replication history; null if the file records none. */
  AofAnnotation.History history() {
    return history;
  }

  int database() {
    return database;
  }

  /** Returns the number of commands replayed from all files. */
  long executed() {
    return executed;
  }
}
