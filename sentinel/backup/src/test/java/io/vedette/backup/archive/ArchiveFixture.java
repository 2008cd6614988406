package io.vedette.backup.archive;

import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.ArchivedShard;
import io.vedette.backup.archive.catalog.CutLog;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.protocol.slot.KeyPlacement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Writes small archives for the tests of other packages. */
public final class ArchiveFixture {
  private ArchiveFixture() {}

  /** Writes the stream of {@code shard-0} without a base, and one cut per second at the offsets. */
  public static void write(BackupStorage storage, String history, long firstMs, long... offsets)
      throws IOException {
    write(storage, history, KeyPlacement.DEFAULT, firstMs, offsets);
  }

  /** Extends the last cut of a log, as an idle primary does. */
  public static void extendLastCut(BackupStorage storage, long firstMs, long untilMs)
      throws IOException {
    ArchiveFiles files = new ArchiveFiles(storage, () -> firstMs);
    List<ArchivedCut> cuts = new ArrayList<>(files.readLog(files.logs().getLast()).orElseThrow());
    cuts.add(cuts.removeLast().extendedTo(untilMs));
    files.writeLog(firstMs, CutLog.encode(cuts));
  }

  /** Writes a stream and its cuts under the given placement. */
  public static void write(
      BackupStorage storage, String history, KeyPlacement placement, long firstMs, long... offsets)
      throws IOException {
    ArchiveFiles files = new ArchiveFiles(storage, () -> firstMs);
    int length = (int) offsets[offsets.length - 1];
    files.writeSegment("shard-0", history, 0, new byte[length], length);
    List<ArchivedShard> shards =
        List.of(new ArchivedShard("shard-0", history, "0-16383", false, 0, false, placement));
    List<ArchivedCut> cuts = new ArrayList<>();
    for (long offset : offsets) {
      long timeMs = firstMs + 1_000L * cuts.size();
      long previousMs = cuts.isEmpty() ? 0 : cuts.getLast().timeMs();
      cuts.add(new ArchivedCut(timeMs, timeMs, previousMs, shards, List.of(offset), List.of(), ""));
    }
    files.writeLog(firstMs, CutLog.encode(cuts));
  }
}
