package io.vedette.node.subsystem.replication.replica;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.ReloadableFiles;
import io.vedette.node.engine.SnapshotMemory;
import io.vedette.node.subsystem.replication.common.ReplicationPort;
import io.vedette.runtime.state.ProtocolState;
import java.util.function.Consumer;

/**
 * State machine for the data that a replica has released for a full resync. If the resync does not
 * complete, it reloads the data from the copy's files. Confined to the shard's thread.
 *
 * <pre>
 * PRESENT --release--> RELEASED --reload--> AWAITING_MEMORY --reserved--> LOADING --> PRESENT
 * AWAITING_MEMORY --cancelReload--> RELEASED          any --markPresent--> PRESENT
 * </pre>
 */
public final class ReleasedData {
  private enum State implements ProtocolState<State> {
    PRESENT,
    RELEASED,
    AWAITING_MEMORY,
    LOADING;

    @Override
    public boolean canTransitionTo(State next) {
      return switch (next) {
        case PRESENT, RELEASED -> true;
        case AWAITING_MEMORY -> this == RELEASED;
        case LOADING -> this == AWAITING_MEMORY;
      };
    }
  }

  private static final Runnable NOTHING = () -> {};

  private final ReplicationPort port;
  private final Consumer<RecoveredState> restore;
  private SnapshotMemory memory = SnapshotMemory.UNLIMITED;
  private ReloadableFiles files = ReloadableFiles.NONE;
  private State state = State.PRESENT;
  private long releasedBytes;
  private boolean hasDamagedFiles;
  private Runnable afterReload = NOTHING;

  ReleasedData(ReplicationPort port, Consumer<RecoveredState> restore) {
    this.port = port;
    this.restore = restore;
  }

  void connect(SnapshotMemory memory, ReloadableFiles files) {
    this.memory = memory;
    this.files = files;
  }

  public boolean isReleased() {
    return state != State.PRESENT;
  }

  public boolean isReloadPending() {
    return state == State.AWAITING_MEMORY || isLoading();
  }

  boolean isLoading() {
    return state == State.LOADING;
  }

  /** Records the release of data whose reload needs this much memory. */
  void release(long bytes) {
    transitionTo(State.RELEASED);
    releasedBytes = bytes;
  }

  /** Treats the data as released from the start, because its files cannot be loaded. */
  public void onFilesDamaged() {
    release(0);
    hasDamagedFiles = true;
  }

  public void onDamagedFilesRemoved() {
    hasDamagedFiles = false;
  }

  public boolean hasDamagedFiles() {
    return hasDamagedFiles;
  }

  public void markPresent() {
    transitionTo(State.PRESENT);
    afterReload = NOTHING;
  }

  /** Reloads released data as soon as it fits, if there are files. */
  public void reload() {
    reloadThen(NOTHING);
  }

  /**
   * Like {@link #reload}, and runs an action afterwards unless a later request replaces it.
   *
   * @return false if there is nothing to reload
   */
  public boolean reloadThen(Runnable action) {
    boolean isNew = state == State.RELEASED && !hasDamagedFiles && files.hasFiles();
    if (!isNew && !isReloadPending()) {
      return false;
    }
    afterReload = action;
    if (isNew) {
      transitionTo(State.AWAITING_MEMORY);
      tick();
      if (state == State.AWAITING_MEMORY) {
        port.logWarning(
            "Waiting for "
                + (releasedBytes >> 20)
                + " MB of free memory to reload the data files. Free memory in this node's other"
                + " shard copies, or restart it with a higher maxmemory or memory limit");
      }
    }
    return true;
  }

  /** Drops the request for a reload. A load that has started still completes. */
  void cancelReload() {
    afterReload = NOTHING;
    if (state == State.AWAITING_MEMORY) {
      transitionTo(State.RELEASED);
    }
  }

  /** Starts a requested reload if it fits now. */
  public void tick() {
    if (state != State.AWAITING_MEMORY) {
      return;
    }
    if (!memory.reserveReplacement(releasedBytes, releasedBytes).fitsBeside(releasedBytes)) {
      memory.reserve(0);
      return;
    }
    transitionTo(State.LOADING);
    if (!files.loadFiles(this::onLoaded)) {
      finish(State.RELEASED);
    }
  }

  private void onLoaded(RecoveredState data) {
    restore.accept(data);
    finish(State.PRESENT);
  }

  private void finish(State next) {
    Runnable action = afterReload;
    afterReload = NOTHING;
    transitionTo(next);
    memory.reserve(0);
    action.run();
  }

  private void transitionTo(State next) {
    state = state.transitionTo(next);
  }
}
