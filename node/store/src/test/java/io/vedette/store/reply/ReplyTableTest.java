package io.vedette.store.reply;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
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
}
