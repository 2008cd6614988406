package io.vedette.backup.archive;

import io.vedette.backup.BackupException;
import io.vedette.backup.BackupFile;
import io.vedette.backup.BackupManifest;
import io.vedette.backup.Sha256;
import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.ArchivedShard;
import io.vedette.backup.archive.catalog.CutLog;
import io.vedette.backup.archive.catalog.HistoryBranch;
import io.vedette.backup.cut.Cut;
import io.vedette.backup.cut.ShardPosition;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * A database and its archiver for tests. A shard's data is simply its whole stream, so a snapshot
 * followed by its replay must equal that stream.
 */
public final class ModelArchiver {
  private static final int CUTS_PER_LOG = 20;

  private static final class ModelStream {
    String history;
    String data = "";
    int stored;
    int branchedAt;
  }

  /** Each shard's data at the recorded cuts, by time. */
  public final NavigableMap<Long, List<String>> cuts = new TreeMap<>();

  private final List<ModelStream> shards = List.of(new ModelStream(), new ModelStream());
  private final List<ArchivedCut> log = new ArrayList<>();
  private final ArchiveFiles files;
  private final LongSupplier clockMs;
  private final RandomGenerator random;
  private boolean isRestoring;

  public ModelArchiver(BackupStorage destination, LongSupplier clockMs, RandomGenerator random) {
    this.files = new ArchiveFiles(destination, clockMs);
    this.clockMs = clockMs;
    this.random = random;
    shards.forEach(shard -> shard.history = text(40));
    write();
  }

  private String text(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes).substring(0, length);
  }

  public void write() {
    shards.forEach(shard -> shard.data += text(random.nextInt(1, 12)));
  }

  public void setRestoring(boolean isUnfinished) {
    isRestoring = isUnfinished;
  }

  /** Restarts a shard from an older file, which discards its latest writes. */
  public void restart(int lostBytes) throws IOException {
    ModelStream shard = shards.get(random.nextInt(shards.size()));
    int shared = Math.max(0, shard.data.length() - lostBytes);
    String history = text(40);
    files.writeBranch(new HistoryBranch(clockMs.getAsLong(), shard.history, history, shared, 0));
    shard.history = history;
    shard.data = shard.data.substring(0, shared);
    shard.stored = Math.min(shard.stored, shared);
    shard.branchedAt = shard.stored;
  }

  public Cut takeCut() {
    return new Cut(
        clockMs.getAsLong(),
        shards.stream()
            .map(shard ->
                new ShardPosition(
                    "shard",
                    SlotSet.NONE,
                    false,
                    false,
                    isRestoring,
                    shard.history,
                    shard.data.length(),
                    KeyPlacement.DEFAULT))
            .toList());
  }

  public void backUp(BackupStorage backup) throws IOException {
    List<BackupFile> written = new ArrayList<>();
    for (ModelStream shard : shards) {
      String name = "shard-" + written.size();
      byte[] rdb = shard.data.getBytes(StandardCharsets.US_ASCII);
      backup.write(name + ".rdb", rdb);
      written.add(
          new BackupFile(
              name + ".rdb",
              name,
              "-",
              rdb.length,
              Sha256.of(rdb),
              shard.history,
              rdb.length,
              false));
    }
    Optional<Instant> time = Optional.of(Instant.ofEpochMilli(clockMs.getAsLong()));
    backup.write(
        BackupManifest.NAME,
        new BackupManifest(time, written, Map.of(), Optional.of(isRestoring), KeyPlacement.DEFAULT)
            .toBytes());
  }

  /** Stores the streams in small segments, and then records a cut. */
  public void archive() throws IOException {
    List<ArchivedShard> described = new ArrayList<>();
    for (ModelStream shard : shards) {
      String name = "shard-" + described.size();
      while (shard.stored < shard.data.length()) {
        int end = Math.min(shard.stored + 8, shard.data.length());
        // Some segments repeat earlier ones of the same history.
        int from =
            Math.max(shard.branchedAt, shard.stored - random.nextInt(3) * random.nextInt(10));
        byte[] bytes = shard.data.substring(from, end).getBytes(StandardCharsets.US_ASCII);
        files.writeSegment(name, shard.history, from, bytes, bytes.length);
        shard.stored = end;
      }
      described.add(
          new ArchivedShard(
              name, shard.history, "0-1", false, 0, isRestoring, KeyPlacement.DEFAULT));
    }
    long nowMs = clockMs.getAsLong();
    List<Long> offsets = shards.stream().map(shard -> (long) shard.stored).toList();
    log.add(
        new ArchivedCut(
            nowMs,
            nowMs,
            log.isEmpty() ? 0 : log.getLast().timeMs(),
            described,
            offsets,
            List.of(),
            ""));
    cuts.put(nowMs, shards.stream().map(shard -> shard.data).toList());
    files.writeLog(log.getFirst().timeMs(), CutLog.encode(log));
    if (log.size() == CUTS_PER_LOG) {
      log.subList(0, log.size() - 1).clear();
    }
  }

  public void merge() throws IOException {
    new SegmentMerger(files, new ArchiveHealth(_ -> {})).runPass(clockMs.getAsLong());
  }

  /** Returns the data that a restore yields for one shard. */
  public static String replay(StoredArchive archive, ArchivedCut cut, int shardIndex)
      throws IOException, BackupException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    StoredArchive.Output snapshot =
        () -> {
          bytes.reset();
          return bytes;
        };
    archive.copy(cut, shardIndex, snapshot, () -> bytes, _ -> {});
    return bytes.toString(StandardCharsets.US_ASCII);
  }
}
