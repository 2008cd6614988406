package io.vedette.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.backup.BackupException;
import io.vedette.backup.BackupFile;
import io.vedette.backup.BackupManifest;
import io.vedette.backup.Sha256;
import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.ArchivedShard;
import io.vedette.backup.archive.catalog.CutLog;
import io.vedette.backup.archive.catalog.HistoryBranch;
import io.vedette.backup.archive.catalog.RecoveryCatalog;
import io.vedette.backup.archive.catalog.ShardReplay;
import io.vedette.backup.archive.catalog.StreamRun;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.testkit.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Writes the archives of random histories, and compares every restore with a model. A shard's data
 * is simply its whole stream, so a snapshot followed by its replay must equal that stream.
 */
class ArchiveModelTest {
  private static final int SEEDS = 25;
  private static final int CUTS = 40;
  private static final long STEP_MS = 200;

  /** Later than the real time in the names of segment directories, so that those can expire. */
  private static final long START_MS = Instant.parse("2200-01-01T00:00:00Z").toEpochMilli();

  private static final class ModelShard {
    String history;
    String data = "";
    int stored;
    final List<ModelCut> cuts = new ArrayList<>();
  }

  private static final class ModelCut {
    final Map<String, String> data = new TreeMap<>();
    boolean isDiscarded;
  }

  private static final class Model {
    final MapStorage storage = new MapStorage();
    final ArchiveFiles files = new ArchiveFiles(storage);
    final NavigableMap<Long, ModelCut> cuts = new TreeMap<>();
    final Map<String, ModelShard> shards = new TreeMap<>();
    final List<ArchivedCut> log = new ArrayList<>();
    final Set<Long> gapEndsMs = new HashSet<>();
    final Map<String, List<BackupFile>> backups = new HashMap<>();
    final Random random;
    long nowMs = START_MS;
    int bases;

    Model(long seed) throws IOException {
      random = new Random(seed);
      addShard("shard-0");
      for (int i = 0; i < CUTS; i++) {
        nowMs += STEP_MS;
        String name = "shard-" + random.nextInt(3);
        String gap = "";
        if (!shards.containsKey(name)) {
          addShard(name);
        } else {
          switch (random.nextInt(12)) {
            case 0, 1 -> failOver(name);
            case 2 -> gap = loseStream(name);
            case 3 -> writeBase("backups/", name, random.nextBoolean());
            case 4 -> shards.keySet().removeIf(one -> one.equals(name) && shards.size() > 1);
            default -> write(shards.get(name));
          }
        }
        cut(gap);
      }
    }

    String text(int length) {
      byte[] bytes = new byte[length];
      random.nextBytes(bytes);
      return HexFormat.of().formatHex(bytes).substring(0, length);
    }

    void write(ModelShard shard) {
      shard.data += text(random.nextInt(30));
    }

    void addShard(String name) throws IOException {
      ModelShard shard = new ModelShard();
      shard.history = text(40);
      write(shard);
      shard.stored = shard.data.length();
      shards.put(name, shard);
      writeBase(ArchiveFiles.BASES, name, false);
    }

    void writeBase(String parent, String name, boolean isImporting) throws IOException {
      ModelShard shard = shards.get(name);
      String time = Instant.ofEpochMilli(nowMs - 1).toString().replaceAll("[-:]", "");
      String path = parent + time + (parent.equals(ArchiveFiles.BASES) ? "-" + bases++ : "") + "/";
      byte[] rdb = (isImporting ? "incomplete" : shard.data).getBytes(StandardCharsets.US_ASCII);
      BackupFile file =
          new BackupFile(
              name + ".rdb",
              name,
              "-",
              rdb.length,
              Sha256.of(rdb),
              shard.history,
              shard.data.length(),
              isImporting);
      storage.write(path + file.name(), rdb);
      backups.computeIfAbsent(path, _ -> new ArrayList<>()).add(file);
      storage.write(
          path + BackupManifest.NAME,
          new BackupManifest(Optional.empty(), backups.get(path), Map.of()).toBytes());
    }

    /** The new master lacks some writes, which may be in cuts, segments and snapshots. */
    void failOver(String name) throws IOException {
      ModelShard shard = shards.get(name);
      int shared = Math.max(0, shard.data.length() - random.nextInt(20));
      String history = text(40);
      files.writeBranch(new HistoryBranch(nowMs, shard.history, history, shared, 0));
      shard.cuts.forEach(cut -> cut.isDiscarded |= cut.data.get(name).length() > shared);
      shard.history = history;
      shard.data = shard.data.substring(0, shared);
      shard.stored = shared;
      if (shard.cuts.reversed().stream().takeWhile(cut -> cut.isDiscarded).count() > 0
          || shard.cuts.isEmpty()) {
        writeBase(ArchiveFiles.BASES, name, false);
      }
      write(shard);
    }

