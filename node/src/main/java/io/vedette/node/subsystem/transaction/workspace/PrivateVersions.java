package io.vedette.node.subsystem.transaction.workspace;

import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.KeyGuard;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.ScratchKeyspace;
import io.vedette.store.transaction.DatabaseKey;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Moves the versions of a {@link Workspace} into the scratch keyspace as one command accesses them,
 * and back when it ends. A key without a version gets a copy-on-write copy of its committed value.
 */
final class PrivateVersions implements KeyGuard {
  private static final CommandError MISSING = new CommandError("ERR " + ProxyCommands.FOREIGN_KEY);

  private final Keyspace committed;
  private final ScratchKeyspace scratch;
  private Set<DatabaseKey> loaded = new LinkedHashSet<>();
  private Set<DatabaseKey> written = new LinkedHashSet<>();
  private Set<DatabaseKey> missing = new LinkedHashSet<>();
  private Workspace workspace;

  /** The running command if it has keys of other shards; otherwise null. */
  private Execution spanning;

  PrivateVersions(Keyspace committed, ScratchKeyspace scratch) {
    this.committed = committed;
    this.scratch = scratch;
  }

  /** Returns the entry that a transaction sees, even if it has expired; null if there is none. */
  Object entryOf(Workspace of, DatabaseKey key) {
    return of.has(key) ? of.version(key) : committedEntry(of, key);
  }

  Object committedEntry(Workspace of, DatabaseKey key) {
    int source = of.sourceOf(key.database());
    return source == Workspace.FLUSHED
        ? null
        : ScratchKeyspace.storedEntry(committed.database(source), key.bytes());
  }

  /** Lets eviction see that a transaction reads a committed key. */
  void recordAccess(Workspace of, DatabaseKey key) {
    int source = of.sourceOf(key.database());
    if (source != Workspace.FLUSHED && !of.has(key)) {
      committed.database(source).recordAccess(key.bytes());
    }
  }

  void begin(Workspace of, Execution spanningCommand) {
    workspace = of;
    spanning = spanningCommand;
    scratch.keyspace().guard(this);
  }

  @Override
  public void beforeAccess(
      Database database, byte[] bytes, int offset, int length, boolean isWrite) {
    if (spanning != null) {
      spanning.markSpansShards();
    }
    DatabaseKey key = new DatabaseKey(database.index(), bytes, offset, length);
    if (!loaded.contains(key)) {
      load(key, isWrite);
    }
    if (isWrite) {
      // Only a write stops at a missing key. Reads continue, so that SORT finds all the keys that
      // its patterns name in one run.
      if (!missing.isEmpty()) {
        throw MISSING;
      }
      written.add(key);
    }
  }

  private void load(DatabaseKey key, boolean isWrite) {
    if (!workspace.isAvailable(key)) {
      missing.add(key);
      return;
    }
    loaded.add(key);
    if (!isWrite) {
      recordAccess(workspace, key);
    }
    Object entry = entryOf(workspace, key);
    if (entry != null && workspace.has(key)) {
      scratch.add(key.database(), key.bytes(), entry);
    } else if (entry != null) {
      scratch.addCopy(key.database(), key.bytes(), entry);
    }
  }

  @Override
  public void beforeReplacingDatabase() {
    // The caller repeats the flush or swap in the workspace.
  }

  /** Returns the keys that the running command has accessed for writing. */
  List<DatabaseKey> written() {
    return List.copyOf(written);
  }

  List<DatabaseKey> missing() {
    return missing.isEmpty() ? List.of() : List.copyOf(missing);
  }

  /**
   * Empties the scratch keyspace.
   *
   * @param hasEffects whether the command may have changed a key. If not, new copies are dropped,
   *     so that later reads use the committed data.
   */
  void end(boolean hasEffects) {
    scratch.keyspace().guard(null);
    for (DatabaseKey key : loaded) {
      Object version = scratch.take(key.database(), key.bytes());
      if (hasEffects || workspace.has(key)) {
        workspace.put(key, version);
      } else {
        ScratchKeyspace.release(version);
      }
    }
    // New sets, because clearing one takes time in proportion to the largest size that it has had.
    loaded = new LinkedHashSet<>();
    written = new LinkedHashSet<>();
    missing = new LinkedHashSet<>();
    workspace = null;
    spanning = null;
  }
}
