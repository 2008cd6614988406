package io.vedette.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.backup.BackupException;
import io.vedette.backup.BackupInventory;
import io.vedette.backup.BackupInventory.Entry;
import io.vedette.backup.archive.ModelArchiver;
import io.vedette.backup.archive.StoredArchive;
import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.ArchivedShard;
import io.vedette.testkit.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Checks the schedule, retention, merging and restores together, under random faults. */
class BackupSimulationTest {
  private static final int SEEDS = 20;
  private static final int STEPS = 60;
  private static final long GRACE_MINUTES = 60;

  @Test
  void everyListedTimeCanBeRestoredAndAGoodBackupRemains() {
    for (long seed : Seeds.range(SEEDS)) {
      try {
        new Run(seed).run();
      } catch (IOException | BackupException | RuntimeException | AssertionError e) {
        throw new AssertionError("seed " + seed + ": " + e, e);
      }
    }
  }

  private static final class Run {
    private final SimDestination sim;
    private final RandomGenerator random;

    /** The files whose content was changed without a change of size. */
    private final Set<String> corrupted = new HashSet<>();

    /** The configured retention at each successful pass, which has stored it. */
    private final NavigableMap<Long, Long> retentionsMs = new TreeMap<>();

    Run(long seed) {
      sim = new SimDestination(seed);
      random = new SplittableRandom(~seed);
    }

    void run() throws IOException, BackupException {
      reconfigure();
      sim.runFor(10);
      for (int step = 0; step < STEPS; step++) {
        sim.advance(random.nextLong(1_000, 12 * SimDestination.MINUTE_MS));
        injectEvent();
        runPassAndCheckRetention();
        assertThat(restorableBackups()).as("good backups").isNotEmpty();
        if (step % 15 == 14) {
          restoreListedTimes();
        }
      }
      requireRecovery();
    }

    private void reconfigure() {
      sim.configure(
          random.nextInt(10, 60), random.nextInt(1, 150), GRACE_MINUTES, random.nextInt(6) > 0);
    }

    private void injectEvent() throws IOException {
      try {
        switch (random.nextInt(20)) {
          case 0 -> reconfigure();
          case 1 -> sim.takeOver();
          case 2, 3 -> sim.failurePercent = random.nextInt(3) == 0 ? random.nextInt(15) : 0;
          case 4 ->
              sim.deniedOperation =
                  List.of("", "", "", "discard", "delete", "put").get(random.nextInt(6));
          case 5 ->
              sim.capacityBytes =
                  random.nextInt(3) == 0 ? sim.usedBytes() + random.nextInt(2_000) : Long.MAX_VALUE;
          case 6, 7 -> sim.database.setRestoring(random.nextInt(3) == 0);
          case 8 -> sim.database.restart(random.nextInt(80));
          case 9 -> damageBackup();
          case 10 -> sim.isDown = random.nextInt(4) == 0;
          case 11, 12, 13 -> sim.database.merge();
          default -> {}
        }
      } catch (IOException _) {
        // The store has failed a request of the archiver.
      }
    }

    /** Leaves at least one good backup, which retention must then keep. */
    private void damageBackup() throws IOException {
      List<Entry> good = restorableBackups();
      String path =
          good.get(random.nextInt(good.size())).path() + "shard-" + random.nextInt(2) + ".rdb";
      byte[] bytes = sim.store.files.get(path);
      if (good.size() < 2 || bytes.length == 0) {
        return;
      }
      switch (random.nextInt(sim.read.contains(path) ? 2 : 4)) {
        case 0 -> sim.store.files.remove(path);
        case 1 -> sim.store.files.put(path, Arrays.copyOf(bytes, bytes.length - 1));
        default -> {
          bytes[0] ^= 1;
          corrupted.add(path);
        }
      }
    }

