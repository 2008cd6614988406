package io.vedette.store.command;

import io.vedette.auth.acl.Account;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.memory.MemoryLedger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Holds copies of the commands that a client has queued between MULTI and EXEC. Confined to the
 * shard's thread.
 */
public final class Transaction {
  public static final String EXEC = "exec";

  /** The maximum size of the queue. Further commands are refused. */
  public static final int MAX_QUEUED_BYTES = RespLimits.MAX_QUERY_BUFFER_BYTES;

  private static final int REFERENCE_BYTES = 8;

  /** A command's reference in {@link #specs}, and its short reply, both with room to grow. */
  private static final int COMMAND_OVERHEAD_BYTES = 24;

  /** On a small heap, ZGC rounds an array above 256 KiB up to 2 MiB. */
  private static final int PIECE_BYTES = 64 * 1024;

  /** The earlier commands. One growing array would leave up to four times their size as garbage. */
  private final List<byte[]> pieces = new ArrayList<>();

  private int piecesBytes;
  private int argumentTotal;

  /** The result of {@link #commands}; null if a command has been queued since. */
  private CommandBatch parsed;

  /** The commands that follow {@link #pieces}. */
  private final ReplyBuffer encoded = new ReplyBuffer();

  private final List<CommandSpec> specs = new ArrayList<>();
  private long queuedBytes;
  private boolean isWatched;
  private boolean aborted;
  private boolean isOutOfMemory;

  /** The database of the last queued SELECT; negative for none. */
  private int selectedDatabase = -1;

  /** The user that the queued scripts run as; null for the connection's own user. */
  private Account user;

  /**
   * Keeps a copy of a command.
   *
   * @throws CommandError if the queue would become too large
   */
  public void queue(CommandSpec spec, CommandBatch batch, int command) {
    int bytes = 0;
    int arguments = batch.argumentCount(command);
    for (int i = 0; i < arguments; i++) {
      bytes += batch.length(command, i);
    }
    long totalBytes = (long) piecesBytes + encoded.size() + bytes;
    if (totalBytes > MAX_QUEUED_BYTES) {
      throw new CommandError("ERR transaction queue is larger than " + MAX_QUEUED_BYTES + " bytes");
    }
    // The queue is one more copy of the commands. For short ones, their overhead exceeds that copy.
    long overheadBytes =
        CommandBatch.indexBytes(size(), argumentTotal + arguments)
            + (long) COMMAND_OVERHEAD_BYTES * size();
    long heapBytes =
        MemoryBudgets.COPIES_PER_COMMAND * totalBytes + Math.max(totalBytes, overheadBytes);
    if (!MemoryLedger.ofProcess().hasHeapFor(heapBytes)) {
      throw new CommandError("OOM not enough memory to queue '" + spec.name() + "'");
    }
    encoded.array(arguments);
    for (int i = 0; i < arguments; i++) {
      encoded.bulk(batch, command, i);
    }
    if (encoded.size() >= PIECE_BYTES) {
      moveToPieces();
    }
    parsed = null;
    argumentTotal += arguments;
    specs.add(spec);
    queuedBytes += bytes;
    if (spec.name().equals("select")) {
      int offset = batch.offset(command, 1);
      int length = batch.length(command, 1);
      if (Decimal.isLong(batch.bytes(), offset, length)) {
        selectedDatabase = (int) Decimal.parse(batch.bytes(), offset, length);
      }
    }
  }

  private void moveToPieces() {
    for (int at = 0; at < encoded.size(); at += PIECE_BYTES) {
      pieces.add(
          Arrays.copyOfRange(encoded.bytes(), at, Math.min(encoded.size(), at + PIECE_BYTES)));
    }
    piecesBytes += encoded.size();
    encoded.clear();
  }

  /** Returns the database that the queued commands select, if all of them succeed. */
  int selectedDatabase(int before) {
    return selectedDatabase < 0 ? before : selectedDatabase;
  }

  /** Sets the user whose permissions apply to the queued commands. */
  public void setUser(Account actor) {
    user = actor;
  }

  /** Returns the user whose permissions apply; null for the connection's own user. */
  public Account user() {
    return user;
  }

  /** Makes EXEC execute nothing, because a command was rejected instead of being queued. */
  public void abort() {
    aborted = true;
  }

  /** Like {@link #abort()}, for a refusal. */
  public void abort(Refusal cause) {
    abort();
    isOutOfMemory |= cause.is(ErrorCode.OOM);
  }

  public boolean isAborted() {
    return aborted;
  }

  /** Whether a command was refused because of {@code maxmemory}. */
  public boolean isOutOfMemory() {
    return isOutOfMemory;
  }

  public int size() {
    return specs.size();
  }

  public CommandSpec spec(int index) {
    return specs.get(index);
  }

  /** Bytes of the queued arguments. */
  public long queuedBytes() {
    return queuedBytes;
  }

  /** Memory that the queue holds. */
  public long memoryBytes() {
    return piecesBytes + encoded.size() + (long) REFERENCE_BYTES * specs.size();
  }

  public boolean writes() {
    return specs.stream().anyMatch(CommandSpec::isWrite);
  }

  /** Whether a queued command publishes. */
  public boolean publishes() {
    return specs.stream().anyMatch(spec -> spec.has(CommandFlag.PUBLISHES));
  }

  /** Whether a queued command may add to the replication log. */
  public boolean mayReplicate() {
    return specs.stream().anyMatch(CommandSpec::mayReplicate);
  }

  public boolean runsScript() {
    return specs.stream().anyMatch(CommandSpec::runsScript);
  }

  /** Whether a queued command may access keys that its arguments do not name. */
  public boolean hasUndeclaredKeys() {
    return specs.stream().anyMatch(CommandSpec::hasUndeclaredKeys);
  }

  public boolean anyHas(CommandFlag flag) {
    return specs.stream().anyMatch(spec -> spec.has(flag));
  }

  public boolean allCommandsHave(CommandFlag flag) {
    return specs.stream().allMatch(spec -> spec.has(flag));
  }

  /** The queued commands, in order; command {@code i} is of {@link #spec spec(i)}. */
  public CommandBatch commands() {
    if (parsed == null) {
      parsed =
          pieces.isEmpty() ? parse(encoded.bytes(), encoded.size()) : parse(join(), piecesBytes);
    }
    return parsed;
  }

  private byte[] join() {
    moveToPieces();
    ByteBuffer all = ByteBuffer.allocate(piecesBytes);
    pieces.forEach(all::put);
    pieces.clear();
    pieces.add(all.array());
    return all.array();
  }

  private CommandBatch parse(byte[] bytes, int length) {
    CommandBatch batch = CommandBatch.wrap(bytes, length, size(), argumentTotal);
    if (batch.size() != specs.size()) {
      throw new IllegalStateException(batch.size() + " commands parsed, expected " + specs.size());
    }
    return batch;
  }

  /** Whether the client was watching keys when it sent EXEC. */
  public boolean isWatched() {
    return isWatched;
  }

  public void setWatched(boolean isWatched) {
    this.isWatched = isWatched;
  }
}
