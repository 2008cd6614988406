package io.vedette.node.subsystem.shutdown;

import io.vedette.node.engine.runtime.SubsystemMessage;

/**
 * A message from the {@link ShutdownCoordinator} to a shard copy. The attempts to shut down a
 * process are numbered from 1.
 */
public sealed interface ShutdownMessage extends SubsystemMessage {
  /** Asks the copy to prepare for exit and to reply with {@link ShutdownCoordinator#onPrepared}. */
  record Prepare(int attempt, ShutdownRequest request) implements ShutdownMessage {
    /** The final snapshot must not contain a script's partial changes. */
    @Override
    public boolean accessesData() {
      return !request.noSave();
    }
  }

  /**
   * The attempt has failed or was aborted, so the copy serves again. This message overtakes a
   * {@link Prepare} that waits for a paused script.
   */
  record Cancel(int attempt) implements ShutdownMessage {}
}
