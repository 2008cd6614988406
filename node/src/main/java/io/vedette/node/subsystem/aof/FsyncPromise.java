package io.vedette.node.subsystem.aof;

import io.vedette.runtime.state.ProtocolState;

/**
 * State machine for the record with which a shard copy promises that its append-only file has every
 * write that it has acknowledged, even after a power failure. The copy acknowledges only fsynced
 * writes for as long as the record may be on disk. Does no I/O; times are monotonic nanoseconds.
 * Confined to the shard's thread.
 *
 * <pre>
 * ABSENT --appendfsync always, and the file is complete--> WRITING --durable--> RECORDED
 * RECORDED --another setting, or the file is lost--> VOID --> REMOVING --durable--> ABSENT
 * WRITING, REMOVING --failed--> VOID
 * </pre>
 */
public final class FsyncPromise {
  /** What the cluster knows about the copy's data. */
  public enum Standing {
    /** The copy has not synced since its start, so an election may still need its record. */
    RESTARTED,
    /** The copy has synced with a master, or has been one. */
    SYNCED,
    /** The files also have what earlier processes have acknowledged. */
    VERIFIED
  }

  private enum State implements ProtocolState<State> {
    ABSENT,
    WRITING,
    RECORDED,
    VOID,
    REMOVING;

    @Override
    public boolean canTransitionTo(State next) {
      return switch (next) {
        case ABSENT -> this == REMOVING;
        case WRITING -> this == ABSENT;
        case RECORDED -> this == WRITING || this == ABSENT;
        case VOID -> this != VOID;
        case REMOVING -> this == VOID;
      };
    }
  }

  private static final long RETRY_NS = 1_000_000_000;

  private final AofSettings settings;
  private final AofLifecycle file;
  private final AofListener listener;
  private State state = State.ABSENT;
  private Standing standing = Standing.RESTARTED;

  /** The chain of files that the record is about. */
  private long chainNumber;

  /** The last failure, until the same task succeeds; otherwise null. */
  private AofTaskResult failed;

  private long failedAtNs;

  FsyncPromise(AofSettings settings, AofLifecycle file, AofListener listener) {
    this.settings = settings;
    this.file = file;
    this.listener = listener;
  }

  /**
   * Takes over the record of an earlier process.
   *
   * @param isValid whether this process continues the files as that one has left them
   */
  void inherit(boolean isValid) {
    chainNumber = file.chainNumber();
    transitionTo(isValid ? State.RECORDED : State.VOID);
  }

  void setStanding(Standing current) {
    standing = current;
  }

  /** Whether acknowledgments are limited to fsynced writes. */
  boolean isBinding() {
    return state != State.ABSENT || isWanted();
  }

  boolean isRecorded() {
    return state == State.RECORDED && !isOutdated();
  }

  /** Whether the copy cannot acknowledge anything, because the disk does not delete the record. */
  boolean isStuck() {
    return failed != null && failed.task() instanceof AofTask.RemovePromise && !file.isOn();
  }

  boolean isIdle() {
    return state == State.ABSENT ? !mayRecord() : isRecorded();
  }

  private boolean isWanted() {
    return settings.acknowledgesOnlyFsynced && settings.enabled && file.isOn();
  }

  private boolean mayRecord() {
    return isWanted() && standing == Standing.VERIFIED;
  }

  private boolean isOutdated() {
    return !file.isOn()
        || chainNumber != file.chainNumber()
        || !isWanted() && standing != Standing.RESTARTED;
  }

  /** Returns the task to submit, or null. Call it only while no task is in flight. */
  AofTask takeTask(long nowNs) {
    if (state == State.RECORDED && isOutdated()) {
      transitionTo(State.VOID);
    }
    if (failed != null && nowNs - failedAtNs < RETRY_NS) {
      return null;
    }
    if (state == State.VOID) {
      transitionTo(State.REMOVING);
      return new AofTask.RemovePromise();
    }
    if (state == State.ABSENT && mayRecord() && file.hasWrittenAllAcknowledged()) {
      chainNumber = file.chainNumber();
      transitionTo(State.WRITING);
      return new AofTask.RecordPromise();
    }
    return null;
  }

  /** Called with the result of a task from {@link #takeTask}. */
  void onResult(AofTaskResult result, long nowNs) {
    if (result.succeeded()) {
      failed = failed != null && failed.task().equals(result.task()) ? null : failed;
      transitionTo(state == State.WRITING ? State.RECORDED : State.ABSENT);
      listener.onStored();
      return;
    }
    if (failed == null) {
      listener.warn("Could not update the record of 'appendfsync always': " + result.failure());
    }
    failed = result;
    failedAtNs = nowNs;
    transitionTo(State.VOID);
  }

  private void transitionTo(State next) {
    state = state.transitionTo(next);
  }
}
