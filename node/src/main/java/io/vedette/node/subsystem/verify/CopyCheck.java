package io.vedette.node.subsystem.verify;

import io.vedette.control.message.VerifyReport;
import io.vedette.control.message.VerifyReport.State;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.runtime.BackgroundScheduler;
import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.node.subsystem.aof.AofSubsystem;
import io.vedette.node.subsystem.aof.AppendOnlyFile;
import io.vedette.node.subsystem.aof.backlog.AofLocation;
import io.vedette.node.subsystem.control.CopyMembership;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.runtime.state.ProtocolState;
import io.vedette.store.snapshot.KeyspaceSnapshots;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Does one copy's work for the latest mark: it digests the keys in background slices, and then
 * reads the append-only file on a disk thread. Confined to the shard's thread.
 */
final class CopyCheck {
  static final String SNAPSHOT_RUNS = "a snapshot or a long script is running";

  private static final int SLICE_BYTES = 64 * 1024;

  private enum Phase implements ProtocolState<Phase> {
    WALKING,
    /** The AOF does not have the stream up to the end of the walk yet. */
    AWAITING_AOF,
    READING_AOF,
    ENDED;

    @Override
    public boolean canTransitionTo(Phase next) {
      return next == ENDED || next.ordinal() == (ordinal() + 1) % values().length;
    }
  }

  private record AofRead(State state, String detail) implements SubsystemMessage {}

  private final ShardCopyContext copy;
  private final KeyspaceSnapshots snapshots;
  private final AofSubsystem aof;
  private final LongSupplier streamOffset;
  private final Executor disk;
  private final BackgroundScheduler.Job job;

  private Phase phase = Phase.ENDED;
  private long mark;
  private boolean readsAof;
  private KeyDigests digests;
  private KeyspaceSnapshots.FileWalk walk = KeyspaceSnapshots.FileWalk.NONE;
  private long slices;
  private long awaitedOffset;
  private State state = State.FAILED;
  private String detail = "";

  /** Null unless a disk thread runs it. A hung disk must not take another thread for each mark. */
  private AofVerifier verifier;

  CopyCheck(
      ShardCopyContext copy,
      KeyspaceSnapshots snapshots,
      AofSubsystem aof,
      LongSupplier streamOffset,
      Executor disk) {
    this.copy = copy;
    this.snapshots = snapshots;
    this.aof = aof;
    this.streamOffset = streamOffset;
    this.disk = disk;
    this.job = copy.background().newJob(BackgroundScheduler.Kind.SNAPSHOT, this::walkSlice);
    copy.messages().register(AofRead.class, this::onAofRead);
  }

  /**
   * Starts at the present offset. A mark with suspect buckets only lists their keys, and reads no
   * file.
   */
  void begin(long newMark, SlotSet slots, BitSet suspects) {
    abort("a later check has started");
    mark = newMark;
    readsAof = suspects.isEmpty();
    digests = new KeyDigests(suspects);
    state = State.RUNNING;
    transitionTo(Phase.WALKING);
    Runnable giveWay = () -> abort(SNAPSHOT_RUNS);
    snapshots.beginDigests(slots, digests, giveWay).ifPresentOrElse(it -> walk = it, giveWay);
    job.request();
  }

  /** Stops the work, if there is any. */
  void abort(String reason) {
    if (isRunning()) {
      end(State.FAILED, reason);
    }
  }

  private void end(State result, String reason) {
    transitionTo(Phase.ENDED);
    state = result;
    detail = reason;
    closeWalk();
    if (verifier != null) {
      verifier.cancel();
    }
  }

  private void transitionTo(Phase next) {
    phase = phase.transitionTo(next);
  }

  private void closeWalk() {
    walk.close();
    walk = KeyspaceSnapshots.FileWalk.NONE;
  }

  boolean isRunning() {
    return phase != Phase.ENDED;
  }

  boolean isWalking() {
    return phase == Phase.WALKING;
  }

  private void walkSlice() {
    if (!isWalking()) {
      return;
    }
    slices++;
    boolean hasMore;
    try {
      // One segment of the key table takes less than a slice.
      hasMore = walk.walk(1, SLICE_BYTES);
    } catch (RuntimeException | Error e) {
      // Usually out of memory. As in a snapshot, that must not stop the process.
      abort(e.toString());
      return;
    }
    if (hasMore) {
      job.request();
    } else if (readsAof && aof.appendOnly().isEnabled()) {
      closeWalk();
      awaitedOffset = streamOffset.getAsLong();
      transitionTo(Phase.AWAITING_AOF);
    } else {
      end(State.AOF_NOT_READ, "");
    }
  }

  void tick() {
    if (phase != Phase.AWAITING_AOF) {
      return;
    }
    AppendOnlyFile file = aof.appendOnly();
    if (!(aof.place().orElse(null) instanceof AofLocation place) || file.writeRefusal() != null) {
      abort("its AOF is incomplete, or its disk fails");
    } else if (file.kernelOffset() < awaitedOffset) {
      file.requestWrite(awaitedOffset);
    } else if (verifier == null) {
      transitionTo(Phase.READING_AOF);
      AofVerifier started = new AofVerifier(place, awaitedOffset);
      verifier = started;
      disk.execute(() -> copy.ports().inbox().tell(read(started)));
    }
  }

  private static AofRead read(AofVerifier verifier) {
    try {
      return verifier
          .findDamage()
          .map(damage -> new AofRead(State.AOF_DAMAGED, damage))
          .orElse(new AofRead(State.AOF_LOADS, ""));
    } catch (IOException | RuntimeException | Error e) {
      return new AofRead(State.FAILED, "cannot read its AOF: " + e);
    }
  }

  private void onAofRead(AofRead read) {
    verifier = null;
    if (phase == Phase.READING_AOF) {
      end(read.state, read.detail);
    }
  }

  VerifyReport report(CopyMembership member) {
    boolean hasDigests = state != State.RUNNING && state != State.FAILED;
    return new VerifyReport(
        member.node().control(),
        member.shard(),
        member.node().name(),
        mark,
        state,
        slices + (phase == Phase.READING_AOF ? verifier.readBytes() : 0),
        detail,
        digests.keys(),
        hasDigests ? digests.buckets() : List.of(),
        hasDigests ? digests.samples() : List.of());
  }
}
