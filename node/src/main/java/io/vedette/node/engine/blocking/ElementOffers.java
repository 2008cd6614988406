package io.vedette.node.engine.blocking;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.layout.HashedBytes;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.type.list.ListValue;
import io.vedette.store.type.zset.ZSetValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the elements offered to proxy clients that block on keys in several shards. Such a client
 * is only notified; its proxy then pops the element unless another shard was faster. Until the
 * proxy ends the offer, no other blocked client is offered or given that element, so a write wakes
 * no more clients than it added elements. A non-blocking command can still take it.
 *
 * <p>If a proxy does not respond within {@link #WAIT_TIMEOUT_MS}, its offers pass to other clients,
 * and it gets no new ones until it responds. Does no I/O; times are monotonic milliseconds.
 * Confined to the shard's thread.
 */
public final class ElementOffers {
  /** How long a proxy may take to use an offer. */
  public static final long WAIT_TIMEOUT_MS = 500;

  private record Offer(BlockingKey place, long sinceMs) {}

  private final BlockedClients blocked;

  /** The open offers, by proxy connection and then by the ID of the blocked command. */
  private final Map<Session, Map<Long, Offer>> open = new LinkedHashMap<>();

  private final Map<BlockingKey, Integer> counts = new HashMap<>();
  private final Set<Session> silent = Collections.newSetFromMap(new IdentityHashMap<>());

  ElementOffers(BlockedClients blocked) {
    this.blocked = blocked;
  }

  public boolean isEmpty() {
    return open.isEmpty();
  }

  /** Returns whether a proxy let an offer time out and has not responded since. */
  public boolean isSilent(Session connection) {
    return silent.contains(connection);
  }

  /**
   * Whether to skip a blocked {@code VEDETTE AWAIT} because its proxy has let an offer time out.
   * Executing the command instead would check all keys of all blocked clients after each write.
   */
  public boolean ignores(Session connection, CommandSpec command) {
    return !silent.isEmpty() && command.name().equals("vedette|await") && isSilent(connection);
  }

  /**
   * Returns whether a key has an element that is not offered yet.
   *
   * @param entry the key's entry, or null
   */
  public boolean isLeft(int database, byte[] key, Object entry) {
    if (counts.isEmpty() || entry == null) {
      return true;
    }
    Integer offered = counts.get(new BlockingKey(database, new HashedBytes(key)));
    return offered == null || offered < elements(entry);
  }

  private static long elements(Object entry) {
    return switch (Entry.type(entry)) {
      case LIST -> ListValue.KIND.of(entry).elements();
      case ZSET -> ZSetValue.KIND.of(entry).elements();
      default -> Long.MAX_VALUE;
    };
  }

  /** Offers one element to a proxy's blocked client. Retains the key array. */
  public void offer(Session connection, long id, int database, byte[] key, long nowMs) {
    BlockingKey place = new BlockingKey(database, new HashedBytes(key));
    open.computeIfAbsent(connection, _ -> new HashMap<>()).put(id, new Offer(place, nowMs));
    counts.merge(place, 1, Integer::sum);
  }

  /**
   * Ends an offer that the proxy has accepted or declined, so that the next client blocked on the
   * key can be served.
   */
  public void end(Session connection, long id) {
    if (silent.remove(connection)) {
      blocked.signalAllKeys();
    }
    Map<Long, Offer> ofConnection = open.get(connection);
    Offer offer = ofConnection == null ? null : ofConnection.remove(id);
    if (offer != null) {
      close(offer);
      if (ofConnection.isEmpty()) {
        open.remove(connection);
      }
    }
  }

  private void close(Offer offer) {
    counts.computeIfPresent(offer.place, (_, count) -> count == 1 ? null : count - 1);
    blocked.signalKey(offer.place);
  }

  /** Releases the offers of a closed connection. */
  public void left(Session connection) {
    silent.remove(connection);
    Map<Long, Offer> ofConnection = open.remove(connection);
    if (ofConnection != null) {
      ofConnection.values().forEach(this::close);
    }
  }

  /** Expires overdue offers. */
  public void tick(long nowMs) {
    if (open.isEmpty()) {
      return;
    }
    List<Session> late = new ArrayList<>();
    open.forEach((connection, offers) -> {
      if (offers.values().stream().anyMatch(each -> nowMs - each.sinceMs >= WAIT_TIMEOUT_MS)) {
        late.add(connection);
      }
    });
    for (Session connection : late) {
      left(connection);
      silent.add(connection);
    }
  }

  public boolean hasOpen() {
    return !open.isEmpty();
  }
}
