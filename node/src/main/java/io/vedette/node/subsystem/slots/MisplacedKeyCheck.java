package io.vedette.node.subsystem.slots;

import io.vedette.control.message.SlotMoveProgress;
import io.vedette.control.message.SlotMoveProgress.Stage;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.store.keyspace.Keyspace;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Reports how many keys of other shards a master holds before the database's first slot migration,
 * which starts only if no master holds any. {@link HiddenKeys} keeps the count.
 *
 * <p>A master refuses foreign keys before it reports zero, so that the report stays true. Until
 * then it accepts them, so a refused reshard changes nothing for the clients that misplace keys.
 * After a refusal, it reports the keys until they are gone, so that the reason stays visible.
 * Confined to the shard's thread.
 */
final class MisplacedKeyCheck {
  private final Keyspace keyspace;
  private final SlotMigrationState migration;
  private final SlotOwnership ownership;
  private final HiddenKeys hidden;
  private final BooleanSupplier isReplica;
  private final BooleanSupplier isScriptPaused;

  MisplacedKeyCheck(
      Keyspace keyspace,
      SlotMigrationState migration,
      SlotOwnership ownership,
      HiddenKeys hidden,
      BooleanSupplier isReplica,
      BooleanSupplier isScriptPaused) {
    this.keyspace = keyspace;
    this.migration = migration;
    this.ownership = ownership;
    this.hidden = hidden;
    this.isReplica = isReplica;
    this.isScriptPaused = isScriptPaused;
  }

  void tick() {
    if (isReplica.getAsBoolean()) {
      clearFailure();
    } else if (isCounted()
        && keyspace.migration().keyCount() == 0
        && !isScriptPaused.getAsBoolean()) {
      // The deletions of a paused script could still be undone.
      clearFailure();
      if (migration.isCheckDue() && !migration.hasPassedCheck()) {
        ownership.onCheckPassed();
      }
    }
  }

  private void clearFailure() {
    if (migration.hasFailedCheck()) {
      migration.setCheckFailed(false);
      hidden.updateCountedSlots();
    }
  }

  /** Returns the count, and zero as the progress of the first planned migration. */
  Optional<SlotMoveProgress> progress() {
    if (!isCounted()) {
      return Optional.empty();
    }
    long keys = keyspace.migration().keyCount();
    if (keys > 0) {
      migration.setCheckFailed(true);
      return report(SlotMoveProgress.MISPLACED_KEYS, keys);
    }
    return migration.hasPassedCheck()
        ? report(migration.topology().moves().getFirst().since(), 0)
        : Optional.empty();
  }

  private static Optional<SlotMoveProgress> report(TopologyVersion move, long keys) {
    return Optional.of(new SlotMoveProgress(move, Stage.COPYING, keys, 0, -1, ""));
  }

  private boolean isCounted() {
    return migration.countsMisplacedKeys()
        && !isReplica.getAsBoolean()
        && keyspace.migration().isCounted();
  }
}
