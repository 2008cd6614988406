package io.vedette.node.subsystem.slots;

import io.vedette.control.message.SlotMoveProgress;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.subsystem.replication.Checkpoint;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.master.SourcePersistence;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.Optional;

/**
 * Makes imported keys durable at the master that receives slots. Shard's thread only.
 *
 * <ol>
 *   <li>When all keys are copied, a first {@link Checkpoint} runs. The old owner still accepts
 *       writes, and is not fenced before the checkpoint is complete.
 *   <li>While the old owner is fenced, a majority acknowledges the remaining writes. Copies with an
 *       append-only file fsync them first. No snapshot is saved, because clients are waiting.
 *   <li>After the handover, a second checkpoint saves those writes. The move ends after it.
 * </ol>
 */
final class ImportDurability {
  /** The leading sentinel may abandon a slot handover after this time. */
  private static final long FENCE_TIMEOUT_MS = 500;

  /**
   * The minimum interval between fsync requests. The leading sentinel repeats its own request far
   * more often.
   */
  private static final long REPEAT_FSYNC_MS = 100;

  /**
   * How long to wait for the source shard to announce whether it persists its data. An older
   * release never does.
   */
  private static final long ANNOUNCEMENT_TIMEOUT_MS = 2_000;

  private static final String TOO_SLOW =
      "a majority of copies did not confirm the last writes within "
          + FENCE_TIMEOUT_MS
          + " ms; check disk and network latency";

  /**
   * A request of the leading sentinel, answered when a majority has the stream up to the offset.
   */
  private record Confirmation(long epoch, long offset, long sinceMs, Runnable reply) {}

  private final ShardCopyContext copy;
  private final SlotMigrationState moving;
  private final Replication replication;

  /** Null until all keys are copied. */
  private Checkpoint beforeHandover;

  /** The last time at which the import had not yet copied all keys. */
  private long copyingAtMs;

  private Confirmation pending;
  private long fsyncRequestedMs;
  private boolean hasTimedOut;

  /** The move whose slots this master has received; null if there is none. */
  private TopologyVersion received;

  /** Null unless the second checkpoint is running. */
  private Checkpoint afterHandover;

  ImportDurability(ShardCopyContext copy, SlotMigrationState moving, Replication replication) {
    this.copy = copy;
    this.moving = moving;
    this.replication = replication;
  }

  /**
   * Starts and repeats checkpoints.
   *
   * @param hasAllKeys whether an import has copied all keys and only follows the stream
   * @param source whether the old owner keeps data on disk
   */
  void tick(boolean hasAllKeys, SourcePersistence source) {
    long nowMs = copy.clock().monotonicMs();
    if (!hasAllKeys) {
      resetImport();
    } else if (source != SourcePersistence.UNKNOWN
        || nowMs - copyingAtMs >= ANNOUNCEMENT_TIMEOUT_MS) {
      beforeHandover = beforeHandover == null ? new Checkpoint(copy, replication) : beforeHandover;
      onSource(source);
      beforeHandover.tick();
    }
    if (pending != null && nowMs - pending.sinceMs >= FENCE_TIMEOUT_MS) {
      // Keep the request. Its repetition would wait for later writes, and so for another fsync.
      hasTimedOut = true;
    }
    if (afterHandover != null && (replication.isReplica() || afterHandover.isComplete())) {
      afterHandover = null;
    } else if (afterHandover != null) {
      afterHandover.tick();
    }
  }

  boolean isIdle() {
    return pending == null && afterHandover == null;
  }

  /** Requires a snapshot once the old owner keeps data on disk. */
  void onSource(SourcePersistence source) {
    if (beforeHandover != null && source == SourcePersistence.ON_DISK) {
      beforeHandover.requireSnapshot();
    }
  }

  /** Forgets the first checkpoint, because the import has ended or restarted. */
  void resetImport() {
    copyingAtMs = copy.clock().monotonicMs();
    beforeHandover = null;
    pending = null;
    hasTimedOut = false;
  }

  /** Whether the old owner may be fenced. */
  boolean isReadyForHandover() {
    return beforeHandover != null && beforeHandover.isComplete();
  }

  /** Runs the reply when a majority has all writes so far. The leader may repeat its request. */
  void confirm(long epoch, Runnable reply) {
    if (beforeHandover == null) {
      return;
    }
    long nowMs = copy.clock().monotonicMs();
    // A repeated request keeps its offset. Otherwise, writes by this shard's own clients would keep
    // raising it.
    boolean isNew = pending == null || pending.epoch != epoch;
    if (isNew) {
      pending = new Confirmation(epoch, replication.writtenOffset(), nowMs, reply);
    }
    if (isNew || nowMs - fsyncRequestedMs >= REPEAT_FSYNC_MS) {
      fsyncRequestedMs = nowMs;
      replication.persistence().requestFsync(pending.offset);
    }
    replyIfConfirmed();
  }

  /** Called after every message, since it may be an acknowledgement or a finished fsync. */
  void replyIfConfirmed() {
    if (pending != null && beforeHandover.isCompleteUpTo(pending.offset)) {
      Runnable reply = pending.reply;
      hasTimedOut = copy.clock().monotonicMs() - pending.sinceMs >= FENCE_TIMEOUT_MS;
      pending = null;
      reply.run();
    }
  }

  /** Why the handover is delayed; empty if there is no problem. */
  String problemReason() {
    String problemReason = beforeHandover == null ? "" : beforeHandover.problemReason();
    return problemReason.isEmpty() && hasTimedOut
        ? replication.persistence().failure().orElse(TOO_SLOW)
        : problemReason;
  }

  /** Starts the second checkpoint at the master of a shard that has received slots. */
  void onTopology() {
    TopologyVersion move = replication.isReplica() ? null : moving.received().orElse(null);
    if (move == null) {
      afterHandover = null;
    } else if (!move.equals(received)) {
      afterHandover = new Checkpoint(copy, replication);
    }
    received = move;
  }

  /** Present while the second checkpoint runs, which keeps sentinels from ending the move. */
  Optional<SlotMoveProgress> progressAfterHandover() {
    return Optional.ofNullable(afterHandover)
        .map(checkpoint ->
            new SlotMoveProgress(
                received, SlotMoveProgress.Stage.FOLLOWING, 0, 0, -1, checkpoint.problemReason()));
  }
}
