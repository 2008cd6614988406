package io.vedette.node.subsystem.lostwrites;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.log.ReplicationLog;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.aof.AofException;
import io.vedette.protocol.aof.LostWritesHeader;
import io.vedette.protocol.resp.CommandText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests saving the writes that a new master lacks from the replication log to a file. */
class LostWritesTest {
  private static final long MUCH = 1 << 20;
  private static final String LONG = "v".repeat(200_000);

  @TempDir Path directory;

  private final ReplicationLog log = new ReplicationLog(ReplicationLog.MIN_BACKLOG_BYTES, 0);
  private final OffsetTimeline moments = new OffsetTimeline();
  private int losses;

  private void write(int database, String... words) {
    log.appendCommand(database, bytes(words));
  }

  private static byte[][] bytes(String... words) {
    return Stream.of(words)
        .map(word -> word.getBytes(StandardCharsets.UTF_8))
        .toArray(byte[][]::new);
  }

  private void tick(long second) {
    moments.add(
        new OffsetTimeline.Moment(
            log.offset(), Math.max(0, log.selectedDatabase()), second * 1000));
  }

  private LostWritesDirectory.Kept keep(long from, long maxBytes) throws IOException {
    LostWritesHeader head =
        new LostWritesHeader(
            Instant.ofEpochSecond(1000 + losses++), "host:1", "id", from, log.offset(), 0, 0);
    LostWritesTask.Loss loss =
        new LostWritesTask.Loss(
            head, DivergedLogTail.of(log, moments, from, maxBytes), Optional.empty());
    return new LostWritesDirectory(directory, maxBytes).keep(head, moments.from(0, 0), loss::show);
  }

  private static String body(LostWritesDirectory.Kept kept) throws IOException, AofException {
    String text = Files.readString(Path.of(kept.file()));
    LostWritesHeader head = LostWritesHeader.parse(text.getBytes(StandardCharsets.UTF_8));
    assertThat(head.writes()).isEqualTo(kept.writes());
    assertThat(head.missingBytes()).isEqualTo(kept.missingBytes());
    return text.substring(head.toBytes().length);
  }

  private static String text(String... words) {
    return new String(CommandText.ofUtf8(words), StandardCharsets.UTF_8);
  }

  @Test
  void savesOnlyTheWritesAfterTheSharedOffset() throws Exception {
    write(3, "SET", "kept", "1");
    tick(50);
    write(3, "SET", "kept", "2");
    long shared = log.offset();
    write(3, "SET", "ünal", "a\r\nb");
    log.appendControl(CommandText.of("PING"));
    write(3, "PUBLISH", "channel", "message");
    tick(60);
    log.beginTransaction();
    write(0, "INCR", "n");
    write(0, "DEL", "m");
    log.endTransaction();
    log.appendControl(CommandText.of("REPLCONF", "GETACK", "*"));
    assertThat(body(keep(shared, MUCH)))
        .isEqualTo(
            "#TS:50\r\n"
                + text("SELECT", "3")
                + text("SET", "ünal", "a\r\nb")
                + "#TS:60\r\n"
                + text("SELECT", "0")
                + text("INCR", "n")
                + text("DEL", "m"));
  }

  /** A large value is shared with the log instead of being copied. */
  @Test
  void savesALargeValueIntact() throws Exception {
    tick(1);
    byte[] command = CommandText.of("SET", "k", LONG);
    int value = new String(command, StandardCharsets.US_ASCII).indexOf('v');
    log.append(0, command, 0, value);
    log.appendMore(PagedBytes.copyOf(command, value, LONG.length()));
    log.appendMore(command, value + LONG.length(), 2);
    write(0, "INCR", "n");
    assertThat(body(keep(0, MUCH))).endsWith(text("SET", "k", LONG) + text("INCR", "n"));
  }

  @Test
  void aCommandAboveTheSizeLimitEndsTheFileAndCountsAsMissing() throws Exception {
    tick(1);
    log.resizeBacklog(10 * MUCH);
    write(0, "SET", "huge", "v".repeat(3_000_000));
    long shared = log.offset();
    write(0, "SET", "saved", LONG);
    long savedOffset = log.offset();
    write(0, "RPUSH", "huge", "v".repeat(3_000_000));
    write(0, "SET", "later", "1");
    LostWritesHeader head =
        new LostWritesHeader(Instant.EPOCH, "host:1", "id", shared, log.offset(), 0, 0);
    DivergedLogTail tail = DivergedLogTail.of(log, moments, 0, Long.MAX_VALUE);

    LostWritesDirectory.Kept kept =
        new LostWritesDirectory(directory, MUCH)
            .keep(
                head, tail.moments(), new LostWritesTask.Loss(head, tail, Optional.empty())::show);

    assertThat(body(kept)).endsWith(text("SELECT", "0") + text("SET", "saved", LONG));
    assertThat(kept.missingBytes()).isEqualTo(log.offset() - savedOffset);
  }

  @Test
  void heartbeatsDoNotCountAsLostWrites() throws IOException {
    write(0, "SET", "k", "v");
    tick(1);
    long shared = log.offset();
    log.appendControl(CommandText.of("PING"));
    assertThat(keep(shared, MUCH).file()).isEmpty();
    assertThat(directory).isEmptyDirectory();
  }

  /** The file starts at a command boundary, even if a value looks like a command. */
  @Test
  void countsBytesNoLongerInTheLogAsMissing() throws Exception {
    String command = text("SET", "k", text("FLUSHALL") + "v".repeat(1000));
    long written = 0;
    for (int i = 0; i < 200; i++) {
      tick(i);
      write(0, "SET", "k", text("FLUSHALL") + "v".repeat(1000));
      written++;
    }
    LostWritesDirectory.Kept kept = keep(0, MUCH);
    assertThat(kept.writes()).isPositive().isLessThan(written);
    assertThat(kept.missingBytes()).isEqualTo(log.offset() - kept.writes() * command.length());
    assertThat(body(kept).replaceAll("#TS:\\d+\r\n", ""))
        .isEqualTo(text("SELECT", "0") + command.repeat((int) kept.writes()));
  }

  @Test
  void theSizeLimitTruncatesTheFileAndDeletesOlderFiles() throws Exception {
    tick(1);
    for (int i = 0; i < 10; i++) {
      write(0, "SET", "k" + i, "v".repeat(100));
    }
    LostWritesDirectory.Kept first = keep(0, 1000);
    assertThat(first.writes()).isBetween(3L, 7L);
    assertThat(first.missingBytes()).isPositive();
    assertThat(body(first)).contains("k0").doesNotContain("k9");
    LostWritesDirectory.Kept second = keep(0, 1000);
    assertThat(directory).isDirectoryNotContaining(file -> file.toString().equals(first.file()));
    assertThat(Path.of(second.file())).exists();
  }
}
