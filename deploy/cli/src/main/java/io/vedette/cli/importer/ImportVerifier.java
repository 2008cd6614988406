package io.vedette.cli.importer;

import io.vedette.cli.client.CommandChannel;
import io.vedette.cluster.ClusterException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Finds keys whose value or expiration differs between source and target. Not thread-safe. */
final class ImportVerifier {
  /** Both are not asked at the same instant, and times that are left shrink meanwhile. */
  private static final int MAX_APART_MS = 5_000;

  private final CommandChannel source;
  private final CommandChannel target;
  private final ModuleData modules;
  private final PayloadDigest digest;

  ImportVerifier(
      CommandChannel source, CommandChannel target, ModuleData modules, PayloadDigest digest) {
    this.modules = modules;
    this.digest = digest;
    this.source = source;
    this.target = target;
  }

  /** Those of the keys that differ, as they are at the source. */
  List<DumpedKey> different(int database, List<String> keys) {
    CompletableFuture<List<DumpedKey>> asked =
        CompletableFuture.supplyAsync(
            () -> DumpedKey.read(target, database, keys), Thread::startVirtualThread);
    List<DumpedKey> there = DumpedKey.read(source, database, keys);
    List<DumpedKey> here;
    try {
      here = asked.join();
    } catch (CompletionException e) {
      throw new ClusterException(e.getCause().getMessage(), e);
    }
    List<DumpedKey> different = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      DumpedKey wanted = there.get(i).without(modules);
      if (!areEqual(wanted, here.get(i))) {
        different.add(wanted);
      }
    }
    return different;
  }

  private boolean areEqual(DumpedKey there, DumpedKey here) {
    if (!there.exists() || !here.exists()) {
      return there.exists() == here.exists();
    }
    boolean expire = there.leftMs() >= 0;
    return expire == here.leftMs() >= 0
        && (!expire || Math.abs(there.leftMs() - here.leftMs()) <= MAX_APART_MS)
        && (there.isPayload() || here.isPayload()
            ? digest.areEqual(there.payload(), here.payload())
            : Arrays.equals(there.bytes(), here.bytes()));
  }
}
