package io.vedette.node.subsystem.aof;

import io.vedette.node.stats.StatsSink;

/** Reports the append-only file's INFO fields: those of Redis and a few of Vedette's own. */
public final class AofInfo {
  /** The Prometheus metric definitions. */
  static final String METRICS =
      """
      aof_enabled redis_aof_enabled 1 Whether the append-only file (AOF) is enabled
      aof_rewrite_in_progress redis_aof_rewrite_in_progress 1 Whether an AOF rewrite is running
      aof_rewrite_scheduled redis_aof_rewrite_scheduled 1 Whether an AOF rewrite is scheduled
      aof_last_rewrite_time_sec redis_aof_last_rewrite_duration_sec 1 \
      Duration of the last AOF rewrite
      aof_current_rewrite_time_sec redis_aof_current_rewrite_duration_sec 1 \
      Duration of the running AOF rewrite; -1 if none
      aof_current_size redis_aof_current_size_bytes 1 Current AOF size
      aof_base_size redis_aof_base_size_bytes 1 AOF size after the last rewrite
      aof_delayed_fsync redis_aof_delayed_fsync 1 Times that writes waited for a slow fsync
      aof_fsyncs vedette_fsyncs_total 1 AOF fsync calls
      aof_fsync_usec vedette_fsync_seconds_total 1e-6 Time spent in AOF fsync calls
      """;

  private AofInfo() {}

  /**
   * Reports the fields of INFO persistence. {@code aof_pending_bio_fsync} is always present,
   * because tools wait for it to be 0. Here 0 means that all writes are durable or the AOF is off.
   *
   * @param nowNs monotonic nanoseconds
   */
  public static void report(StatsSink out, AppendOnlyFile aof, long nowNs) {
    AofRewrite rewrite = aof.rewrite();
    boolean enabled = aof.isEnabled();
    boolean rewriting = aof.isRewriting();
    out.count("aof_enabled", enabled ? 1 : 0);
    out.count("aof_rewrite_in_progress", rewriting ? 1 : 0);
    out.count("aof_rewrite_scheduled", aof.awaitsRewrite() ? 1 : 0);
    out.count("aof_last_rewrite_time_sec", rewrite.lastSeconds());
    out.count("aof_current_rewrite_time_sec", rewrite.currentSeconds(nowNs));
    out.text("aof_last_bgrewrite_status", rewrite.lastFailed() ? "err" : "ok");
    out.count("aof_rewrites", rewrite.completed());
    out.count("aof_rewrites_consecutive_failures", rewrite.failuresInRow());
    out.text("aof_last_write_status", aof.errorState().writeRefusal() == null ? "ok" : "err");
    out.count("aof_last_cow_size", 0);
    if (enabled) {
      out.count("aof_current_size", aof.chain().size());
      out.count("aof_base_size", aof.chain().sizeAfterRewrite());
      out.count("aof_pending_rewrite", rewrite.isScheduled() && !rewriting ? 1 : 0);
      out.count("aof_buffer_length", aof.unwrittenBytes());
      out.count("aof_delayed_fsync", aof.writer().delayedFsyncs());
      out.count("aof_fsyncs", aof.writer().fsyncs());
      out.count("aof_fsync_usec", aof.writer().fsyncMicros());
      out.count("aof_written_offset", aof.writer().fsyncScheduler().writtenOffset());
      out.count("aof_fsynced_offset", aof.durableOffset());
    }
    out.count("aof_pending_bio_fsync", enabled && !aof.isClean() ? 1 : 0);
  }
}
