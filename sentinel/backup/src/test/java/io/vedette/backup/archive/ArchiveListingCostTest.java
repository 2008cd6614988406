package io.vedette.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.backup.SiteRecord;
import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.ArchivedShard;
import io.vedette.backup.archive.catalog.CutLog;
import io.vedette.backup.archive.catalog.StreamPosition;
import io.vedette.protocol.slot.KeyPlacement;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Follows an archive that gains one log and one segment per round. */
class ArchiveListingCostTest {
  private static final String HISTORY = "a".repeat(40);
  private static final int SEGMENT_BYTES = 10;
  private static final long ROUND_MS = 10_000;
  private static final SiteRecord PRIMARY = SiteRecord.FIRST_PRIMARY;

  private final MapStorage storage = new MapStorage();
  private final AtomicLong listedFiles = new AtomicLong();
  private final ArchiveTail tail = new ArchiveTail(storage.observedBy(this::count));
  private long rounds;
  private final ArchiveFiles files = new ArchiveFiles(storage, () -> rounds * ROUND_MS);

  private void count(String operation, String path, int bytes) {
    if (operation.equals("list")) {
      String directory = path.substring(0, path.lastIndexOf('/') + 1);
      listedFiles.addAndGet(storage.files.subMap(path, directory + Character.MAX_VALUE).size());
    }
  }

  private void append(int count) throws IOException {
    List<ArchivedShard> shards =
        List.of(
            new ArchivedShard(
                "shard-0", HISTORY, "0-16383", false, 0, false, KeyPlacement.DEFAULT));
    for (int i = 0; i < count; i++) {
      files.writeSegment(
          "shard-0", HISTORY, rounds * SEGMENT_BYTES, new byte[SEGMENT_BYTES], SEGMENT_BYTES);
      long timeMs = ++rounds * ROUND_MS;
      ArchivedCut cut =
          new ArchivedCut(
              timeMs,
              timeMs,
              timeMs - ROUND_MS,
              shards,
              List.of(rounds * SEGMENT_BYTES),
              List.of(),
              "");
      files.writeLog(timeMs, CutLog.encode(List.of(cut)));
    }
  }

  private void assertReaches(long round) throws IOException {
    assertThat(tail.newestCut(PRIMARY).orElseThrow().timeMs()).isEqualTo(rounds * ROUND_MS);
    StreamPosition position = new StreamPosition(HISTORY, (round - 1) * SEGMENT_BYTES);
    ArchiveTail.Plan plan =
        tail.plan(Map.of("shard-0", List.of(position)), 0, round * ROUND_MS, PRIMARY).orElseThrow();
    assertThat(plan.cut().timeMs()).isEqualTo(round * ROUND_MS);
    ByteArrayOutputStream stream = new ByteArrayOutputStream();
    tail.copy(plan.steps().getFirst().stream(), stream);
    assertThat(stream.size()).isEqualTo(SEGMENT_BYTES);
  }

  @Test
  void aRoundListsOnlyTheNewestFiles() throws IOException {
    append(500);
    assertReaches(rounds);
    for (int i = 0; i < 20; i++) {
      append(1);
      listedFiles.set(0);
      assertReaches(rounds);
      assertThat(listedFiles).hasValueLessThan(20);
    }
  }

  @Test
  void longerOffsetsAndANewHourAreFound() throws IOException {
    append(1);
    while (rounds < 370) {
      append(1);
      assertReaches(rounds);
    }
  }

  @Test
  void filesBeforeTheLastKnownOnesAreFound() throws IOException {
    append(50);
    assertReaches(49);
    storage.files.keySet().removeIf(path -> path.startsWith("archive/streams/"));
    files.writeSegment("shard-0", HISTORY, 0, new byte[50 * SEGMENT_BYTES], 50 * SEGMENT_BYTES);
    assertReaches(50);
    assertReaches(20);
  }

  @Test
  void theFirstRoundSkipsOldLogs() throws IOException {
    append(100);
    rounds = System.currentTimeMillis() / ROUND_MS;
    append(ArchiveFiles.MAX_OPEN_LOGS);
    assertThat(tail.newestCut(PRIMARY)).isPresent();
    assertThat(listedFiles).hasValue(ArchiveFiles.MAX_OPEN_LOGS);
  }
}