    String loseStream(String name) throws IOException {
      ModelShard shard = shards.get(name);
      shard.data += text(5);
      shard.stored = shard.data.length();
      writeBase(ArchiveFiles.BASES, name, false);
      gapEndsMs.add(nowMs);
      return "lost";
    }

    void store(String name, ModelShard shard, int from, int to) throws IOException {
      byte[] bytes = shard.data.substring(from, to).getBytes(StandardCharsets.US_ASCII);
      if (from < to) {
        files.writeSegment(name, shard.history, from, bytes, bytes.length);
      }
    }

    void cut(String gap) throws IOException {
      ModelCut cut = new ModelCut();
      List<ArchivedShard> described = new ArrayList<>();
      List<Long> offsets = new ArrayList<>();
      for (Map.Entry<String, ModelShard> entry : shards.entrySet()) {
        ModelShard shard = entry.getValue();
        int end = shard.data.length();
        int split = shard.stored + random.nextInt(end - shard.stored + 1);
        store(entry.getKey(), shard, shard.stored, split);
        // Segments of two archivers overlap.
        store(entry.getKey(), shard, Math.max(0, split - random.nextInt(3)), end);
        shard.stored = end;
        shard.cuts.add(cut);
        cut.data.put(entry.getKey(), shard.data);
        described.add(
            new ArchivedShard(
                entry.getKey(), shard.history, "0-1", false, 0, false, KeyPlacement.DEFAULT));
        offsets.add((long) end);
      }
      long previousMs = cuts.isEmpty() ? 0 : cuts.lastKey();
      log.add(new ArchivedCut(nowMs, nowMs, previousMs, described, offsets, List.of(), gap));
      files.writeLog(log.getFirst().timeMs(), CutLog.encode(log));
      if (random.nextInt(4) == 0) {
        log.subList(0, log.size() - 1).clear();
      }
      cuts.put(nowMs, cut);
    }

    /** Returns the data that a restore to each time must yield; null where it must be refused. */
    Map<Long, Map<String, String>> expected() {
      NavigableMap<Long, ModelCut> valid = new TreeMap<>(cuts);
      valid.values().removeIf(cut -> cut.isDiscarded);
      Map<Long, Map<String, String>> expected = new TreeMap<>();
      for (long timeMs : times()) {
        Long before = valid.floorKey(timeMs);
        Long after = valid.ceilingKey(timeMs);
        boolean isRefused =
            before == null
                || after == null
                || gapEndsMs.stream().anyMatch(endMs -> before < endMs && endMs <= after);
        expected.put(timeMs, isRefused ? null : valid.get(before).data);
      }
      return expected;
    }

    List<Long> times() {
      return LongStream.rangeClosed(0, 2 * CUTS + 1)
          .mapToObj(i -> START_MS + i * STEP_MS / 2)
          .toList();
    }

    Map<Long, Map<String, String>> restoreAll() throws IOException, BackupException {
      StoredArchive archive = new StoredArchive(storage, Set.of());
      Map<Long, Map<String, String>> restored = new TreeMap<>();
      for (long timeMs : times()) {
        restored.put(timeMs, restore(archive, timeMs));
      }
      return restored;
    }
  }

  private static Map<String, String> restore(StoredArchive archive, long timeMs)
      throws IOException, BackupException {
    ArchivedCut cut;
    try {
      cut = archive.catalog().cutAt(timeMs);
    } catch (BackupException _) {
      return null;
    }
    Map<String, String> data = new TreeMap<>();
    for (int i = 0; i < cut.shards().size(); i++) {
      data.put(cut.shards().get(i).name(), ModelArchiver.replay(archive, cut, i));
    }
    return data;
  }

  @Test
  void restoresTheLastCutWithoutDiscardedWritesAndRefusesGaps() throws Exception {
    for (long seed : Seeds.range(SEEDS)) {
      Model model = new Model(seed);
      assertThat(model.restoreAll()).as("seed %d", seed).isEqualTo(model.expected());
    }
  }

  @Test
  void restoresDiscardedWritesOnRequest() throws Exception {
    for (long seed : Seeds.range(SEEDS)) {
      Model model = new Model(seed);
      StoredArchive archive =
          new StoredArchive(model.storage, Set.of(RecoveryCatalog.Inclusion.DISCARDED));
      for (Map.Entry<Long, ModelCut> cut : model.cuts.entrySet()) {
        assertThat(restore(archive, cut.getKey()))
            .as("seed %d", seed)
            .isEqualTo(cut.getValue().data);
      }
    }
  }

