package io.vedette.backup.archive;

import io.vedette.backup.BackupException;
import io.vedette.backup.BackupFile;
import io.vedette.backup.BackupWriter;
import io.vedette.client.Address;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.runtime.retry.Backoff;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Stores a snapshot of each shard whose stream has no usable base: at the first start, for a new
 * shard, after a gap, and when a failover or a deletion has taken the base away. It transfers one
 * snapshot at a time.
 */
final class BaseKeeper {
  private static final String ACTIVITY = "store a base snapshot";
  private static final long CHECK_INTERVAL_MS = 60_000;

  /** Each attempt costs a master a snapshot, and all fail while the destination is full. */
  private static final Backoff BACKOFF = new Backoff(500, 60_000);

  private final ArchiveState state;

  BaseKeeper(ArchiveState state) {
    this.state = state;
  }

  void run() throws InterruptedException {
    long failures = 0;
    while (true) {
      state.baseCheck.tryAcquire(CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
      state.baseCheck.drainPermits();
      try {
        state.reloadBases();
        for (Map.Entry<String, ShardFollower> shard : state.followers.entrySet()) {
          storeBaseIfMissing(shard.getKey(), shard.getValue());
        }
        state.health.onSuccess(ACTIVITY);
        failures = 0;
      } catch (IOException | BackupException | RuntimeException | OutOfMemoryError e) {
        state.health.onFailure(ACTIVITY, e);
        Thread.sleep(BACKOFF.delayMs(++failures));
        state.baseCheck.release();
      }
    }
  }

  private void storeBaseIfMissing(String shard, ShardFollower follower)
      throws IOException, BackupException {
    ShardFollower.Progress stream = follower.progress().orElse(null);
    Address master = follower.target().map(ShardFollower.Target::master).orElse(null);
    if (stream == null
        || master == null
        || !state.baseOffsets(stream.history(), stream.start()).isEmpty()) {
      return;
    }
    String path = state.files.newBaseDirectory();
    BackupWriter writer = BackupWriter.inBackground(state.files.directory(path));
    List<BackupWriter.Source> source =
        List.of(new BackupWriter.Source(shard, BackupFile.NONE, master));
    BackupFile file;
    try {
      file = writer.writeEach(source, state.access.get(), KeyPlacement.DEFAULT).files().getFirst();
      if (!file.replicationId().equals(stream.history())) {
        // The stream after a replica's snapshot does not begin with SELECT.
        throw new IOException(master + " is no longer the master of " + shard);
      }
    } catch (IOException | BackupException e) {
      try {
        state.files.deleteBase(path);
      } catch (IOException cleanup) {
        e.addSuppressed(cleanup);
      }
      throw e;
    }
    state.health.log("Archived a base snapshot of " + shard + " (" + file.bytes() + " bytes)");
    state.reloadBases();
  }
}
