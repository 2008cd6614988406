package io.vedette.cli.recovery;

import io.vedette.backup.BackupException;
import io.vedette.backup.BackupFile;
import io.vedette.backup.BackupInventory;
import io.vedette.backup.archive.StoredArchive;
import io.vedette.backup.archive.catalog.RecoveryCatalog;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.protocol.slot.KeyPlacement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Describes what the destination of scheduled backups can restore. */
public final class ArchiveListing {
  private static final int MAX_FLUSHES = 20;

  private ArchiveListing() {}

  public static List<String> lines(BackupStorage destination) throws IOException, BackupException {
    StoredArchive archive = new StoredArchive(destination, Set.of());
    RecoveryCatalog catalog = archive.catalog();
    List<BackupInventory.Entry> backups = archive.backups();
    if (backups.isEmpty() && catalog.endMs() == 0 && archive.damagedLogs().isEmpty()) {
      throw new BackupException(
          destination + " contains no scheduled backup and no archive; check the destination");
    }
    List<RecoveryCatalog.Flush> flushes = catalog.flushes();
    List<String> lines = new ArrayList<>();
    long nowMs = System.currentTimeMillis();
    Map<Boolean, List<BackupInventory.Entry>> byUse =
        backups.stream()
            .collect(Collectors.partitioningBy(one -> one.isGood() && one.isPast(nowMs)));
    section(lines, "backups", byUse.get(true), ArchiveListing::describe);
    section(lines, "restorable times", catalog.ranges(), one -> period(one.fromMs(), one.toMs()));
    section(
        lines,
        "gaps",
        catalog.gaps(),
        gap -> period(gap.afterMs(), gap.beforeMs()) + "  " + gap.reason());
    section(
        lines,
        "recent flushes",
        flushes.subList(Math.max(0, flushes.size() - MAX_FLUSHES), flushes.size()),
        ArchiveListing::describe);
    for (BackupInventory.Entry other : byUse.get(false)) {
      lines.add(
          "warning: "
              + other.path()
              + " "
              + (other.isGood() ? "is dated in the future" : other.problem()));
    }
    archive.damagedLogs().forEach(log -> lines.add("warning: " + log + " is damaged"));
    return lines;
  }

  private static <T> void section(
      List<String> lines, String title, Collection<T> items, Function<T, String> describe) {
    lines.add(title + (items.isEmpty() ? ": none" : ":"));
    items.forEach(item -> lines.add("  " + describe.apply(item)));
  }

  private static String describe(BackupInventory.Entry backup) {
    List<BackupFile> files = backup.intactFiles();
    long bytes = files.stream().mapToLong(BackupFile::bytes).sum();
    KeyPlacement placement = backup.backup().orElseThrow().manifest().placement();
    return String.format(Locale.ROOT, "%s  %d files, %,d bytes", backup.path(), files.size(), bytes)
        + (placement.hasRules() ? ", placement rules " + placement : "");
  }

  private static String describe(RecoveryCatalog.Flush flush) {
    return RecoveryTime.format(flush.timeMs())
        + "  "
        + flush.command()
        + " on "
        + String.join(", ", flush.shards())
        + "; to undo it: --until "
        + RecoveryTime.format(flush.lastBeforeMs());
  }

  private static String period(long fromMs, long toMs) {
    return RecoveryTime.format(fromMs) + " to " + RecoveryTime.format(toMs);
  }
}
