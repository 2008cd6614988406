package io.vedette.store.reply;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RequestParser;
import io.vedette.protocol.resp.RespLimits;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ReplyTableTest {
  private static final byte[] OK = {'+', 'O', 'K', '\r', '\n'};

  private final ReplyTable table = new ReplyTable();

  private static List<Long> numbers(WriteSequence sequence) {
    return sequence.replies().stream().map(RecordedReply::number).toList();
  }

  @Test
  void aDeferredReplyStaysUntilALaterCommandIsAcknowledged() {
    WriteSequence sequence = table.resume(7, 1, 0);
    table.add(7, new RecordedReply(5, 5, OK));
    table.add(7, new RecordedReply(2, 6, OK));
    table.acknowledge(7, 5);
    assertThat(numbers(sequence)).containsExactly(2L);
    table.acknowledge(7, 6);
    assertThat(table.memoryBytes()).isZero();
  }

  @Test
  void aHistoryThatLacksAGenerationIsIncompleteEvenIfTheProxyAsksTwice() {
    table.resume(7, 1, 0);
    assertThat(table.resume(7, 2, 1).completeSince()).isEqualTo(1);
    assertThat(table.resume(7, 4, 3).completeSince()).isEqualTo(4);
    assertThat(table.resume(7, 5, 3).completeSince()).isEqualTo(4);
  }

  @Test
  void repliesDoNotReviveASequenceThatAnEarlierReleaseHasDropped() {
    table.add(7, new RecordedReply(5, 5, OK));
    assertThat(table.resume(7, 2, 1).completeSince()).isEqualTo(2);
  }

  @Test
  void theLargestSequenceLosesItsOldestRepliesAtTheLimit() {
    WriteSequence small = table.resume(1, 1, 0);
    WriteSequence large = table.resume(2, 1, 0);
    table.add(1, new RecordedReply(1, 1, OK));
    byte[] reply = new byte[RecordedReply.MAX_BYTES];
    for (int number = 1; number <= 33; number++) {
      table.add(2, new RecordedReply(number, number, reply));
    }

    assertThat(table.memoryBytes()).isLessThanOrEqualTo(ReplyTable.MAX_BYTES);
    assertThat(numbers(small)).containsExactly(1L);
    assertThat(large.evictedNumber()).isEqualTo(2);
    table.acknowledge(2, 1);
    assertThat(large.evictedNumber()).isEqualTo(2);
    table.acknowledge(2, 2);
    assertThat(large.evictedNumber()).isZero();
  }

  @Test
  void aSnapshotRebuildsTheTable() {
    table.resume(7, 3, 2);
    table.resume(7, 4, 3);
    table.add(7, new RecordedReply(5, 5, OK));
    table.add(7, new RecordedReply(6, RecordedReply.UNSENT, OK));
    ReplyTable loaded = new ReplyTable();
    ReplyRecords.snapshot(table).forEach(each -> ReplyRecords.apply(ByteBuffer.wrap(each), loaded));

    assertThat(loaded.get(7)).usingRecursiveComparison().isEqualTo(table.get(7));
    assertThat(loaded.memoryBytes()).isEqualTo(table.memoryBytes());
  }

  @Test
  void aBatchRecordGivesAReplicaTheSameReplies() throws Exception {
    Random random = new Random(1);
    List<RecordedReply> replies = new ArrayList<>();
    for (long number = 300; number < 3000; number += 1 + random.nextInt(5) / 4) {
      byte[] other = new byte[random.nextInt(300)];
      random.nextBytes(other);
      replies.add(new RecordedReply(number, number, random.nextBoolean() ? OK : other));
    }
    replies.add(new RecordedReply(2, 3000, OK));
    replies.add(new RecordedReply(3, RecordedReply.UNSENT, OK));
    NumberedCommands commands = new NumberedCommands(7);
    commands.expect(299, 300, new byte[0]);
    replies.forEach(r -> commands.keep(r.number(), r.position(), r.reply(), 0, r.reply().length));
    ReplyTable replica = new ReplyTable();
    replica.resume(7, 1, 0);
    table.resume(7, 1, 0);
    ReplyBuffer command = new ReplyBuffer();
    new BatchRecord().drain(commands, table, command);
    CommandBatch batch = new CommandBatch();
    batch.append(command.bytes(), 0, command.size());
    new RequestParser().parse(batch, RespLimits.AUTHENTICATED);
    ReplyRecords.apply(batch, 0, replica);
    assertThat(ReplyRecords.executed(7, 0, replica.get(7).replies()))
        .isEqualTo(ReplyRecords.executed(7, 0, table.get(7).replies()))
        .isEqualTo(ReplyRecords.executed(7, 0, replies));
  }
}
