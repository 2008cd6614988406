package io.vedette.node.engine.blocking;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.command.KeyWait;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.layout.HashedBytes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tracks which clients are blocked on which keys. A write marks an awaited key as ready. After the
 * writing command or transaction ends, {@link #serve} processes the ready keys in the order in
 * which they became ready, and each key's clients in arrival order. Keys that a served client makes
 * ready are processed too.
 *
 * <p>Every entry belongs to a blocked client, so the client limit bounds the size. Does no I/O;
 * times are monotonic milliseconds. Confined to the shard's thread.
 */
public final class BlockedClients {
  /** Executes the command of a client again. */
  @FunctionalInterface
  public interface Attempt {
    /** Returns true if the client was served, and false if it stays blocked. */
    boolean execute(BlockedClient client);
  }

  private final Keyspace keyspace;
  private final Map<Session, BlockedClient> bySession = new LinkedHashMap<>();
  private final Map<BlockingKey, AwaitedKey> awaited = new LinkedHashMap<>();
  private final Set<BlockedClient> polled = new LinkedHashSet<>();
  private final Queue<AwaitedKey> ready = new ArrayDeque<>();
  private final TreeSet<BlockedClient> deadlines =
      new TreeSet<>(
          Comparator.<BlockedClient>comparingLong(client -> client.deadlineMs)
              .thenComparingLong(client -> client.number));
  private final ElementOffers offers = new ElementOffers(this);
  private long lastNumber;
  private long memoryBytes;

  public BlockedClients(Keyspace keyspace) {
    this.keyspace = keyspace;
  }

  /**
   * Blocks a client.
   *
   * @param command a batch with only this command; it is retained
   * @param muted whether the reply is suppressed
   */
  public BlockedClient add(
      Session session,
      CommandSpec spec,
      CommandBatch command,
      KeyWait wait,
      boolean muted,
      long nowMs) {
    boolean ends = wait.timeoutMs() > 0 && wait.timeoutMs() < BlockedClient.NEVER - nowMs;
    long deadlineMs = ends ? nowMs + wait.timeoutMs() : BlockedClient.NEVER;
    BlockedClient client =
        new BlockedClient(session, spec, command, wait, muted, deadlineMs, ++lastNumber);
    List<AwaitedKey> keys = new ArrayList<>(wait.keys());
    for (int i = wait.firstKey(); i < wait.firstKey() + wait.keys(); i++) {
      int from = command.offset(0, i);
      byte[] key = Arrays.copyOfRange(command.bytes(), from, from + command.length(0, i));
      AwaitedKey place = awaited(session.db(), key);
      if (place.add(client)) {
        keys.add(place);
      }
    }
    client.keys = keys;
    bySession.put(session, client);
    memoryBytes += client.memoryBytes;
    if (wait.isPolled()) {
      polled.add(client);
    }
    if (ends) {
      deadlines.add(client);
    }
    return client;
  }

  private AwaitedKey awaited(int database, byte[] key) {
    return awaited.computeIfAbsent(
        new BlockingKey(database, new HashedBytes(key)),
        place -> {
          Database in = keyspace.database(database);
          AwaitedKey made = new AwaitedKey(in, key, ready::add);
          in.watchedKeys().watch(made, key);
          return made;
        });
  }

  /** Returns the elements that are reserved for proxy clients blocked on keys in several shards. */
  public ElementOffers offers() {
    return offers;
  }

  /** Marks a key as ready, as if it had been written. */
  void signalKey(BlockingKey place) {
    AwaitedKey key = awaited.get(place);
    if (key != null) {
      key.watchedKeyChanged();
    }
  }

  /** Marks a client's keys as ready, if it is still blocked. */
  public void signalKeysOf(BlockedClient client) {
    if (bySession.get(client.session()) == client) {
      client.keys.forEach(AwaitedKey::watchedKeyChanged);
    }
  }

  /** Marks the keys of clients with time-dependent conditions as ready. */
  public void signalPolled() {
    polled.forEach(this::signalKeysOf);
  }

  public boolean hasPolled() {
    return !polled.isEmpty();
  }

  /** Marks all awaited keys as ready. */
  void signalAllKeys() {
    awaited.values().forEach(AwaitedKey::watchedKeyChanged);
  }

  /** Whether any key on which clients are blocked has been written and is ready to be served. */
  public boolean hasReady() {
    return !ready.isEmpty();
  }

  /** Serves ready keys until none is left. */
  public void serve(Attempt attempt) {
    for (AwaitedKey key = ready.poll(); key != null; key = ready.poll()) {
      key.clearReady();
      serve(key, attempt);
    }
  }

  private void serve(AwaitedKey key, Attempt attempt) {
    Iterator<BlockedClient> clients = key.clients().iterator();
    while (clients.hasNext()) {
      Object entry = key.database.peek(key.key, 0, key.key.length);
      if (!key.mayServe(entry) || !offers.isLeft(key.database.index(), key.key, entry)) {
        return;
      }
      BlockedClient client = clients.next();
      if (client.isServedBy(entry) && attempt.execute(client)) {
        clients.remove();
        key.removed(client);
        forget(client);
      }
    }
  }

  /** Removes and returns a session's blocked client; null if it is not blocked. */
  public BlockedClient remove(Session session) {
    BlockedClient client = bySession.get(session);
    if (client != null) {
      forget(client);
    }
    return client;
  }

  private void forget(BlockedClient client) {
    memoryBytes -= bySession.remove(client.session()) == null ? 0 : client.memoryBytes;
    deadlines.remove(client);
    polled.remove(client);
    for (AwaitedKey key : client.keys) {
      key.remove(client);
      if (key.clients().isEmpty()) {
        key.database.watchedKeys().unwatch(key, key.key);
        awaited.remove(new BlockingKey(key.database.index(), new HashedBytes(key.key)));
      }
    }
  }

  /** Removes and returns a client that has timed out; null if there is none. */
  public BlockedClient pollOverdue(long nowMs) {
    if (nextDeadlineMs() > nowMs) {
      return null;
    }
    BlockedClient client = deadlines.first();
    forget(client);
    return client;
  }

  /** The earliest deadline; {@link Long#MAX_VALUE} if there is none. */
  public long nextDeadlineMs() {
    return deadlines.isEmpty() ? BlockedClient.NEVER : deadlines.first().deadlineMs;
  }

  /** Returns all blocked clients in arrival order. */
  public List<BlockedClient> all() {
    return bySession.values().stream()
        .sorted(Comparator.comparingLong(client -> client.number))
        .toList();
  }

  public int size() {
    return bySession.size();
  }

  /** Estimates the memory of the blocked commands. Their keys count as watched keys. */
  public long memoryBytes() {
    return memoryBytes;
  }

  /** Returns the number of clients that are blocked through proxies. */
  public long proxiedCount() {
    return bySession.keySet().stream().filter(session -> !session.isBlocked()).count();
  }

  /** Returns the number of blocked clients with a timeout. */
  public int withDeadline() {
    return deadlines.size();
  }

  /** Returns the number of keys on which clients are blocked. */
  public int keys() {
    return awaited.size();
  }

  /** Returns the number of keys with a blocked client that must be notified of their deletion. */
  public long unblockOnNoKeyCount() {
    return awaited.values().stream().filter(AwaitedKey::hasUnblockOnNoKeyClient).count();
  }
}
