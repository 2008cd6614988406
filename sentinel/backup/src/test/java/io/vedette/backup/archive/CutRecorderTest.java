package io.vedette.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.ArchivedShard;
import io.vedette.backup.cut.ArchivedConfiguration;
import io.vedette.backup.cut.Cut;
import io.vedette.backup.cut.ShardPosition;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.client.ClientAccess;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class CutRecorderTest {
  @Test
  void theCutsThatWaitForALaggingStreamCoverTheWholeLag() throws IOException {
    ArchiveFiles files = new ArchiveFiles(new MapStorage());
    ArchiveState state =
        new ArchiveState(
            files, new ArchiveHealth(_ -> {}), () -> ClientAccess.OPEN, new ArchivePace());
    CutRecorder recorder = new CutRecorder(state, Optional.empty());
    List<ShardPosition> shards =
        Collections.nCopies(
            64,
            new ShardPosition(
                "a", SlotSet.NONE, false, false, false, "id", 0, KeyPlacement.DEFAULT));
    for (long timeMs = 0; timeMs <= 320_000; timeMs += 500) {
      recorder.add(new Cut(timeMs, shards));
    }

    List<Long> timesMs = recorder.pendingCuts().stream().map(Cut::timeMs).toList();
    assertThat(timesMs).hasSize(32).startsWith(0L).endsWith(320_000L);
    for (int i = 1; i < timesMs.size(); i++) {
      assertThat(timesMs.get(i) - timesMs.get(i - 1)).isLessThanOrEqualTo(22_000);
    }
  }

  private ArchiveState resumed;
  private final ArchiveHealth health = new ArchiveHealth(_ -> {});

  /** Returns a recorder that takes over after a cut at one second. */
  private CutRecorder resumedRecorder(BackupStorage storage) throws IOException {
    resumed =
        new ArchiveState(
            new ArchiveFiles(storage), health, () -> ClientAccess.OPEN, new ArchivePace());
    ArchivedShard shard =
        new ArchivedShard("a", "id", "0-1", false, 0, false, KeyPlacement.DEFAULT);
    ShardFollower follower = new ShardFollower("a", resumed);
    follower.resume(shard, 10);
    resumed.followers.put("a", follower);
    return new CutRecorder(
        resumed,
        Optional.of(new ArchivedCut(1_000, 1_000, 0, List.of(shard), List.of(10L), List.of(), "")));
  }

  private static Cut cut(long timeMs, String slots) {
    return new Cut(
        timeMs,
        List.of(
            new ShardPosition(
                "a", SlotSet.parse(slots), false, false, false, "id", 10, KeyPlacement.DEFAULT)));
  }

  @Test
  void aChangeOfUsersStartsANewCutInAnIdleDatabase() throws Exception {
    BackupStorage storage = new MapStorage();
    CutRecorder recorder = resumedRecorder(storage);
    recorder.setConfiguration(
        2_000, new ArchivedConfiguration(Map.of("a", "on"), Map.of(), Map.of()));
    recorder.add(cut(2_000, "0-1"));

    recorder.record(3_000);

    assertThat(new ArchiveFiles(storage).lastCut().orElseThrow().timeMs()).isEqualTo(2_000);
  }

  @Test
  void aTakeoverThatLeavesNoCutsForLongCountsAsAGap() throws Exception {
    CutRecorder recorder = resumedRecorder(new MapStorage());
    recorder.add(cut(20_000, "0-2"));
    recorder.record(20_000);
    assertThat(health.status().gaps()).isEqualTo(1);
  }

  @Test
  void aSwitchoverStoresEachCutAtOnceWithoutRewritingAFile() throws Exception {
    List<String> written = new ArrayList<>();
    BackupStorage storage =
        new MapStorage()
            .observedBy((operation, path, _) -> {
              if (operation.equals("put")) {
                written.add(path);
              }
            });
    CutRecorder recorder = resumedRecorder(storage);
    ShardFollower follower = resumed.followers.get("a");
    resumed.pace.set(ArchivePace.Demand.SWITCHOVER);
    for (long nowMs = 2_000; nowMs < 2_900; nowMs += 50) {
      // The recorder removes a follower that has no master.
      resumed.followers.put("a", follower);
      recorder.add(cut(nowMs, "0-" + nowMs / 100));
      recorder.record(nowMs);
      assertThat(new ArchiveFiles(storage).lastCut().orElseThrow().timeMs())
          .isEqualTo(nowMs / 100 * 100);
    }
    assertThat(written).doesNotHaveDuplicates();
  }

  @Test
  void anAbandonedWriteThatArrivesLateErasesNoCut() throws Exception {
    MapStorage storage = new MapStorage();
    MapStorage.Observer stallsFirstWrite =
        (operation, _, _) -> {
          long untilNs = System.nanoTime() + CutRecorder.SLOW_WRITE.toNanos();
          while (operation.equals("put")
              && storage.files.isEmpty()
              && untilNs - System.nanoTime() > 0) {
            LockSupport.parkNanos(untilNs - System.nanoTime());
          }
        };
    CutRecorder recorder = resumedRecorder(storage.observedBy(stallsFirstWrite));
    ShardFollower follower = resumed.followers.get("a");
    recorder.add(cut(2_000, "0-2"));
    recorder.record(2_000);
    Map<String, byte[]> abandoned = Map.copyOf(storage.files);
    resumed.followers.put("a", follower);
    recorder.add(cut(5_000, "0-3"));
    recorder.record(5_000);

    storage.files.putAll(abandoned);

    assertThat(new ArchiveFiles(storage).lastCut().orElseThrow().timeMs()).isEqualTo(5_000);
  }
}
