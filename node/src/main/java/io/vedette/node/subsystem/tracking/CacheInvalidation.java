package io.vedette.node.subsystem.tracking;

import io.vedette.node.engine.client.ClientStateMemory;
import io.vedette.node.engine.runtime.ShardInbox;
import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.node.stats.StatsSink;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.client.TrackingReplies;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ProxySocket;
import io.vedette.store.command.ServerContext;
import io.vedette.store.command.Session;
import io.vedette.store.command.Tracker;
import io.vedette.store.command.TrackingMode.Mode;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.layout.HashedBytes;
import io.vedette.store.keyspace.listener.ChangeListener;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Implements client-side cache invalidation: records the keys that clients read and notifies them
 * when those keys change. As in Redis, the database number is ignored. The keyspace does not call
 * it while no client uses tracking. Confined to the shard's thread.
 */
public final class CacheInvalidation implements ChangeListener {

  /** The maximum number of keys evicted from the tracking table in one step. */
  private static final int MAX_EVICTIONS_PER_STEP = 1000;

  /** Work that is postponed until the messages already in the copy's inbox are handled. */
  enum Message implements SubsystemMessage {
    /** Sends the collected invalidations to clients in broadcast mode. */
    BROADCAST,
    /** Continues to evict keys from a table that has too many keys or bytes. */
    TRIM_TABLE
  }

  private final Keyspace keyspace;
  private final ServerContext server;
  private final ShardInbox inbox;
  private final ClientStateMemory memory;
  private final Map<Integer, Tracker> trackers = new LinkedHashMap<>();
  private final TrackedKeys keys;
  private final BroadcastTracking broadcasts = new BroadcastTracking();
  private final ReplyBuffer frame = new ReplyBuffer();

  /** The trackers of each proxy connection, by the proxy's client IDs. */
  private final Map<Session, Map<Long, Tracker>> proxied = new IdentityHashMap<>();

  private long maxKeys;
  private int lastTrackerId;
  private boolean broadcasting;
  private boolean forgetting;

  CacheInvalidation(
      Keyspace keyspace, ServerContext server, ShardInbox inbox, ClientStateMemory memory) {
    this.keyspace = keyspace;
    this.server = server;
    this.inbox = inbox;
    this.memory = memory;
    this.keys = new TrackedKeys(keyspace.random(), trackers::containsKey);
    memory.register(() -> keys.memoryBytes() + broadcasts.memoryBytes());
  }

  void on(Message message) {
    switch (message) {
      case BROADCAST -> broadcast();
      case TRIM_TABLE -> {
        forgetting = false;
        evictExcessKeys();
      }
    }
  }

  /** Sets {@code tracking-table-max-keys}; 0 means no limit. */
  public void maxKeys(long maxKeys) {
    this.maxKeys = maxKeys;
    evictExcessKeys();
  }

  /** Returns the client's tracker, or a new inactive one. */
  Tracker of(Session session) {
    return session.tracker() != null
        ? session.tracker()
        : new Tracker(++lastTrackerId, session, this::executed);
  }

  /** Returns the tracker of a proxy's client, creating it if necessary. */
  Tracker of(Session proxy, long client) {
    Map<Long, Tracker> all = proxied.computeIfAbsent(proxy, key -> new HashMap<>());
    return all.computeIfAbsent(
        client, id -> new Tracker(++lastTrackerId, proxy, id, this::executed));
  }

  void startTracking(Tracker tracker) {
    if (trackers.put(tracker.id(), tracker) == null && trackers.size() == 1) {
      keyspace.listeners().addChangeListener(this);
    }
    if (!tracker.isProxied()) {
      tracker.session().tracker(tracker);
    }
    tracker.prefixes.forEach(prefix -> broadcasts.join(tracker, prefix));
  }

  /** Called when a client turns tracking off or disconnects. */
  public void stopTracking(Session session) {
    Tracker tracker = session.tracker();
    session.tracker(null);
    Map<Long, Tracker> clients = proxied.remove(session);
    if (clients != null) {
      clients.values().forEach(this::stopTracking);
    } else if (tracker != null) {
      stopTracking(tracker);
    }
  }

  /** Stops tracking for all clients of a proxy connection, and invalidates their caches. */
  void onProxyExpired(Session proxy) {
    Map<Long, Tracker> clients = proxied.getOrDefault(proxy, Map.of());
    if (!clients.isEmpty()) {
      List.copyOf(clients.values()).forEach(this::sendFlushInvalidation);
      stopTracking(proxy);
      proxy.proxy().onTrackingEnded();
    }
  }

  /** Stops tracking for a proxy's client. */
  void stopTracking(Session proxy, long client) {
    Map<Long, Tracker> clients = proxied.get(proxy);
    Tracker tracker = clients == null ? null : clients.remove(client);
    if (tracker != null) {
      // The client may keep its cache, under other options or on another connection.
      if (broadcasting) {
        broadcast();
      }
      stopTracking(tracker);
    }
  }

  private void stopTracking(Tracker tracker) {
    trackers.remove(tracker.id());
    broadcasts.leave(tracker);
    if (trackers.isEmpty()) {
      keys.clear();
      keyspace.listeners().removeChangeListener(this);
    }
  }

