package io.vedette.node.subsystem.tracking;

import io.vedette.node.engine.ShardInbox;
import io.vedette.node.engine.SubsystemMessage;
import io.vedette.node.stats.StatsSink;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ServerContext;
import io.vedette.store.command.Session;
import io.vedette.store.command.Tracker;
import io.vedette.store.command.TrackingMode.Mode;
import io.vedette.store.keyspace.ChangeListener;
import io.vedette.store.keyspace.HashedBytes;
import io.vedette.store.keyspace.Keyspace;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Implements client-side cache invalidation: records the keys that clients read and notifies them
 * when those keys change. As in Redis, the database number is ignored. The keyspace does not call
 * it while no client uses tracking. Confined to the shard's thread.
 */
public final class CacheInvalidation implements ChangeListener {
  /** Where clients hear of changes that have them told to a subscriber of RESP2. */
  public static final String CHANNEL = "__redis__:invalidate";

  /** Most keys that are forgotten in one go when there are too many. */
  private static final int FORGOTTEN_AT_ONCE = 1000;

  /** Work that is postponed until the messages already in the copy's inbox are handled. */
  enum Message implements SubsystemMessage {
    /** Sends the collected invalidations to clients in broadcast mode. */
    BROADCAST,
    /** Continues to evict keys from a table that exceeds {@code tracking-table-max-keys}. */
    TRIM_TABLE
  }

  private final Keyspace keyspace;
  private final ServerContext server;
  private final ShardInbox inbox;
  private final Set<Tracker> trackers = Collections.newSetFromMap(new IdentityHashMap<>());
  private final TrackedKeys keys;
  private final BroadcastTracking broadcasts = new BroadcastTracking();
  private final ReplyBuffer frame = new ReplyBuffer();

  /** The clients of each proxy's connection, by their ids there. */
  private final Map<Session, Map<Long, Tracker>> proxied = new IdentityHashMap<>();

  private long maxKeys;
  private boolean broadcasting;
  private boolean forgetting;

  CacheInvalidation(Keyspace keyspace, ServerContext server, ShardInbox inbox) {
    this.keyspace = keyspace;
    this.server = server;
    this.inbox = inbox;
    this.keys = new TrackedKeys(keyspace.random());
  }

  void on(Message message) {
    switch (message) {
      case BROADCAST -> broadcast();
      case TRIM_TABLE -> {
        forgetting = false;
        forgetSurplus();
      }
    }
  }

  /** Sets how many keys are remembered at most, 0 for any number. */
  public void maxKeys(long now) {
    maxKeys = now;
    forgetSurplus();
  }

  /** The client's choice, made new and without effect yet if it has none. */
  Tracker of(Session session) {
    return session.tracker() != null ? session.tracker() : new Tracker(session, this::executed);
  }

  /** The same for a client of a proxy. */
  Tracker of(Session proxy, long client) {
    Map<Long, Tracker> all = proxied.computeIfAbsent(proxy, key -> new HashMap<>());
    return all.computeIfAbsent(client, id -> new Tracker(proxy, id, this::executed));
  }

  /** The client tracks from now on, as the tracker says. */
  void startTracking(Tracker tracker) {
    if (trackers.add(tracker) && trackers.size() == 1) {
      keyspace.addChangeListener(this);
    }
    if (!tracker.isProxied()) {
      tracker.session().tracker(tracker);
    }
    tracker.prefixes.forEach(prefix -> broadcasts.join(tracker, prefix));
  }

  /** The client tracks no more, or is gone. */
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

  /** A client of a proxy tracks no more. */
  void stopTracking(Session proxy, long client) {
    Map<Long, Tracker> clients = proxied.get(proxy);
    Tracker tracker = clients == null ? null : clients.remove(client);
    if (tracker != null) {
      stopTracking(tracker);
    }
  }

  private void stopTracking(Tracker tracker) {
    trackers.remove(tracker);
    broadcasts.leave(tracker);
    if (trackers.isEmpty()) {
      keys.clear();
      keyspace.removeChangeListener(this);
    }
  }

  private void executed(Tracker tracker, Execution x) {
    CommandSpec spec = x.spec();
    if (tracker.wantsReads()
        && spec.has(CommandFlag.READONLY)
        && !spec.has(CommandFlag.PUBSUB)
        && !spec.runsScript()) {
      for (int key : spec.keysIn(x.batch(), x.commandIndex(), 0)) {
        keys.add(x.bytes(), x.offset(key), x.length(key), tracker);
      }
      forgetSurplus();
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

  /** What CLIENT CACHING said holds for one command, or for a whole transaction. */
  private static boolean endsCaching(Execution x) {
    CommandSpec family = x.spec().container();
    boolean aboutClients = family != null && family.name().equals("client");
    return !aboutClients
        && !ProxiedTracking.isPreface(x.spec())
        && x.session().transaction() == null;
  }

  @Override
  public void onChange(byte[] bytes, int offset, int length) {
    Session writer = server.running();
    Tracker by = writer == null ? null : writer.tracker();
    for (Tracker reader : keys.remove(bytes, offset, length)) {
      if (!(reader.noLoop && reader == by)) {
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
    broadcasts.drain(
        (hearer, changed) -> {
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
    for (Tracker tracker : List.copyOf(trackers)) {
      sendFlushInvalidation(tracker);
    }
  }

  /** Has a client drop everything that it keeps. */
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

  /** Forgets random keys of too many, and tells their readers, who would not hear of changes. */
  private void forgetSurplus() {
    for (int i = 0; maxKeys > 0 && keys.size() > maxKeys; i++) {
      if (i == FORGOTTEN_AT_ONCE) {
        if (!forgetting) {
          forgetting = true;
          inbox.tell(Message.TRIM_TABLE);
        }
        return;
      }
      HashedBytes key = keys.any();
      for (Tracker reader : keys.remove(key.bytes(), key.offset(), key.length())) {
        sendKeyInvalidation(reader, key.bytes(), key.offset(), key.length());
      }
    }
  }

  private void sendKeyInvalidation(Tracker reader, byte[] bytes, int offset, int length) {
    // Who has changed to hearing of prefixes is told of these alone.
    if (trackers.contains(reader) && reader.mode != Mode.BCAST && opens(reader)) {
      frame.array(1);
      frame.bulk(bytes, offset, length);
      send(reader);
    }
  }

  /**
   * Begins the frame that tells a client; its content follows.
   *
   * @return false if it cannot be told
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
    frame.bulk(CHANNEL);
    return true;
  }

  private void send(Tracker tracker) {
    server.push(target(tracker), frame.bytes(), 0, frame.size());
    frame.clear();
  }

  private Session target(Tracker tracker) {
    return tracker.redirect == 0 ? tracker.session() : server.session(tracker.redirect);
  }

  /** What INFO's section Stats says of tracked keys. */
  public void report(StatsSink out) {
    out.count("tracking_total_keys", keys.size())
        .count("tracking_total_items", keys.items())
        .count("tracking_total_prefixes", broadcasts.size());
  }
}
