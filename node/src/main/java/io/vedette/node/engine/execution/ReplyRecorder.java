package io.vedette.node.engine.execution;

import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.reply.BatchRecord;
import io.vedette.store.reply.NumberedCommands;
import io.vedette.store.reply.NumberedCommands.Deferred;
import io.vedette.store.reply.RecordedReply;
import io.vedette.store.reply.ReplyRecords;
import io.vedette.store.reply.ReplyTable;
import io.vedette.store.reply.WriteSequence;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Records replies for exactly-once writes, so that a proxy can retrieve them after a lost
 * connection or a failover. It stores the reply to each command that a proxy has numbered, in the
 * {@link ReplyTable} and in the replication stream.
 *
 * <p>Consecutive writes of a connection form a batch. The writes and the record of their replies
 * share one {@code MULTI} block, so every copy has both or neither. Confined to the shard's thread.
 */
public final class ReplyRecorder {
  /** A batch ends at this size, because a replica buffers it before applying it. */
  private static final int MAX_BATCH_BYTES = 32 * 1024;

  private static final Set<String> PLAIN_HASH_WRITES =
      Set.of("hset", "hmset", "hsetnx", "hdel", "hincrby");

  private final ReplyTable table;
  private final WriteStream stream;
  private final CommandInvoker invoker;
  private final BatchRecord batchRecord = new BatchRecord();
  private final ReplyBuffer encoded = new ReplyBuffer();

  /** The connection whose writes are in the log without their record yet; null if there is none. */
  private NumberedCommands batchSource;

  private long batchOffset;

  ReplyRecorder(ReplyTable table, WriteStream stream, CommandInvoker invoker) {
    this.table = table;
    this.stream = stream;
    this.invoker = invoker;
  }

  /**
   * Starts a new generation of a write sequence, for a proxy's new socket. The reply to the running
   * command waits for confirmation like that of a write.
   */
  public WriteSequence resume(long id, long generation, long previous) {
    append(ReplyRecords.resumed(id, generation, previous));
    invoker.wrote(true);
    return table.resume(id, generation, previous);
  }

  /** Deletes a write sequence and its recorded replies on all copies of the shard. */
  public void expire(long id) {
    append(ReplyRecords.expired(id));
    table.remove(id);
  }

  /**
   * Whether a command may join a batch. It must only access keys: other commands may pause, read
   * the log or take a snapshot. A write that the proxy has not numbered is too large for a batch.
   */
  public static boolean joinsBatch(CommandSpec spec, boolean isNumbered) {
    return spec != null
        && !spec.keySpecs().isEmpty()
        && !spec.runsScript()
        && (spec.isWrite()
            ? isNumbered && !mayReplicateFieldExpiry(spec)
            : spec.has(CommandFlag.READONLY));
  }

  /**
   * Whether a command may be replicated as a hash field expiry command. Redis before 7.4 discards a
   * whole MULTI block that contains one.
   */
  private static boolean mayReplicateFieldExpiry(CommandSpec spec) {
    return spec.has(CommandCategory.HASH) && !PLAIN_HASH_WRITES.contains(spec.name());
  }

  /** Called before a numbered command runs; one of the {@code end} methods must follow. */
  public void begin() {
    if (batchSource == null) {
      batchOffset = stream.log().offset();
      stream.log().beginGroup();
    }
  }

  /** Logs the record of the open batch. Must precede any reply and any other client's command. */
  public void endBatch() {
    if (batchSource != null) {
      endGroup(batchSource);
    }
  }

  /**
   * Records the reply to a connection's numbered command after it has run.
   *
   * @param start the size of the buffer before the reply, including large values
   * @param joinsBatch whether the record may wait for {@link #endBatch}
   */
  public void end(NumberedCommands commands, ReplyBuffer replies, long start, boolean joinsBatch) {
    boolean hasWrites = stream.log().hasGroupWrites();
    if (hasWrites || !commands.isRepeatable()) {
      keep(commands, replies, start);
    }
    if (hasWrites && joinsBatch && stream.log().offset() - batchOffset < MAX_BATCH_BYTES) {
      batchSource = commands;
    } else {
      endGroup(commands);
    }
  }