  private void executed(Tracker tracker, Execution x) {
    CommandSpec spec = x.spec();
    if (tracker.wantsReads()
        && spec.has(CommandFlag.READONLY)
        && !spec.has(CommandFlag.PUBSUB)
        && !spec.runsScript()) {
      for (int key : spec.keysIn(x.batch(), x.commandIndex(), 0)) {
        keys.add(x.bytes(), x.offset(key), x.length(key), tracker.id());
      }
      evictExcessKeys();
    }
    if ((tracker.caching || tracker.isProxied())
        && x.mayBlock()
        && !x.isScripted()
        && endsCaching(x)) {
      tracker.caching = false;
      if (tracker.isProxied()) {
        x.session().tracker(null);
      }
    }
  }

  /**
   * Whether this command ends the effect of CLIENT CACHING, which applies to one command or one
   * whole transaction.
   */
  private static boolean endsCaching(Execution x) {
    CommandSpec family = x.spec().container();
    boolean isClientSubcommand = family != null && family.name().equals("client");
    return !isClientSubcommand
        && !ProxySocket.isPreface(x.spec())
        && x.session().transaction() == null;
  }

  @Override
  public void onChange(int database, byte[] bytes, int offset, int length) {
    Session writer = server.running();
    Tracker by = writer == null ? null : writer.tracker();
    for (int reader : keys.remove(bytes, offset, length)) {
      if (by == null || !by.noLoop || by.id() != reader) {
        sendKeyInvalidation(reader, bytes, offset, length);
      }
    }
    if (broadcasts.changed(bytes, offset, length, by) && !broadcasting) {
      broadcasting = true;
      inbox.tell(Message.BROADCAST);
    }
  }

  private void broadcast() {
    broadcasting = false;
    broadcasts.drain((hearer, changed) -> {
      if (opens(hearer)) {
        frame.array(changed.size());
        for (HashedBytes key : changed) {
          frame.bulk(key.bytes(), key.offset(), key.length());
        }
        send(hearer);
      }
    });
  }

  @Override
  public void onExchange() {
    keys.clear();
    for (Tracker tracker : List.copyOf(trackers.values())) {
      sendFlushInvalidation(tracker);
    }
  }

  /** Invalidates a client's whole cache. */
  void sendFlushInvalidation(Tracker tracker) {
    if (opens(tracker)) {
      if (tracker.isProxied()) {
        frame.array(0);
      } else {
        frame.nullBulk();
      }
      send(tracker);
    }
  }

  /** Evicts random keys from an oversized table, and invalidates them for their readers. */
  private void evictExcessKeys() {
    for (int i = 0; isOversized(); i++) {
      if (i == MAX_EVICTIONS_PER_STEP) {
        if (!forgetting) {
          forgetting = true;
          inbox.tell(Message.TRIM_TABLE);
        }
        return;
      }
      byte[] key = keys.any();
      for (int reader : keys.remove(key, 0, key.length)) {
        sendKeyInvalidation(reader, key, 0, key.length);
      }
    }
  }

  private boolean isOversized() {
    return maxKeys > 0 && keys.size() > maxKeys || keys.memoryBytes() > memory.maxCacheBytes();
  }

  private void sendKeyInvalidation(int readerId, byte[] bytes, int offset, int length) {
    Tracker reader = trackers.get(readerId);
    // A client that has switched to BCAST gets invalidations only for its prefixes.
    if (reader != null && reader.mode != Mode.BCAST && opens(reader)) {
      frame.array(1);
      frame.bulk(bytes, offset, length);
      send(reader);
    }
  }

  /**
   * Writes the header of an invalidation frame.
   *
   * @return false if the client cannot receive it
   */
  private boolean opens(Tracker tracker) {
    Session target = target(tracker);
    frame.clear();
    if (tracker.isProxied()) {
      frame.pushFrame(3);
      frame.bulk(ProxyCommands.CHANGED_PUSH);
      frame.integer(tracker.proxied());
      return true;
    }
    if (target == null) {
      tracker.redirectBroken = true;
      if (tracker.session().protocol() == 3) {
        frame.pushFrame(2);
        frame.bulk("tracking-redir-broken");
        frame.integer(tracker.redirect);
        server.push(tracker.session(), frame.bytes(), 0, frame.size());
      }
      return false;
    }
    frame.protocol(target.protocol());
    if (target.protocol() == 3) {
      frame.pushFrame(2);
      frame.bulk("invalidate");
      return true;
    }
    if (tracker.redirect == 0 || target.kind() != ClientKind.PUBSUB) {
      return false;
    }
    frame.array(3);
    frame.bulk("message");
    frame.bulk(TrackingReplies.INVALIDATION_CHANNEL);
    return true;
  }

  private void send(Tracker tracker) {
    server.push(target(tracker), frame.bytes(), 0, frame.size());
    frame.clear();
  }

  private Session target(Tracker tracker) {
    return tracker.redirect == 0 ? tracker.session() : server.session(tracker.redirect);
  }

  /** Reports the tracking fields of INFO stats. */
  public void report(StatsSink out) {
    out.count("tracking_total_keys", keys.size())
        .count("tracking_total_items", keys.items())
        .count("tracking_total_prefixes", broadcasts.size());
  }
}
