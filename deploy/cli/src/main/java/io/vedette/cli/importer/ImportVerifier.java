package io.vedette.cli.importer;

import io.vedette.cli.client.CommandChannel;
import io.vedette.cli.importer.destination.ParallelKeyWriter;
import io.vedette.cli.importer.value.DumpedKey;
import io.vedette.cli.importer.value.KeyReader;
import io.vedette.cli.importer.value.ModuleData;
import io.vedette.cli.importer.value.ValueDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Finds keys whose value or expiration differs between source and target. Not thread-safe. */
final class ImportVerifier {
  /** Allows for the time that reads and replication take, and for the servers' clocks. */
  private static final int MAX_EXPIRY_DIFFERENCE_MS = 5_000;

  private final CommandChannel source;
  private final CommandChannel target;
  private final ModuleData modules;
  private final ValueDigest digest;
  private long skippedKeys;

  ImportVerifier(
      CommandChannel source, CommandChannel target, ModuleData modules, ValueDigest digest) {
    this.source = source;
    this.target = target;
    this.modules = modules;
    this.digest = digest;
  }

  /** Returns the keys that differ, as they should be on the target. */
  List<DumpedKey> different(int database, List<String> keys) {
    CompletableFuture<List<DumpedKey>> targetRead =
        CompletableFuture.supplyAsync(
            () -> KeyReader.read(target, database, keys), Thread::startVirtualThread);
    List<DumpedKey> sourceValues = KeyReader.read(source, database, keys);
    List<DumpedKey> targetValues = ParallelKeyWriter.join(targetRead);
    List<DumpedKey> different = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      DumpedKey expected = sourceValues.get(i).without(modules);
      if (!areEqual(expected, targetValues.get(i))) {
        different.add(expected);
      } else if (expected.exists() != sourceValues.get(i).exists()) {
        skippedKeys++;
      }
    }
    return different;
  }

  /** Returns how many keys were not compared because they hold skipped module data. */
  long skippedKeys() {
    return skippedKeys;
  }

  private boolean areEqual(DumpedKey expected, DumpedKey actual) {
    if (!expected.exists() || !actual.exists()) {
      return expected.exists() == actual.exists();
    }
    return expected.expiry().isNever() == actual.expiry().isNever()
        && Math.abs(expected.expiry().atMs() - actual.expiry().atMs()) <= MAX_EXPIRY_DIFFERENCE_MS
        && digest.areEqual(expected, actual);
  }
}
