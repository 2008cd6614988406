package io.vedette.cli.importer;

import io.vedette.cli.client.CommandChannel;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.client.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Imports key by key from a master that does not allow replication, such as a managed service.
 * Later passes copy the keys that have changed meanwhile. Not thread-safe.
 */
final class ScanImport {
  private static final byte[] SET = SnapshotImport.word("SET");
  private static final byte[] PX = SnapshotImport.word("PX");
  private static final byte[] RESTORE = SnapshotImport.word("RESTORE");
  private static final byte[] REPLACE = SnapshotImport.word("REPLACE");

  /** What a master of a Redis Cluster answers of another one's keys. */
  private static final String ELSEWHERE = "MOVED";

  private static final byte[] DELETE = SnapshotImport.word("DEL");

  private final CommandChannel source;
  private final CommandChannel target;
  private final TargetConnections connections;
  private final ImportProgress progress;
  private final ModuleData modules;
  private final ImportVerifier comparison;

  ScanImport(
      CommandChannel source,
      CommandChannel target,
      TargetConnections connections,
      ImportProgress progress,
      ModuleData modules) {
    this.modules = modules;
    this.source = source;
    this.target = target;
    this.connections = connections;
    this.progress = progress;
    this.comparison = new ImportVerifier(source, target, modules, new PayloadDigest(true));
  }

  /** Copies all keys. */
  void copyAll(Set<Integer> databases) {
    for (int database : databases) {
      connections.select(database);
      KeyScanner.each(
          source, database, keys -> DumpedKey.read(source, database, keys).forEach(this::copy));
      connections.drain();
    }
  }

  private void copy(DumpedKey value) {
    if (value.without(modules).exists()) {
      write(value);
      progress.copied(1);
    } else if (value.exists()) {
      progress.skipped(1);
    }
  }

  /** Copies the libraries of functions, unless the source has no such command or refuses it. */
  void copyFunctions() {
    if (source.ask(0, List.of(List.of("FUNCTION", "DUMP"))).getFirst()
        instanceof Reply.Text(String payload)) {
      connections
          .first()
          .send(SnapshotImport.word("FUNCTION"), RESTORE, SnapshotImport.word(payload), REPLACE);
      connections.drain();
    }
  }

  /**
   * Copies what differs.
   *
   * @param deletes whether keys that only the database has were deleted at the source
   * @return how many keys differed
   */
  long mend(Set<Integer> databases, boolean deletes) {
    long[] changed = new long[1];
    for (int database : databases) {
      connections.select(database);
      KeyScanner.each(
          source,
          database,
          keys -> {
            List<DumpedKey> different = comparison.different(database, keys);
            different.forEach(this::write);
            changed[0] += different.size();
          });
      if (deletes) {
        KeyScanner.each(
            target,
            database,
            keys -> {
              List<String> gone = gone(database, keys);
              gone.forEach(key -> delete(SnapshotImport.word(key)));
              changed[0] += gone.size();
            });
      }
      connections.drain();
    }
    return changed[0];
  }

  private List<String> gone(int database, List<String> keys) {
    if (DumpedKey.askOfAll(source, database, "EXISTS", keys) instanceof Reply.Number(long count)
        && count == keys.size()) {
      return List.of();
    }
    List<Reply> answers =
        source.ask(database, keys.stream().map(key -> List.of("EXISTS", key)).toList());
    List<String> gone = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      if (answers.get(i) instanceof Reply.Failure failure && !failure.code().equals(ELSEWHERE)) {
        throw new ClusterException("EXISTS: " + failure.message());
      }
      if (answers.get(i).text().equals("0")) {
        gone.add(keys.get(i));
      }
    }
    return gone;
  }

  private void write(DumpedKey value) {
    byte[] key = SnapshotImport.word(value.key());
    if (value.exists()) {
      // To RESTORE 0 is for ever.
      long leftMs = value.leftMs() < 0 ? 0 : Math.max(1, value.leftMs());
      byte[] left = SnapshotImport.word(Long.toString(leftMs));
      if (value.isPayload()) {
        connections.of(key).send(RESTORE, key, left, value.bytes(), REPLACE);
      } else if (leftMs > 0) {
        connections.of(key).send(SET, key, value.bytes(), PX, left);
      } else {
        connections.of(key).send(SET, key, value.bytes());
      }
    } else {
      delete(key);
    }
  }

  private void delete(byte[] key) {
    connections.of(key).send(DELETE, key);
  }
}
