package io.vedette.node.subsystem.snapshot;

import io.vedette.node.stats.StatsSink;

/** Reports the snapshot fields of INFO under Redis's names. */
final class SnapshotInfo {
  /** The Prometheus metric definitions. */
  static final String METRICS =
      """
      loading redis_loading_dump_file 1 Whether the dataset is being loaded
      rdb_changes_since_last_save redis_rdb_changes_since_last_save 1 Changes since the last save
      rdb_bgsave_in_progress redis_rdb_bgsave_in_progress 1 Whether a background save is running
      rdb_last_save_time redis_rdb_last_save_timestamp_seconds 1 \
      Unix time of the last successful save
      rdb_current_bgsave_time_sec redis_rdb_current_bgsave_duration_sec 1 \
      Duration of the running save; -1 if none
      rdb_last_bgsave_time_sec redis_rdb_last_bgsave_duration_sec 1 Duration of the last save
      """;

  private SnapshotInfo() {}

  /**
   * Reports the snapshot fields of INFO persistence. Redis's copy-on-write fields report the memory
   * of snapshot data that has not been written to disk yet.
   */
  static void report(StatsSink out, FileSnapshots snapshots, RdbSaver saves, long nowMs) {
    SaveSchedule saving = saves.saving();
    long total = snapshots.entriesTotal();
    long done = snapshots.entriesDone();
    boolean open = snapshots.isOpen();
    out.count("current_cow_peak", open ? snapshots.peakUnwrittenBytes() : 0);
    out.count("current_cow_size", snapshots.unwrittenBytes());
    out.count("current_cow_size_age", 0);
    out.measure("current_fork_perc", total == 0 ? 0 : 100.0 * done / total, 2);
    out.count("current_save_keys_processed", done);
    out.count("current_save_keys_total", total);
    out.count("rdb_changes_since_last_save", saves.unsavedChanges());
    out.count(
        "rdb_bgsave_in_progress", saving.isBackground() || saves.requests().isPending() ? 1 : 0);
    out.count("rdb_last_save_time", saving.savedWallMs() / 1000);
    saves
        .requests()
        .heldLastSaveSeconds()
        .ifPresent(time -> out.count("rdb_last_database_save_time", time));
    out.text("rdb_last_bgsave_status", saving.lastWasOk() ? "ok" : "err");
    out.count("rdb_last_bgsave_time_sec", seconds(saving.lastTookMs()));
    out.count("rdb_current_bgsave_time_sec", seconds(saving.currentSaveDurationMs(nowMs)));
    out.count("rdb_saves", saving.saves());
    out.count("rdb_last_cow_size", saving.lastPeakBytes());
  }

  private static long seconds(long ms) {
    return ms < 0 ? -1 : ms / 1000;
  }
}