    /** Returns the good backups whose files really have the right content. */
    private List<Entry> restorableBackups() throws IOException {
      List<Entry> restorable = new ArrayList<>();
      for (Entry entry : sim.goodBackups()) {
        if (!isCorrupted(entry.path())) {
          assertThat(new BackupInventory(sim.store).verify(entry)).as(entry.path()).isTrue();
          assertThat(entry.backup().orElseThrow().manifest().isPartial()).isFalse();
          restorable.add(entry);
        }
      }
      return restorable;
    }

    private boolean isCorrupted(String backup) {
      return corrupted.stream().anyMatch(path -> path.startsWith(backup));
    }

    /** Nothing may be lost that the longest retention of the last grace period covers. */
    private void runPassAndCheckRetention() throws IOException {
      long graceStartMs = sim.nowMs - GRACE_MINUTES * SimDestination.MINUTE_MS;
      // A full destination does not wait for the grace period.
      long retentionMs =
          sim.mayBeFull()
              ? sim.settings.retention().toMillis()
              : Math.max(
                  sim.settings.retention().toMillis(),
                  retentionsMs.tailMap(graceStartMs, false).values().stream()
                      .max(Long::compare)
                      .orElse(0L));
      long windowMs = sim.nowMs - retentionMs;
      List<Entry> backups =
          restorableBackups().stream().filter(entry -> entry.startMs() > windowMs).toList();
      // The listing counts on a corrupt backup until retention finds the damage.
      boolean keepsArchive =
          sim.settings.isArchiving()
              && sim.goodBackups().stream().noneMatch(entry -> isCorrupted(entry.path()));
      List<Long> times =
          keepsArchive ? listedCuts(new StoredArchive(sim.store, Set.of()), windowMs) : List.of();
      if (sim.runPass() && sim.capacityBytes == Long.MAX_VALUE) {
        retentionsMs.put(sim.nowMs, sim.settings.retention().toMillis());
      }
      assertThat(sim.goodBackups())
          .extracting(Entry::path)
          .containsAll(backups.stream().map(Entry::path).toList());
      if (!times.isEmpty()) {
        assertThat(listedCuts(new StoredArchive(sim.store, Set.of()), windowMs))
            .as("restorable cuts")
            .containsAll(times);
      }
    }

    private List<Long> listedCuts(StoredArchive archive, long afterMs) {
      return archive.catalog().ranges().stream()
          .flatMap(range ->
              sim.database.cuts.subMap(range.fromMs(), true, range.toMs(), true).keySet().stream())
          .filter(timeMs -> timeMs > afterMs)
          .toList();
    }

    private void restoreListedTimes() throws IOException, BackupException {
      StoredArchive archive = new StoredArchive(sim.store, Set.of());
      for (long timeMs : listedCuts(archive, 0)) {
        ArchivedCut cut = archive.catalog().cutAt(timeMs);
        assertThat(cut.shards()).noneMatch(ArchivedShard::isRestoring);
        for (int i = 0; i < cut.shards().size(); i++) {
          // The listing does not read snapshots, so it cannot know that all of them are corrupt.
          if (!archive.catalog().replays(cut, i).stream()
              .allMatch(
                  replay -> corrupted.contains(replay.base().directory() + replay.base().file()))) {
            assertThat(ModelArchiver.replay(archive, cut, i))
                .as("shard %d at %d", i, timeMs)
                .isEqualTo(sim.database.cuts.get(cut.timeMs()).get(i));
          }
        }
      }
    }

    private void requireRecovery() throws IOException {
      sim.failurePercent = 0;
      sim.deniedOperation = "discard";
      sim.capacityBytes = Long.MAX_VALUE;
      sim.isDown = false;
      sim.database.setRestoring(false);
      sim.configure(10, 10, 10, true);
      sim.runFor(40);
      assertThat(new BackupInventory(sim.store).list())
          .hasSizeBetween(1, 2)
          .allMatch(Entry::isGood);
      assertThat(sim.schedule.lastGoodMs()).isEqualTo(sim.nowMs);
    }
  }
}