  /** Called after a blocked command has run again. The buffer holds only its reply, if any. */
  public void end(Deferred command, ReplyBuffer reply) {
    NumberedCommands source = command.source();
    if (stream.log().hasGroupWrites() && !reply.isEmpty()) {
      keep(source, command.number(), source.deferredPosition(), reply, 0);
    }
    endGroup(source);
  }

  /**
   * Stores the reply to a connection's running command on this copy only, without replicating it.
   */
  public void keep(NumberedCommands commands, ReplyBuffer replies, long start) {
    long number = commands.current();
    if (number != NumberedCommands.NONE) {
      keep(commands, number, number, replies, start);
    }
  }

  private static void keep(
      NumberedCommands commands, long number, long position, ReplyBuffer replies, long start) {
    long length = replies.totalBytes() - start;
    if (replies.isOverfull() || length > RecordedReply.MAX_BYTES) {
      commands.keep(number, position, RecordedReply.NO_REPLY, 0, 0);
      return;
    }
    byte[] bytes = replies.hasLargeValues() ? replies.copyLast((int) length) : replies.bytes();
    int offset = replies.hasLargeValues() ? 0 : (int) start;
    if (!isRetried(bytes, offset, (int) length)) {
      commands.keep(number, position, bytes, offset, (int) length);
    }
  }

  private static boolean isRetried(byte[] bytes, int offset, int length) {
    return length > 0
        && bytes[offset] == '-'
        && ErrorCode.startOf(RespArrayBuilder.text(bytes, offset + 1, length - 1))
            .filter(code -> code.retry() == ErrorCode.Retry.IN_ORDER)
            .isPresent();
  }

  private void endGroup(NumberedCommands commands) {
    batchSource = null;
    if (stream.log().hasGroupWrites()) {
      log(commands);
    }
    stream.log().endGroup();
  }

  /**
   * Records the results of cross-shard transactions that commit together. Call it inside the MULTI
   * block that holds the commit in the replication stream.
   *
   * @param commands the transactions' commands, which must all come from one connection
   */
  public void recordCommit(List<Deferred> commands, byte[][] results) {
    NumberedCommands source = commands.getFirst().source();
    for (int i = 0; i < results.length; i++) {
      source.keep(commands.get(i).number(), RecordedReply.UNSENT, results[i], 0, results[i].length);
    }
    log(source);
  }

  /**
   * Records that the results of {@link #recordCommit} are being sent, so that the proxy's
   * acknowledgments cover them.
   *
   * @param mayWrite whether the stream is writable; if not, the replicas keep the earlier record
   */
  public void recordSent(List<Deferred> commands, byte[][] results, boolean mayWrite) {
    NumberedCommands source = commands.getFirst().source();
    List<RecordedReply> replies = new ArrayList<>(results.length);
    for (int i = 0; i < results.length; i++) {
      replies.add(
          new RecordedReply(commands.get(i).number(), source.deferredPosition(), results[i]));
    }
    if (mayWrite) {
      append(ReplyRecords.executed(source.sequenceId(), NumberedCommands.NONE, replies));
    }
    if (!stream.isReplica()) {
      replies.forEach(reply -> table.add(source.sequenceId(), reply));
    }
  }

  private void log(NumberedCommands commands) {
    batchRecord.drain(commands, table, encoded);
    append(encoded.bytes(), encoded.size());
    encoded.clear();
  }

  private void append(byte[] command) {
    append(command, command.length);
  }

  private void append(byte[] command, int length) {
    stream.append(Math.max(0, stream.log().selectedDatabase()), command, 0, length);
  }
}