  @Test
  void pruningKeepsRetainedTimesRestorableAndNeverCausesAWrongRestore() throws Exception {
    for (long seed : Seeds.range(SEEDS)) {
      Model model = new Model(seed);
      long keepFromMs = model.times().get(model.random.nextInt(2 * CUTS));
      ArchivePruner.prune(model.storage, keepFromMs);
      requireNoWrongRestore(model, keepFromMs, seed);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void pruningDeletesEverythingBeforeABackup(boolean keepsFromItsStart) throws Exception {
    for (long seed : Seeds.range(SEEDS)) {
      Model model = new Model(seed);
      model.nowMs += STEP_MS;
      model.cut("");
      model.shards.values().forEach(shard -> shard.data += model.text(100));
      model.nowMs += STEP_MS;
      for (String shard : model.shards.keySet()) {
        model.writeBase("backups/", shard, false);
      }
      model.cut("");
      ArchivePruner.prune(model.storage, keepsFromItsStart ? model.nowMs - 1 : model.nowMs);

      assertThat(model.storage.files.keySet())
          .as("seed %d", seed)
          .noneMatch(path -> path.matches("archive/(streams|bases)/.*"));
      assertThat(model.files.logs()).as("seed %d", seed).hasSizeLessThanOrEqualTo(3);
      assertThat(restore(new StoredArchive(model.storage, Set.of()), model.nowMs))
          .as("seed %d", seed)
          .isEqualTo(model.cuts.get(model.nowMs).data);
    }
  }

  @Test
  void aMissingSegmentOrCutLogNeverRestoresWrongData() throws Exception {
    for (long seed : Seeds.range(SEEDS)) {
      Model model = new Model(seed);
      model
          .storage
          .files
          .keySet()
          .removeIf(
              path -> path.matches("archive/(streams|cuts)/.*") && model.random.nextInt(10) == 0);
      requireNoWrongRestore(model, Long.MAX_VALUE, seed);
    }
  }

  private static void requireNoWrongRestore(Model model, long intactFromMs, long seed)
      throws IOException, BackupException {
    Map<Long, Map<String, String>> expected = model.expected();
    model
        .restoreAll()
        .forEach((timeMs, data) -> {
          if (data != null || timeMs >= intactFromMs) {
            assertThat(data).as("seed %d, time %d", seed, timeMs).isEqualTo(expected.get(timeMs));
          }
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"archive/streams/.*", ".*\\.rdb"})
  void aDamagedFileFailsTheRestore(String paths) throws Exception {
    Model model = new Model(Seeds.one(0));
    model.storage.files.replaceAll(
        (path, bytes) -> path.matches(paths) ? new byte[bytes.length] : bytes);
    assertThatThrownBy(model::restoreAll).hasMessageContaining("is damaged");
  }

  @Test
  void adjacentSegmentsFormOneRunAndARestoreNoticesTheirDeletion() throws Exception {
    MapStorage storage = new MapStorage();
    ArchiveFiles files = new ArchiveFiles(storage);
    for (long from : List.of(0L, 5L, 8L, 13L, 100L)) {
      files.writeSegment("shard-0", "a", from, new byte[5], 5);
    }
    // The test may cross an hour.
    String hour = files.segmentDirectories().getFirst().path();
    for (String path : List.copyOf(storage.files.keySet())) {
      byte[] bytes = storage.files.remove(path);
      storage.files.put(hour + path.substring(hour.length()), bytes);
    }
    StreamRun run = new StreamRun(hour, "a", 0, 18);
    assertThat(files.segments.runs(hour, "a"))
        .containsExactly(run, new StreamRun(hour, "a", 100, 105));

    storage.files.keySet().removeIf(path -> path.startsWith(hour + "8-"));
    ShardReplay.Part part = new ShardReplay.Part(run, 0, 18);
    assertThatThrownBy(() -> files.segments.copy(part, 18, new ByteArrayOutputStream()))
        .hasMessageContaining("the segment at offset 10 was deleted");
  }

  @Test
  void theLatestTimeIsRefusedIfTheLastLogIsDamaged() throws Exception {
    Model model = new Model(Seeds.one(0));
    model.storage.files.get(model.files.logs().getLast())[20] ^= 1;
    assertThatThrownBy(new StoredArchive(model.storage, Set.of())::latestMs)
        .hasMessageContaining("is damaged, so the latest cut is unknown");
  }
}
