package io.vedette.cli.importer;

import io.vedette.cli.client.CommandChannel;
import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cli.importer.destination.ParallelKeyWriter;
import io.vedette.cli.importer.source.SourceMaster;
import io.vedette.cli.importer.value.DumpedKey;
import io.vedette.cli.importer.value.KeyReader;
import io.vedette.cli.importer.value.KeyScanner;
import io.vedette.cli.importer.value.ValueDigest;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.runtime.MonotonicClock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Imports key by key from a source that does not allow replication, such as a managed service.
 * Later passes copy the keys that have changed meanwhile. Not thread-safe.
 */
final class ScanImport implements AutoCloseable {
  private static final int MAX_PASSES = 20;
  private static final int REPORT_INTERVAL_MS = 2_000;

  private final ImportContext context;
  private final ParallelKeyWriter writer;
  private long reportedMs = MonotonicClock.nowMs();
  private long changedKeys;

  ScanImport(ImportContext context) {
    this.context = context;
    this.writer = context.newWriter();
  }

  /** Copies all keys. */
  void copyAll() {
    for (SourceMaster master : context.source().masters()) {
      for (int database : master.client().keyCounts().keySet()) {
        KeyScanner.each(master.client(), database, keys -> copy(master, database, keys));
      }
    }
    writer.drain();
  }

  private void copy(SourceMaster master, int database, List<String> keys) {
    for (DumpedKey value : KeyReader.read(master.client(), database, keys)) {
      if (value.without(context.modules()).exists()) {
        writer.write(database, value);
        context.progress().copied(1);
      } else if (value.exists()) {
        context.progress().skipped(1);
      }
    }
    if (MonotonicClock.nowMs() - reportedMs >= REPORT_INTERVAL_MS) {
      reportedMs = MonotonicClock.nowMs();
      context.report("copying: %s", context.progress().text());
    }
  }

  /**
   * Makes passes while the number of changes falls quickly; returns whether the last found none.
   */
  boolean converge() {
    long previous = Long.MAX_VALUE;
    for (int i = 0; i < MAX_PASSES; i++) {
      copyChanges(() -> {});
      if (changedKeys == 0 || changedKeys >= previous / 2) {
        break;
      }
      previous = changedKeys;
    }
    return changedKeys == 0;
  }

  /**
   * Makes one pass that copies the keys that differ, and the function libraries.
   *
   * @param onBatch runs before each batch of keys, and may throw to end the pass
   */
  void copyChanges(Runnable onBatch) {
    changedKeys = 0;
    for (SourceMaster master : context.source().masters()) {
      ImportVerifier verifier =
          new ImportVerifier(
              master.client(), context.target(), context.modules(), new ValueDigest(true));
      for (int database : master.client().keyCounts().keySet()) {
        repair(master.client(), database, onBatch, keys -> verifier.different(database, keys));
      }
      // With --replace, a key that only the target has may be its own.
      if (!context.options().replaces()) {
        for (int database : context.target().keyCounts().keySet()) {
          repair(context.target(), database, onBatch, keys -> deleted(master, database, keys));
        }
      }
    }
    copyFunctions();
    context.report("%,d keys changed during the previous pass", changedKeys);
  }

  private void repair(
      CommandChannel scanned,
      int database,
      Runnable onBatch,
      Function<List<String>, List<DumpedKey>> findChanges) {
    KeyScanner.each(
        scanned,
        database,
        keys -> {
          onBatch.run();
          for (DumpedKey value : findChanges.apply(keys)) {
            writer.write(database, value);
            changedKeys++;
          }
        });
    writer.drain();
  }

  /** Returns those of the target's keys that belong to a master but do not exist there. */
  private static List<DumpedKey> deleted(
      SourceMaster master, int database, List<String> targetKeys) {
    List<String> keys = targetKeys.stream().filter(master::owns).toList();
    if (keys.isEmpty()
        || KeyReader.callWithKeys(master.client(), database, "EXISTS", keys)
                instanceof Reply.Number(long count)
            && count == keys.size()) {
      return List.of();
    }
    List<Reply> replies =
        master.client().ask(database, keys.stream().map(key -> List.of("EXISTS", key)).toList());
    List<DumpedKey> deleted = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      if (replies.get(i) instanceof Reply.Failure(String message)) {
        throw new ClusterException(master.endpoint() + " rejected EXISTS: " + message);
      }
      if (replies.get(i).text().equals("0")) {
        deleted.add(DumpedKey.missing(keys.get(i)));
      }
    }
    return deleted;
  }

  /** Copies source code, which unlike FUNCTION DUMP does not depend on the RDB version. */
  private void copyFunctions() {
    Reply libraries =
        context.source().masters().getFirst().client().call("FUNCTION", "LIST", "WITHCODE");
    if (libraries instanceof Reply.Failure(String error) && !error.contains("unknown command")) {
      context.report("warning: function libraries are not imported: %s", error);
    }
    for (Reply library : libraries.items()) {
      String code = library.fields().get("library_code").text();
      writer.executeIdempotent(0, Latin1.command(List.of("FUNCTION", "LOAD", "REPLACE", code)));
    }
  }

  @Override
  public void close() {
    writer.close();
  }
}
