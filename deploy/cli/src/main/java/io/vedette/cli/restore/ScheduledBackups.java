package io.vedette.cli.restore;

import io.vedette.backup.BackupException;
import io.vedette.backup.BackupInventory;
import io.vedette.backup.storage.BackupStorage;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Chooses the backup that a restore takes from the destination of scheduled backups. */
final class ScheduledBackups {
  /**
   * Restores an input. It throws {@link UnusableFileException} only before it changes the target.
   */
  interface Attempt {
    void restore(RestoreInput input);
  }

  private ScheduledBackups() {}

  /**
   * Tries the good backups from the newest to the oldest, and warns about each one that it skips.
   *
   * @param unfinished the name of the input of an interrupted restore. That backup comes first,
   *     because a newer one may hold the partly restored database.
   */
  static void restoreNewest(
      BackupStorage destination,
      Optional<String> unfinished,
      boolean allowsPartial,
      Attempt attempt,
      Consumer<String> log)
      throws IOException, BackupException {
    long nowMs = System.currentTimeMillis();
    Function<BackupInventory.Entry, String> nameOf =
        entry -> destination.directory(entry.path()).toString();
    List<BackupInventory.Entry> candidates =
        new BackupInventory(destination)
            .list().reversed().stream()
                .sorted(
                    Comparator.comparing(
                        entry -> !unfinished.equals(Optional.of(nameOf.apply(entry)))))
                .toList();
    for (BackupInventory.Entry entry : candidates) {
      String problem = "it " + entry.problem() + (entry.isIntact() ? " (see --allow-partial)" : "");
      if (!entry.isPast(nowMs)) {
        problem = "it is dated in the future";
      } else if (entry.isGood() || allowsPartial && entry.isIntact()) {
        try {
          attempt.restore(RestoreInput.of(entry.backup().orElseThrow(), log));
          return;
        } catch (BackupException | UnusableFileException e) {
          problem = e.getMessage();
        }
      }
      log.accept("warning: skipping " + nameOf.apply(entry) + ": " + problem);
    }
    throw new BackupException(destination + " contains no complete backup");
  }
}
