package io.vedette.node.subsystem.slots;

import io.vedette.control.message.SlotMoveProgress;
import io.vedette.control.message.SlotMoveProgress.Stage;
import io.vedette.store.keyspace.Keyspace;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Reports how many keys of other shards a master holds before the database's first slot migration,
 * which starts only if no master holds any. {@link HiddenKeys} keeps the count.
 *
 * <p>A master refuses foreign keys before it reports zero, so that the report stays true. Until
 * then it accepts them, so a refused reshard changes nothing for the clients that misplace keys.
 * Confined to the shard's thread.
 */
final class MisplacedKeyCheck {
  private final Keyspace keyspace;
  private final SlotMigrationState migration;
  private final SlotOwnership ownership;
  private final BooleanSupplier isIdleMaster;

  /**
   * @param isIdleMaster whether the copy is a master without a paused script, whose changes could
   *     still be undone
   */
  MisplacedKeyCheck(
      Keyspace keyspace,
      SlotMigrationState migration,
      SlotOwnership ownership,
      BooleanSupplier isIdleMaster) {
    this.keyspace = keyspace;
    this.migration = migration;
    this.ownership = ownership;
    this.isIdleMaster = isIdleMaster;
  }

  void tick() {
    if (isCounted() && keyspace.migration().keyCount() == 0 && !migration.hasPassedCheck()) {
      ownership.onCheckPassed();
    }
  }

  /** Returns the count as the progress of the first planned migration; empty until it is known. */
  Optional<SlotMoveProgress> progress() {
    if (!isCounted()) {
      return Optional.empty();
    }
    long keys = keyspace.migration().keyCount();
    return keys > 0 || migration.hasPassedCheck()
        ? Optional.of(
            new SlotMoveProgress(
                migration.topology().moves().getFirst().since(), Stage.COPYING, keys, 0, -1, ""))
        : Optional.empty();
  }

  private boolean isCounted() {
    return migration.isCheckDue()
        && isIdleMaster.getAsBoolean()
        && keyspace.migration().isCounted();
  }
}
