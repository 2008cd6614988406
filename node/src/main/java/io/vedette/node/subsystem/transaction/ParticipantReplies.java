package io.vedette.node.subsystem.transaction;

import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.reply.RecordedReply;
import io.vedette.store.reply.WriteSequence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Records a participant's replies with its commit, so that it can repeat them after a failover of
 * either shard. Each coordinator process acts as a write sequence: a transaction ID consists of
 * that process's random number and a counter.
 */
final class ParticipantReplies {
  private static final char SEPARATOR = '.';

  private final TransactionContext context;

  ParticipantReplies(TransactionContext context) {
    this.context = context;
  }

  static String transactionId(long sequenceId, long number) {
    return Long.toUnsignedString(sequenceId, Character.MAX_RADIX)
        + SEPARATOR
        + Long.toString(number, Character.MAX_RADIX);
  }

  private static long sequenceOf(String id) {
    return Long.parseUnsignedLong(id, 0, id.indexOf(SEPARATOR), Character.MAX_RADIX);
  }

  static long numberOf(String id) {
    return Long.parseLong(id, id.indexOf(SEPARATOR) + 1, id.length(), Character.MAX_RADIX);
  }

  /** Called inside the commit's transaction of the stream. */
  void record(PeerMessage.Commit commit, List<byte[]> replies) {
    if (commit.wantsRecord() && !replies.isEmpty()) {
      RespArrayBuilder words = new RespArrayBuilder();
      replies.forEach(words::add);
      long number = numberOf(commit.id());
      RecordedReply reply = new RecordedReply(number, number, words.toBytes());
      context.commands.replyRecorder().record(sequenceOf(commit.id()), commit.finished(), reply);
    }
  }

  /** Returns the replies of a commit that was applied before, if they are still known. */
  Optional<List<byte[]>> find(PeerMessage.Commit commit) {
    WriteSequence sequence =
        commit.wantsRecord()
            ? context.copy.keyspace().replies().get(sequenceOf(commit.id()))
            : null;
    if (sequence == null) {
      return Optional.empty();
    }
    long number = numberOf(commit.id());
    return sequence.replies().stream()
        .filter(recorded -> recorded.number() == number && recorded.reply().length > 0)
        .findFirst()
        .map(recorded -> decode(recorded.reply()));
  }

  private static List<byte[]> decode(byte[] recorded) {
    List<byte[]> replies = new ArrayList<>();
    for (var words = RespArrayBuilder.Reader.of(recorded); words.hasWord(); ) {
      replies.add(words.word());
    }
    return replies;
  }
}
