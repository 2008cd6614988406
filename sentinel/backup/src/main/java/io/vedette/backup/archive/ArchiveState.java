package io.vedette.backup.archive;

import io.vedette.backup.archive.catalog.BaseSnapshot;
import io.vedette.backup.archive.catalog.HistoryBranch;
import io.vedette.backup.archive.catalog.Timelines;
import io.vedette.client.ClientAccess;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** What the threads of a running {@link Archiver} share. Thread-safe. */
final class ArchiveState {
  final ArchiveFiles files;
  final ArchiveHealth health;
  final Supplier<ClientAccess> access;
  final Map<String, ShardFollower> followers = new ConcurrentHashMap<>();

  /** Gets a permit when a shard may need a new base snapshot. */
  final Semaphore baseCheck = new Semaphore(0);

  final ArchivePace pace;

  private final AtomicReference<Timelines> timelines;
  private volatile List<BaseSnapshot> bases;

  /** Reads the branches and bases that are stored. */
  ArchiveState(
      ArchiveFiles files, ArchiveHealth health, Supplier<ClientAccess> access, ArchivePace pace)
      throws IOException {
    this.pace = pace;
    this.files = files;
    this.health = health;
    this.access = access;
    this.timelines = new AtomicReference<>(new Timelines(files.branches()));
    this.bases = files.bases();
  }

  Timelines timelines() {
    return timelines.get();
  }

  void addBranch(HistoryBranch branch) throws IOException {
    files.writeBranch(branch);
    timelines.updateAndGet(known -> known.with(branch));
  }

  void reloadBases() throws IOException {
    bases = files.bases();
  }

  /** Returns the offsets of the snapshots on which a stream from this start can be replayed. */
  NavigableSet<Long> baseOffsets(String history, long streamStart) {
    return timelines().basesOf(history, bases).navigableKeySet().tailSet(streamStart, true);
  }
}
