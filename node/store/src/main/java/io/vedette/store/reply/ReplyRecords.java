package io.vedette.store.reply;

import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.RespArrayBuilder;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Encodes changes to the {@link ReplyTable}. In the replication stream a record is the argument of
 * {@code REPLCONF capa}, and in a snapshot an auxiliary field. Redis and earlier releases ignore
 * both. Records are binary: a type byte, then 64-bit numbers.
 *
 * <pre>
 * G id generation previous                                    a generation starts
 * R id acknowledged reply...                                  commands were executed
 * B id ...                                                    see {@link BatchRecord}
 * X id                                                        the sequence has expired
 * S id generation completeSince evictedNumber evictedPosition reply...     in a snapshot
 *
 * reply: number, position, 32-bit length, bytes
 * </pre>
 */
public final class ReplyRecords {
  /** The name of the auxiliary fields of a snapshot that hold records. */
  public static final String FIELD = "vedette-reply";

  static final byte[] STREAM_PREFIX = RespArrayBuilder.bytes(FIELD + ":");
  private static final byte[] NO_PREFIX = {};
  static final byte[] REPLCONF = RespArrayBuilder.bytes("REPLCONF");
  static final byte[] CAPA = RespArrayBuilder.bytes("capa");
  static final byte BATCH = 'B';
  private static final byte GENERATION = 'G';
  private static final byte REPLIES = 'R';
  private static final byte EXPIRED = 'X';
  private static final byte SEQUENCE = 'S';
  private static final int REPLY_HEAD_BYTES = 2 * Long.BYTES + Integer.BYTES;

  /**
   * What a record of executed commands shows about their proxy.
   *
   * @param acknowledged the position up to which the proxy has received the earlier replies
   * @param position the position of the record's last reply
   */
  public record Progress(long sequenceId, long acknowledged, long position) {}

  private ReplyRecords() {}

  /** Returns the stream command for {@link ReplyTable#resume}. */
  public static byte[] resumed(long id, long generation, long previous) {
    return command(encode(STREAM_PREFIX, GENERATION, List.of(), id, generation, previous));
  }

  /** Returns the stream command for {@link ReplyTable#acknowledge} and {@link ReplyTable#add}. */
  public static byte[] executed(long id, long acknowledged, Collection<RecordedReply> replies) {
    return command(encode(STREAM_PREFIX, REPLIES, replies, id, acknowledged));
  }

  /** Returns the stream command for {@link ReplyTable#remove}. */
  public static byte[] expired(long id) {
    return command(encode(STREAM_PREFIX, EXPIRED, List.of(), id));
  }

  /** Returns the records that rebuild a table. */
  public static List<byte[]> snapshot(ReplyTable table) {
    return table.ids().stream().map(id -> snapshot(id, table.get(id))).toList();
  }

  private static byte[] snapshot(long id, WriteSequence sequence) {
    return encode(
        NO_PREFIX,
        SEQUENCE,
        sequence.replies(),
        id,
        sequence.generation(),
        sequence.completeSince(),
        sequence.evictedNumber(),
        sequence.evictedPosition());
  }

  private static byte[] command(byte[] argument) {
    return CommandText.ofBytes(REPLCONF, CAPA, argument);
  }

  private static byte[] encode(
      byte[] prefix, byte type, Collection<RecordedReply> replies, long... numbers) {
    int size = prefix.length + 1 + numbers.length * Long.BYTES;
    for (RecordedReply reply : replies) {
      size += REPLY_HEAD_BYTES + reply.reply().length;
    }
    ByteBuffer out = ByteBuffer.allocate(size).put(prefix).put(type);
    for (long number : numbers) {
      out.putLong(number);
    }
    for (RecordedReply reply : replies) {
      out.putLong(reply.number()).putLong(reply.position());
      out.putInt(reply.reply().length).put(reply.reply());
    }
    return out.array();
  }

  /** Reads an argument of {@code REPLCONF capa}; empty unless it records executed commands. */
  public static Optional<Progress> progressOf(byte[] argument) {
    int start = STREAM_PREFIX.length;
    if (argument.length <= start
        || !Arrays.equals(STREAM_PREFIX, 0, start, argument, 0, start)
        || argument[start] != BATCH && argument[start] != REPLIES) {
      return Optional.empty();
    }
    ByteBuffer in = ByteBuffer.wrap(argument).position(start + 1);
    long id = in.getLong();
    long acknowledged = argument[start] == BATCH ? BatchRecord.readVarint(in) : in.getLong();
    ReplyTable table = new ReplyTable();
    WriteSequence sequence = table.resume(id, 1, 0);
    apply(in.position(start), table);
    long position =
        sequence.replies().stream()
            .mapToLong(RecordedReply::position)
            .reduce(sequence.evictedPosition(), Math::max);
    return Optional.of(new Progress(id, acknowledged, position));
  }

  /** Applies a {@code REPLCONF} of three arguments if it carries a record. */
  public static void apply(CommandBatch batch, int command, ReplyTable table) {
    int from = batch.offset(command, 2);
    int record = from + STREAM_PREFIX.length;
    int end = from + batch.length(command, 2);
    if (end > record
        && Arrays.equals(STREAM_PREFIX, 0, STREAM_PREFIX.length, batch.bytes(), from, record)) {
      apply(ByteBuffer.wrap(batch.bytes(), record, end - record), table);
    }
  }

  public static void apply(ByteBuffer in, ReplyTable table) {
    byte type = in.get();
    long id = in.getLong();
    switch (type) {
      case GENERATION -> table.resume(id, in.getLong(), in.getLong());
      case REPLIES -> {
        table.acknowledge(id, in.getLong());
        addReplies(in, id, table);
      }
      case BATCH -> BatchRecord.apply(in, id, table);
      case SEQUENCE -> {
        table.put(id, new WriteSequence(in.getLong(), in.getLong(), in.getLong(), in.getLong()));
        addReplies(in, id, table);
      }
      // After an unknown record of a later release, the sequence may be incomplete.
      default -> table.remove(id);
    }
  }

  private static void addReplies(ByteBuffer in, long id, ReplyTable table) {
    while (in.hasRemaining()) {
      long number = in.getLong();
      long position = in.getLong();
      byte[] reply = new byte[in.getInt()];
      in.get(reply);
      table.add(id, new RecordedReply(number, position, reply));
    }
  }
}
