package io.vedette.node.subsystem.transaction.execution;

import io.vedette.node.subsystem.transaction.message.Action.Fetch;
import io.vedette.node.subsystem.transaction.message.ActionResult.Fetched;
import io.vedette.node.subsystem.transaction.workspace.PrivateExecutor;
import io.vedette.node.subsystem.transaction.workspace.Workspace;
import io.vedette.store.transaction.DatabaseKey;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a coordinator knows about the values of other shards. It has a copy of each small value that
 * it has fetched, so commands on these keys need no round trip. Of a large value, it has a stub.
 * The transaction's locks keep both valid.
 */
public final class RemoteValues {

  /** The largest value that is copied. A command on a larger one is sent to the value's shard. */
  static final long MAX_COPIED_BYTES = 4096;

  private final PrivateExecutor executor;
  private final Workspace workspace;
  private final Set<DatabaseKey> copies = new HashSet<>();
  private final Map<DatabaseKey, Fetched> stubs = new HashMap<>();
  private final Set<DatabaseKey> requested = new HashSet<>();
  private final BitSet databases = new BitSet();
  private long largestBytes;

  /**
   * @param workspace the coordinator's, which also holds the copies
   */
  RemoteValues(PrivateExecutor executor, Workspace workspace) {
    this.executor = executor;
    this.workspace = workspace;
  }

  /** Locks a key, and asks for its value or stub unless that is known. The caller must await it. */
  void request(RemoteBranch branch, DatabaseKey key) {
    if (hasCopy(key) || stubs.containsKey(key) || !requested.add(key)) {
      return;
    }
    databases.set(key.database());
    branch.lock(key.name());
    branch.add(new Fetch(key, MAX_COPIED_BYTES), result -> onFetched(key, (Fetched) result));
  }

  private void onFetched(DatabaseKey key, Fetched result) {
    requested.remove(key);
    if (result.isStub()) {
      stubs.put(key, result);
      largestBytes = Math.max(largestBytes, result.omittedBytes());
    } else {
      executor.install(workspace, result.value());
      copies.add(key);
    }
  }

  List<DatabaseKey> copiedKeys() {
    return List.copyOf(copies);
  }

  boolean hasCopy(DatabaseKey key) {
    return !copies.isEmpty() && copies.contains(key);
  }

  /** Returns the stub of a large value; null if there is none. */
  Fetched stubOf(DatabaseKey key) {
    return stubs.get(key);
  }

  public int stubCount() {
    return stubs.size();
  }

  /** Returns the size of the largest value that a stub has stood for. */
  public long largestBytes() {
    return largestBytes;
  }

  /** Forgets a key in all databases, because another shard is about to change it. */
  void evict(String name) {
    for (int database = databases.nextSetBit(0);
        database >= 0;
        database = databases.nextSetBit(database + 1)) {
      DatabaseKey key = new DatabaseKey(database, name);
      stubs.remove(key);
      if (copies.remove(key)) {
        workspace.forget(key);
      }
    }
  }

  void evictAll() {
    copies.forEach(workspace::forget);
    copies.clear();
    stubs.clear();
  }
}
