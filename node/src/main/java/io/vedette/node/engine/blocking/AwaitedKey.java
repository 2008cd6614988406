package io.vedette.node.engine.blocking;

import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.listener.WatchListener;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;

/** A key and the clients blocked on it, in arrival order. */
final class AwaitedKey implements WatchListener {
  final Database database;
  final byte[] key;
  private final Set<BlockedClient> clients = new LinkedHashSet<>();
  private final Consumer<AwaitedKey> whenReady;
  private int unblockOnNoKeyCount;
  private boolean ready;

  AwaitedKey(Database database, byte[] key, Consumer<AwaitedKey> whenReady) {
    this.database = database;
    this.key = key;
    this.whenReady = whenReady;
  }

  /** Marks the key as ready, to be served after the current command. */
  @Override
  public void watchedKeyChanged() {
    if (!ready) {
      ready = true;
      whenReady.accept(this);
    }
  }

  /** Clears the ready flag while the key is being served, so that the next change sets it again. */
  void clearReady() {
    ready = false;
  }

  boolean add(BlockedClient client) {
    boolean added = clients.add(client);
    unblockOnNoKeyCount += added && client.unblocksOnNoKey() ? 1 : 0;
    return added;
  }

  void remove(BlockedClient client) {
    if (clients.remove(client)) {
      removed(client);
    }
  }

  /** Updates the counters after a client was removed from {@link #clients} through its iterator. */
  void removed(BlockedClient client) {
    unblockOnNoKeyCount -= client.unblocksOnNoKey() ? 1 : 0;
  }

  Collection<BlockedClient> clients() {
    return clients;
  }

  /** Returns whether a client could be served. The entry is null if the key does not exist. */
  boolean mayServe(Object entry) {
    return entry != null || unblockOnNoKeyCount > 0;
  }

  /** Whether a blocked client must be notified when the key is deleted. */
  boolean hasUnblockOnNoKeyClient() {
    return unblockOnNoKeyCount > 0;
  }
}
