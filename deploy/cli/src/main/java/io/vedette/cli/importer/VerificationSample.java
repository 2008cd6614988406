package io.vedette.cli.importer;

import io.vedette.cli.importer.value.DumpedKey;
import io.vedette.cli.importer.value.KeyScanner;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Gatherers;

/**
 * Compares a sample of keys from one source database with the target during a replication import.
 * Keys that differ are checked again, because a write may still be in flight.
 */
final class VerificationSample {
  private final ImportVerifier comparison;
  private final int database;

  /** Keys that differed in every comparison, with a hash of their first source value. */
  private final Map<String, Integer> unequal = new HashMap<>();

  private final Set<String> rewritten = new HashSet<>();

  VerificationSample(ImportVerifier comparison, int database) {
    this.comparison = comparison;
    this.database = database;
  }

  /** Compares keys, for the first time or again. */
  void look(List<String> keys) {
    Set<String> equal = new HashSet<>(keys);
    for (DumpedKey value : comparison.different(database, keys)) {
      int hash = value.contentHash();
      equal.remove(value.key());
      if (unequal.computeIfAbsent(value.key(), _ -> hash) != hash) {
        rewritten.add(value.key());
      }
    }
    equal.forEach(unequal::remove);
  }

  /** Compares the keys that differed again, because a write may have been in flight. */
  void recheckMismatches() {
    unequal().stream().gather(Gatherers.windowFixed(KeyScanner.BATCH_KEYS)).forEach(this::look);
  }

  /** Keys that were never found equal. */
  List<String> unequal() {
    return List.copyOf(unequal.keySet());
  }

  /** Returns the unequal keys that did not change on the source, which lag cannot explain. */
  List<String> different() {
    return unequal().stream().filter(key -> !rewritten.contains(key)).toList();
  }
}
