package io.vedette.node.subsystem.recovery;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.stats.StatsSink;

/**
 * Tracks the state and progress of a load on the shard's thread; {@link LoaderActor} does the work.
 * Times are Unix milliseconds.
 *
 * <pre>
 * idle --begin--> loading --Done--> idle (the listener has the data)
 *                 loading --Failed--> idle (the listener has the reason)
 * </pre>
 */
public final class LoadingState {
  /** Starts a {@link LoaderActor}, whose events come back to {@link #on}. */
  @FunctionalInterface
  public interface Port {
    void load(LoadRequest request);
  }

  /** Receives the result of a load. */
  public interface Listener {
    /** Called on success. The listener owns the data from now on. */
    void loaded(RecoveredState recovered);

    /** The load has failed. The reason includes the file and position. */
    void failed(String reason);

    /** The load has failed because a file is corrupt, truncated or missing. */
    default void damaged(String reason) {
      failed(reason);
    }

    /** Reports a warning for the operator. The load continues. */
    void warned(String text);
  }

  private final Port port;
  private Listener listener;
  private long startedMs;
  private long totalBytes;
  private long loadedBytes;
  private long writerMemoryBytes;
  private long lastEntries;

  public LoadingState(Port port) {
    this.port = port;
  }

  /** Whether a data set is being read in. */
  public boolean isInProgress() {
    return listener != null;
  }

  /**
   * Begins a load.
   *
   * @throws IllegalStateException if one is under way
   */
  public void begin(LoadRequest request, Listener loadListener, long nowMs) {
    if (listener != null) {
      throw new IllegalStateException("a load is already in progress");
    }
    listener = loadListener;
    startedMs = nowMs;
    totalBytes = 0;
    loadedBytes = 0;
    writerMemoryBytes = 0;
    port.load(request);
  }

  public void on(LoadEvent event) {
    switch (event) {
      case LoadEvent.Begun begun -> totalBytes = begun.totalBytes();
      case LoadEvent.Progress progress -> {
        loadedBytes = progress.loadedBytes();
        writerMemoryBytes = progress.writerMemoryBytes();
      }
      case LoadEvent.Warned warned -> listener.warned(warned.text());
      case LoadEvent.Done done -> {
        lastEntries = done.recovered().entries();
        end().loaded(done.recovered());
      }
      case LoadEvent.Failed failed when failed.isDamage() -> end().damaged(failed.reason());
      case LoadEvent.Failed failed -> end().failed(failed.reason());
    }
  }

  private Listener end() {
    Listener ended = listener;
    listener = null;
    return ended;
  }

  /** INFO's fields about the last load, and the one under way if there is one. */
  public void report(StatsSink out, long nowMs) {
    // Expired keys are loaded too, and then expire normally.
    out.count("rdb_last_load_keys_expired", 0).count("rdb_last_load_keys_loaded", lastEntries);
    if (listener == null) {
      return;
    }
    long elapsedSeconds = (nowMs - startedMs) / 1000;
    long leftBytes = Math.max(0, totalBytes - loadedBytes);
    long etaSeconds =
        elapsedSeconds == 0 ? 1 : elapsedSeconds * leftBytes / Math.max(1, loadedBytes);
    out.count("loading_start_time", startedMs / 1000)
        .count("loading_total_bytes", totalBytes)
        .count("loading_rdb_used_mem", writerMemoryBytes)
        .count("loading_loaded_bytes", loadedBytes)
        .measure("loading_loaded_perc", totalBytes == 0 ? 0 : 100.0 * loadedBytes / totalBytes, 2)
        .count("loading_eta_seconds", etaSeconds);
  }
}
