package io.vedette.node.engine;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.command.ProxySocket;
import io.vedette.store.reply.NumberedCommands;
import io.vedette.store.reply.NumberedCommands.Deferred;
import io.vedette.store.reply.RecordedReply;
import io.vedette.store.reply.ReplyRecords;
import io.vedette.store.reply.ReplyTable;
import io.vedette.store.reply.WriteSequence;
import java.util.Arrays;
import java.util.List;

/**
 * Records the replies of the commands that proxies have numbered, in the {@link ReplyTable} and in
 * the replication stream. A write and its record share one {@code MULTI} block, so every copy has
 * both or neither. Confined to the shard's thread.
 */
public final class ReplyRecorder {
  private final ReplyTable table;
  private final WriteStream stream;
  private final CommandInvoker invoker;

  ReplyRecorder(ReplyTable table, WriteStream stream, CommandInvoker invoker) {
    this.table = table;
    this.stream = stream;
    this.invoker = invoker;
  }

  /** Starts a generation. The reply of the running command waits for confirmation like a write. */
  public WriteSequence resume(long id, long generation, long previous) {
    append(ReplyRecords.resumed(id, generation, previous));
    invoker.wrote(true);
    return table.resume(id, generation, previous);
  }

  /** Drops a sequence on all copies. */
  public void expire(long id) {
    append(ReplyRecords.expired(id));
    table.remove(id);
  }

  /** Called before a numbered command runs; one of the {@code end} methods must follow. */
  void begin() {
    stream.log().beginGroup();
  }

  /**
   * Called after the running command of a connection.
   *
   * @param start the size of the buffer before the reply, including large values
   */
  void end(NumberedCommands commands, ReplyBuffer replies, long start) {
    keep(commands, replies, start);
    endGroup(commands);
  }

  /** Called after a blocked command has run again. The buffer holds only its reply, if any. */
  void end(Deferred command, ReplyBuffer reply) {
    NumberedCommands source = command.source();
    if (stream.log().hasGroupWrites() && !reply.isEmpty()) {
      source.keep(new RecordedReply(command.number(), source.deferredPosition(), copy(reply, 0)));
    }
    endGroup(source);
  }

  /** Keeps the reply of a connection's running command without writing to the stream. */
  void keep(NumberedCommands commands, ReplyBuffer replies, long start) {
    long number = commands.current();
    if (number == NumberedCommands.NONE) {
      return;
    }
    byte[] reply = copy(replies, start);
    if (!isRetried(reply)) {
      commands.keep(new RecordedReply(number, number, reply));
    }
  }

  private static boolean isRetried(byte[] reply) {
    return reply.length > 0
        && reply[0] == '-'
        && ProxySocket.isRetried(RespArrayBuilder.text(reply, 1, reply.length - 1));
  }

  private void endGroup(NumberedCommands commands) {
    if (stream.log().hasGroupWrites()) {
      log(commands);
    }
    stream.log().endGroup();
  }

  /** Records that a cross-shard transaction commits, inside its transaction of the stream. */
  public void recordCommit(Deferred command, byte[] reply) {
    command.source().keep(new RecordedReply(command.number(), RecordedReply.UNSENT, reply));
    log(command.source());
  }

  /**
   * Replaces the record of {@link #recordCommit} with the result.
   *
   * @param mayWrite whether the stream is writable; if not, the replicas keep the earlier record
   */
  public void recordResult(long id, RecordedReply result, boolean mayWrite) {
    if (mayWrite) {
      append(ReplyRecords.executed(id, NumberedCommands.NONE, List.of(result)));
    }
    if (!stream.isReplica()) {
      table.add(id, result);
    }
  }

  /** Records a reply in a sequence that has only one generation, which starts on demand. */
  public void record(long id, long acknowledged, RecordedReply reply) {
    if (table.get(id) == null) {
      append(ReplyRecords.resumed(id, 1, 0));
      table.resume(id, 1, 0);
    }
    append(ReplyRecords.executed(id, acknowledged, List.of(reply)));
    table.acknowledge(id, acknowledged);
    table.add(id, reply);
  }

  private void log(NumberedCommands commands) {
    long id = commands.sequenceId();
    append(ReplyRecords.executed(id, commands.acknowledged(), commands.unlogged()));
    for (RecordedReply reply : commands.unlogged()) {
      table.add(id, reply);
    }
    commands.clearUnlogged();
  }

  private void append(byte[] command) {
    stream.append(Math.max(0, stream.log().selectedDatabase()), command, 0, command.length);
  }

  private static byte[] copy(ReplyBuffer replies, long start) {
    long end = replies.totalBytes();
    if (replies.isOverfull() || end - start > RecordedReply.MAX_BYTES) {
      return RecordedReply.NO_REPLY;
    }
    byte[] all = replies.hasLargeValues() ? replies.toByteArray() : replies.bytes();
    return Arrays.copyOfRange(all, (int) start, (int) end);
  }
}
