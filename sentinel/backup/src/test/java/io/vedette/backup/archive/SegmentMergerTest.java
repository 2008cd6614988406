package io.vedette.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.backup.ParallelRequests;
import io.vedette.backup.archive.catalog.ShardReplay;
import io.vedette.backup.archive.catalog.StreamPosition;
import io.vedette.backup.archive.catalog.StreamRun;
import io.vedette.backup.storage.BackupStorage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SegmentMergerTest {
  private static final String HOUR = "archive/streams/shard-0/a/19700101T000000.000Z/";
  private static final long HOUR_MS = 3_600_000;
  private static final int SEGMENTS = 100;

  private final MapStorage storage = new MapStorage();
  private final ArchiveFiles files = new ArchiveFiles(storage, () -> 0);
  private final List<String> log = new ArrayList<>();
  private final SegmentMerger merger = new SegmentMerger(files, new ArchiveHealth(log::add));
  private final StringBuilder stream = new StringBuilder();

  /** Half of the segments are uncompressed, as an earlier release writes them. */
  @BeforeEach
  void writeSegments() throws IOException {
    for (int i = 0; i < SEGMENTS; i++) {
      int from = stream.length();
      stream.append("SET key:").append(i).append(" value\r\n");
      byte[] bytes = stream.substring(from).getBytes(StandardCharsets.US_ASCII);
      CRC32C crc = new CRC32C();
      crc.update(bytes);
      if (i % 2 == 0) {
        storage.write(
            HOUR + from + "-" + stream.length() + "-" + Long.toHexString(crc.getValue()), bytes);
      } else {
        files.writeSegment("shard-0", "a", from, bytes, bytes.length);
      }
    }
  }

  private String copy(BackupStorage source) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    StreamRun run = new StreamRun(HOUR, "a", 0, stream.length());
    new SegmentFiles(source).copy(new ShardReplay.Part(run, 0, run.to()), run.to(), bytes);
    return bytes.toString(StandardCharsets.US_ASCII);
  }

  @Test
  void aPastHourBecomesOneCompressedSegmentInTwoPasses() throws IOException {
    merger.runPass(HOUR_MS - 1);
    assertThat(storage.files).hasSize(SEGMENTS);
    merger.runPass(HOUR_MS);
    assertThat(storage.files).hasSize(SEGMENTS + 1);
    merger.runPass(HOUR_MS);
    assertThat(storage.files.values())
        .singleElement()
        .matches(bytes -> bytes.length < stream.length() / 4);
    assertThat(copy(storage)).isEqualTo(stream.toString());
  }

  @Test
  void sourceSegmentsAreKeptIfTheMergedSegmentIsDamaged() throws IOException {
    merger.runPass(HOUR_MS);
    storage.files.get(files.segments.list(HOUR, "a").getFirst().file())[20] ^= 1;
    merger.runPass(HOUR_MS);
    assertThat(storage.files).hasSize(SEGMENTS + 1);
    assertThat(log).singleElement().asString().contains("is damaged");
  }

  @Test
  void aRestoreSurvivesAMergeAfterItsListing() throws IOException {
    AtomicBoolean hasMerged = new AtomicBoolean();
    BackupStorage racing =
        storage.observedBy((operation, _, _) -> {
          synchronized (hasMerged) {
            if (operation.equals("get") && !hasMerged.getAndSet(true)) {
              merger.runPass(HOUR_MS);
              merger.runPass(HOUR_MS);
            }
          }
        });
    assertThat(copy(racing)).isEqualTo(stream.toString());
  }

  @Test
  void aRestoreFetchesSegmentsInParallel() throws IOException {
    CountDownLatch overlapping = new CountDownLatch(ParallelRequests.MAX_FOR_RESTORE);
    BackupStorage slow =
        storage.observedBy((operation, _, _) -> {
          if (operation.equals("get")) {
            overlapping.countDown();
            await()
                .atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .until(() -> overlapping.getCount() == 0);
          }
        });
    assertThat(copy(slow)).isEqualTo(stream.toString());
  }

  @Test
  void aRestoreReadsFewOfTheSmallSegmentsThatAreNotMergedYet() throws IOException {
    storage.files.clear();
    stream.setLength(0);
    SegmentBuffer buffer = new SegmentBuffer(files, "shard-0", new StreamPosition("a", 0));
    for (int i = 0; i < 127; i++) {
      String writes = ("SET key:" + i + " value\r\n").repeat(i == 70 ? 10_000 : 50);
      stream.append(writes);
      buffer.append(writes.getBytes(StandardCharsets.US_ASCII), writes.length(), 1 << 20);
      buffer.store();
      assertThat(buffer.storedOffset()).isEqualTo(stream.length());
    }
    AtomicInteger reads = new AtomicInteger();
    assertThat(copy(storage.observedBy((_, _, _) -> reads.incrementAndGet())))
        .isEqualTo(stream.toString());
    assertThat(storage.files).hasSize(127);
    assertThat(reads).hasValueLessThan(12);
  }
}
