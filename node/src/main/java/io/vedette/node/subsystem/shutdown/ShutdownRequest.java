package io.vedette.node.subsystem.shutdown;

/**
 * The options of a shutdown requested by SHUTDOWN or a signal.
 *
 * @param save to save even without save points
 * @param noSave not to save even with save points
 * @param now not to wait for replicas
 * @param force to exit even if saving fails
 */
public record ShutdownRequest(boolean save, boolean noSave, boolean now, boolean force) {
  /** Saves only if save points are configured. */
  public static final ShutdownRequest DEFAULT = new ShutdownRequest(false, false, false, false);

  /** Skips the save, for a process whose copies have no data left. */
  public static final ShutdownRequest NOTHING_TO_SAVE =
      new ShutdownRequest(false, true, false, false);
}
