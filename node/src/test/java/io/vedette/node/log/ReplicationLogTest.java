package io.vedette.node.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.vedette.offheap.PagedBytes;
import io.vedette.store.client.OutputBufferLimit;
import java.io.ByteArrayOutputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ReplicationLogTest {
  private static final byte[] PING = "*1\r\n$4\r\nPING\r\n".getBytes(StandardCharsets.US_ASCII);

  private final ReplicationLog log = new ReplicationLog(ReplicationLog.MIN_BACKLOG_BYTES, 0);

  private static String readAll(LogReader reader) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (int n = reader.readable(); n > 0; n = reader.readable()) {
      byte[] bytes = reader.array();
      int from = reader.from();
      if (reader.pages() != null) {
        bytes = new byte[n];
        reader.pages().copyTo(from, bytes, 0, n);
        from = 0;
      }
      out.write(bytes, from, n);
      reader.advance(n);
    }
    return out.toString(StandardCharsets.US_ASCII);
  }

  private void write(int database, String bytes) {
    byte[] b = bytes.getBytes(StandardCharsets.US_ASCII);
    log.append(database, b, 0, b.length);
  }

  @Test
  void aTransactionThatNothingReadsIsOnlyCounted() {
    ReplicationLog unread = ReplicationLog.withoutBacklog(ReplicationLog.MIN_BACKLOG_BYTES);
    byte[] large = new byte[1 << 20];
    ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    Consumer<ReplicationLog> transaction =
        to -> {
          to.beginTransaction();
          to.append(0, large, 0, large.length);
          BufferedEffects.Mark mark = to.mark();
          to.append(2, PING, 0, PING.length);
          to.rollBackTo(mark);
          for (int i = 0; i < 30; i++) {
            to.append(i / 10, large, 0, large.length);
          }
          to.endTransaction();
        };
    transaction.accept(log);

    long allocatedBytes = thread.getCurrentThreadAllocatedBytes();
    transaction.accept(unread);

    assertThat(thread.getCurrentThreadAllocatedBytes() - allocatedBytes).isLessThan(large.length);
    assertThat(unread.offset()).isEqualTo(log.offset());
  }

  @Test
  void aBacklogThatStartsDuringACountedTransactionBeginsAfterIt() {
    ReplicationLog unread = ReplicationLog.withoutBacklog(ReplicationLog.MIN_BACKLOG_BYTES);
    unread.beginTransaction();
    unread.append(0, PING, 0, PING.length);
    unread.keepBacklog();
    unread.append(0, PING, 0, PING.length);
    unread.endTransaction();
    long end = unread.offset();
    unread.append(0, PING, 0, PING.length);

    assertThat(readAll(unread.read(unread.firstOffset()))).doesNotContain("MULTI", "SELECT");
    assertThat(readAll(unread.read(end))).isEqualTo("*1\r\n$4\r\nPING\r\n");
  }

  @Test
  void controlMessagesDoNotAdvanceTheLastWriteOffset() {
    byte[] aside = {'p', 'i', 'n', 'g'};
    log.appendControl(aside);
    assertThat(log.writtenOffset()).isZero();
    log.appendCommand(0, aside);
    long written = log.offset();
    log.appendControl(aside);
    log.appendControl(aside);
    assertThat(log.writtenOffset()).isEqualTo(written);
    assertThat(log.offset()).isEqualTo(written + 8);
  }

  @Test
  void emitsSelectWhenTheDatabaseChanges() {
    LogReader reader = log.read(0);
    write(0, "a");
    write(0, "b");
    write(12, "c");
    log.forgetDatabase();
    write(12, "d");
    String select12 = "*2\r\n$6\r\nSELECT\r\n$2\r\n12\r\n";
    assertThat(readAll(reader))
        .isEqualTo("*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\nab" + select12 + "c" + select12 + "d");
    assertThat(log.offset()).isEqualTo(reader.position());
  }

  @Test
  void wrapsOnlyTransactionsWithWritesInMultiExec() {
    LogReader reader = log.read(0);
    log.beginTransaction();
    log.endTransaction();
    write(0, "a");
    log.beginTransaction();
    log.appendCommand(0, new byte[] {'b'});
    write(0, "c");
    log.endTransaction();
    write(0, "d");
    assertThat(readAll(reader))
        .isEqualTo(
            "*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\na*1\r\n$5\r\nMULTI\r\n*1\r\n$1\r\nb\r\nc"
                + "*1\r\n$4\r\nEXEC\r\nd");
  }

  @Test
  void readersSeeTheSameBytesAtAnyStartOffsetAndPace() {
    Random random = new Random(5);
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    LogReader slow = log.read(0);
    ByteArrayOutputStream seen = new ByteArrayOutputStream();
    for (int i = 0; i < 400; i++) {
      byte[] bytes = new byte[random.nextInt(i % 50 == 0 ? 200_000 : 3_000)];
      random.nextBytes(bytes);
      log.appendRaw(bytes, 0, bytes.length);
      all.writeBytes(bytes);
      for (int k = random.nextInt(4); k > 0 && slow.readable() > 0; k--) {
        int n = 1 + random.nextInt(slow.readable());
        seen.write(slow.array(), slow.from(), n);
        slow.advance(n);
      }
      assertThat(slow.lagBytes()).isEqualTo(all.size() - seen.size());
    }
    byte[] expected = all.toByteArray();
    for (int n = slow.readable(); n > 0; n = slow.readable()) {
      seen.write(slow.array(), slow.from(), n);
      slow.advance(n);
    }
    assertThat(seen.toByteArray()).isEqualTo(expected);
    long from = log.offset() - 10_000;
    LogReader late = log.read(from);
    assertThat(late.lagBytes()).isEqualTo(10_000);
    byte[] tail = new byte[10_000];
    int filled = 0;
    for (int n = late.readable(); n > 0; n = late.readable()) {
      System.arraycopy(late.array(), late.from(), tail, filled, n);
      filled += n;
      late.advance(n);
    }
    assertThat(tail).isEqualTo(java.util.Arrays.copyOfRange(expected, (int) from, expected.length));
  }

  @Test
  void retainsTheBacklogAndUnreadBytesAndReusesOtherChunks() {
    byte[] kilobyte = new byte[1000];
    LogReader stuck = log.read(0);
    for (int i = 0; i < 1000; i++) {
      log.appendRaw(kilobyte, 0, 1000);
    }
    assertThat(log.firstOffset()).isZero();
    assertThat(stuck.lagBytes()).isEqualTo(1_000_000);
    stuck.close();
    for (int i = 0; i < 1000; i++) {
      log.appendRaw(kilobyte, 0, 1000);
    }
    assertThat(log.offset() - log.firstOffset())
        .isBetween(
            ReplicationLog.MIN_BACKLOG_BYTES,
            ReplicationLog.MIN_BACKLOG_BYTES + 2 * ReplicationLog.CHUNK_BYTES);
    assertThat(log.memoryBytes()).isLessThan(8L * ReplicationLog.CHUNK_BYTES);
    assertThatThrownBy(() -> log.read(0)).isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> log.read(2_000_001)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void restartsAtAnotherOffsetOnlyWithoutReaders() {
    LogReader reader = log.read(0);
    assertThatThrownBy(() -> log.restart(7)).isInstanceOf(IllegalStateException.class);
    reader.close();
    log.restart(7);
    log.appendRaw(PING, 0, PING.length);
    assertThat(log.offset()).isEqualTo(7 + PING.length);
    assertThat(log.firstOffset()).isEqualTo(7);
  }

  @Test
  void theHardLimitAppliesAtOnceAndTheSoftLimitAfterItsDuration() {
    OutputBufferLimit limit = new OutputBufferLimit(1000, 100, 60_000);
    OutputBufferLimit.Watch watch = new OutputBufferLimit.Watch();
    assertThat(watch.exceeded(limit, 1000, 10, 0)).isFalse();
    assertThat(watch.exceeded(limit, 1001, 10, 0)).isTrue();
    assertThat(watch.exceeded(limit, 1001, 2000, 0)).isFalse();
    assertThat(watch.exceeded(limit, 101, 10, 10)).isFalse();
    assertThat(watch.exceeded(limit, 101, 10, 60_010)).isFalse();
    assertThat(watch.exceeded(limit, 101, 10, 60_011)).isTrue();
    assertThat(watch.exceeded(limit, 100, 10, 60_012)).isFalse();
    assertThat(watch.exceeded(limit, 101, 10, 60_013)).isFalse();
  }

  @Test
  void largeValuesAreReadInOrderWithoutBeingCopiedIntoChunks() {
    byte[] value = new byte[PagedBytes.MIN_BYTES];
    Arrays.fill(value, (byte) 'v');
    LogReader reader = log.read(0);
    write(0, "a");
    for (int i = 0; i < 40; i++) {
      PagedBytes pages = PagedBytes.copyOf(value, 0, value.length);
      write(0, "<");
      log.appendMore(pages);
      pages.release();
      byte[] end = {'>'};
      log.appendMore(end, 0, 1);
    }
    String one = "<" + "v".repeat(value.length) + ">";
    assertThat(readAll(reader)).isEqualTo("*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\na" + one.repeat(40));
    assertThat(log.offset()).isEqualTo(reader.position());
    assertThat(log.memoryBytes()).isLessThan(8 * ReplicationLog.CHUNK_BYTES);
  }

  @Test
  void aLargeTransactionEntersTheLogWithoutASecondCopy() {
    ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    ReplicationLog plain = new ReplicationLog(ReplicationLog.MIN_BACKLOG_BYTES, 0);
    LogReader expected = plain.read(0);
    LogReader reader = log.read(0);
    log.beginTransaction();
    for (int i = 0; i < 100_000; i++) {
      byte[] write = ("w".repeat(100) + i).getBytes(StandardCharsets.US_ASCII);
      log.append(i / 40_000, write, 0, write.length);
      plain.append(i / 40_000, write, 0, write.length);
    }

    long allocatedBytes = thread.getCurrentThreadAllocatedBytes();
    log.endTransaction();

    assertThat(thread.getCurrentThreadAllocatedBytes() - allocatedBytes).isLessThan(1 << 20);
    assertThat(log.memoryBytes()).isBetween(log.offset(), log.offset() + (1 << 20));
    String transaction = "*1\r\n$5\r\nMULTI\r\n" + readAll(expected) + "*1\r\n$4\r\nEXEC\r\n";
    assertThat(readAll(reader).equals(transaction)).isTrue();
  }

  @Test
  void largeValuesAreLoggedIntactInATransaction() {
    byte[] value = new byte[2_000_000];
    Arrays.fill(value, (byte) 'v');
    LogReader reader = log.read(0);
    log.select(0);
    log.beginTransaction();
    write(0, "<");
    log.appendMore(PagedBytes.copyOf(value, 0, value.length));
    log.appendMore(new byte[] {'>'}, 0, 1);
    log.endTransaction();
    assertThat(readAll(reader)).endsWith("0\r\n<" + "v".repeat(value.length) + ">");
  }

  @Test
  void withoutABacklogRetainsBytesOnlyForOpenReaders() {
    ReplicationLog counting = ReplicationLog.withoutBacklog(ReplicationLog.MIN_BACKLOG_BYTES);
    counting.appendRaw(PING, 0, PING.length);
    assertThat(counting.offset()).isEqualTo(PING.length);
    assertThat(counting.firstOffset()).isEqualTo(PING.length);
    LogReader reader = counting.read(PING.length);
    counting.appendRaw(PING, 0, PING.length);
    assertThat(readAll(reader)).isEqualTo(new String(PING, StandardCharsets.US_ASCII));
    reader.close();
    counting.appendRaw(PING, 0, PING.length);
    assertThat(counting.firstOffset()).isEqualTo(3 * PING.length);
    counting.keepBacklog();
    counting.appendRaw(PING, 0, PING.length);
    assertThat(counting.firstOffset()).isEqualTo(3 * PING.length);
    assertThat(counting.offset()).isEqualTo(4 * PING.length);
  }

  @Test
  void oneWriteOfSeveralCommandsIsATransaction() {
    LogReader reader = log.read(0);
    assertThat(log.beginMultiCommand()).isTrue();
    write(0, "ab");
    log.endTransaction();
    assertThat(readAll(reader)).containsSubsequence("MULTI", "ab", "EXEC");
    log.beginTransaction();
    assertThat(log.beginMultiCommand()).isFalse();
  }
}
