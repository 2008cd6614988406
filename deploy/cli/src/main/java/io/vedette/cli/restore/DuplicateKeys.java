package io.vedette.cli.restore;

import io.vedette.cli.importer.SnapshotImport;
import io.vedette.cli.importer.connection.Latin1;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.Slice;
import io.vedette.protocol.slot.Slots;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Finds the keys that are in several files, and chooses one file for each: the owner of the key's
 * slot, or else the first file that has the key. Without a slot map, the file with the most keys in
 * a slot owns it.
 *
 * <p>Files are read again only if they share a slot. The memory that this takes grows with the
 * number of keys outside their owner's file.
 */
final class DuplicateKeys {
  private record Key(int database, String name) {
    Key(int database, Slice name) {
      this(database, Latin1.text(name.bytes(), name.offset(), name.length()));
    }
  }

  private final List<FileSurvey> surveys;
  private final RestoreOptions options;

  /** The owner of each slot that has keys in several files; null for the other slots. */
  private final FileSurvey[] owners = new FileSurvey[Slots.COUNT];

  private final Map<FileSurvey, Set<Key>> skipped = new HashMap<>();

  DuplicateKeys(List<FileSurvey> surveys, RestoreOptions options) {
    this.surveys = surveys;
    this.options = options;
    surveys.forEach(survey -> skipped.put(survey, new HashSet<>()));
    Arrays.setAll(owners, this::ownerIfShared);
    Map<Key, FileSurvey> misplacedKeys = new HashMap<>();
    forSharedKeys(
        false,
        (survey, key) -> {
          if (misplacedKeys.putIfAbsent(key, survey) != null) {
            skipped.get(survey).add(key);
          }
        });
    forSharedKeys(
        true,
        (_, key) -> {
          FileSurvey other = misplacedKeys.remove(key);
          if (other != null) {
            skipped.get(other).add(key);
          }
        });
  }

  private FileSurvey ownerIfShared(int slot) {
    FileSurvey largest = null;
    FileSurvey declared = null;
    int holders = 0;
    for (FileSurvey survey : surveys) {
      if (survey.slotKeys[slot] > 0) {
        holders++;
        declared = survey.file.slots().contains(slot) ? survey : declared;
        if (largest == null || survey.slotKeys[slot] > largest.slotKeys[slot]) {
          largest = survey;
        }
      }
    }
    return holders < 2 ? null : declared == null ? largest : declared;
  }

  /** Visits the keys of the shared slots, either in their owner's file or in the other files. */
  private void forSharedKeys(boolean inOwner, BiConsumer<FileSurvey, Key> action) {
    for (FileSurvey survey : surveys) {
      IntPredicate isWanted =
          slot ->
              survey.slotKeys[slot] > 0
                  && owners[slot] != null
                  && (owners[slot] == survey) == inOwner;
      if (IntStream.range(0, Slots.COUNT).anyMatch(isWanted)) {
        KeySelection selection = new KeySelection(survey.file, options);
        new KeyVisitor() {
          @Override
          void key(int database, Slice key, int type, long valueBytes, long expireAtMs) {
            if (type != RdbFormat.TYPE_MODULE
                && isWanted.test(survey.file.slotOf(key))
                && selection.includes(database, key)) {
              action.accept(survey, new Key(database, key));
            }
          }
        }.read(survey.file, false);
      }
    }
  }

  /** Returns the filter that accepts a file's keys unless another file supplies them. */
  SnapshotImport.Filter filter(FileSurvey survey) {
    Set<Key> keys = skipped.get(survey);
    return keys.isEmpty()
        ? SnapshotImport.Filter.ALL
        : (database, key) -> !keys.contains(new Key(database, key));
  }

  long skippedKeys() {
    return skipped.values().stream().mapToLong(Set::size).sum();
  }

  /** Returns one warning for each file that has skipped keys. */
  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    for (FileSurvey survey : surveys) {
      Set<Key> keys = skipped.get(survey);
      if (!keys.isEmpty()) {
        warnings.add(
            String.format(
                Locale.ROOT,
                "warning: skipping %,d keys of %s, such as %s, because the file that owns their"
                    + " slot also has them",
                keys.size(),
                survey.file.name(),
                Latin1.quoted(keys.iterator().next().name())));
      }
    }
    return warnings;
  }
}
